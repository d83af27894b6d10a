package io.holdfast.chaos.content;

import static io.holdfast.chaos.content.Api.BULK;
import static io.holdfast.chaos.content.Api.CONSOLE;
import static io.holdfast.chaos.content.Api.PINNING_SERVICE;
import static io.holdfast.chaos.content.Api.PROXY;
import static io.holdfast.chaos.content.Api.REST;

import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a client can do: how often, to which items, and through which APIs. */
enum Operation {
    ADD(12, Turn::add, null, REST, PROXY, CONSOLE), SHARDED_ADD(4, Turn::add, null, REST, PROXY),
    /** Pins content that no peer has yet. */
    PIN_AHEAD(1, Turn::pin, null, REST, CONSOLE), ADD_AGAIN(6, Turn::add, item -> true, REST, PROXY), SAME_PIN(3, Turn::samePin,
            item -> hasPlainPin(item) && item.claims().pin().min() != 0,
            REST), OTHER_PIN(14, Turn::pin, Operation::isPlainAndClaimed, REST, REST, PROXY, CONSOLE), IMPORT(6, Turn::pin,
                    Operation::isPlainAndClaimed, BULK, CONSOLE), PATCH(6, Turn::patch, Operation::hasPlainPin, REST), UPDATE(3,
                            Turn::update, item -> hasPlainPin(item) && !item.claims().pin().isDirect(), REST,
                            PROXY), REQUEST(8, Turn::request, item -> item.claims().isClaimed(), PINNING_SERVICE), REPLACE(4, Turn::replace,
                                    Operation::hasRequest, PINNING_SERVICE), CANCEL(4, Turn::cancel, Operation::hasRequest,
                                            PINNING_SERVICE), UNPIN(8, Turn::unpin, item -> item.claims().isClaimed(), REST, BULK, PROXY,
                                                    CONSOLE), RESTORE(3, Turn::restore, item -> item.trashed != null, REST),
    /** Stores the blocks without a pin, so that a pin that waits for them can finish. */
    DELIVER(2, Turn::deliver, item -> isPlainAndClaimed(item) && item.promised() == Depth.NOTHING, REST, PROXY), RECOVER(2, Turn::recover,
            item -> item.claims().isClaimed(), REST, CONSOLE), DRAIN(2, Turn::drain, item -> true, REST, CONSOLE), REBALANCE(1,
                    Turn::rebalance, item -> true, REST, CONSOLE), READ(10, Turn::read, item -> item.promised() == Depth.ALL, REST);

    /** Null if the operation needs a new item. */
    final Predicate<Item> fits;
    final BiFunction<Turn, Item, Outcome> action;
    private final int weight;
    private final List<Api> apis;

    Operation(int weight, BiFunction<Turn, Item, Outcome> action, Predicate<Item> fits, Api... apis) {
        this.weight = weight;
        this.action = action;
        this.fits = fits;
        this.apis = List.of(apis);
    }

    static Operation draw(Random random) {
        int rest = random.nextInt(Stream.of(values()).mapToInt(operation -> operation.weight).sum());
        int index = 0;
        while (rest >= values()[index].weight) {
            rest -= values()[index++].weight;
        }
        return values()[index];
    }

    Api drawApi(Random random) {
        return apis.get(random.nextInt(apis.size()));
    }

    private static boolean isPlainAndClaimed(Item item) {
        return !item.isSharded && item.claims().isClaimed();
    }

    /** An operation that builds on the present pin would race with its expiry. */
    private static boolean hasPlainPin(Item item) {
        PinChoice pin = item.claims().pin();
        return !item.isSharded && pin != null && !pin.expiresSoon();
    }

    private static boolean hasRequest(Item item) {
        return !item.claims().requests().isEmpty();
    }
}
