package io.holdfast.api.proxy.internal.command;

import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.JsonLine;
import io.holdfast.api.engine.StreamAnswer;
import io.holdfast.api.engine.StreamAnswer.Frame;
import io.holdfast.api.engine.Texts;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.stream.HeapSize;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** {@code pin/ls} on the pinset. Source: kubo 0.43, core/commands/pin. */
@NullMarked
final class PinListing {
    /** The answer is one object, unless the client asks for a stream. */
    private static final Frame KEYS = new Frame("{\"Keys\":{", ",", "}}");

    private PinListing() {}

    static void run(CommandCall call) {
        Predicate<Pin> hasType = typeFilter(call.request.text("type"));
        Feed<Pin> pins = call.request.arguments().isEmpty() ? all(call, hasType) : ofArguments(call, hasType);
        new StreamAnswer<>(call.exchange, pins, line(call.request), frame(call.request)).start();
    }

    static boolean resume(Exchange exchange, KuboRequest request, Map<String, Object> state) {
        return StreamAnswer.resume(exchange, state, line(request), frame(request));
    }

    private static Feed<Pin> all(CommandCall call, Predicate<Pin> hasType) {
        String name = call.request.text("name");
        return Feeds.map(call.cluster.allocations(EnumSet.allOf(PinType.class)),
                pin -> hasType.test(pin) && pin.options().name().contains(name) ? pin : null);
    }

    /** As in kubo, {@code name} does not filter these, and a pin of another type counts as missing. */
    private static Feed<Pin> ofArguments(CommandCall call, Predicate<Pin> hasType) {
        AtomicLong heldBytes = new AtomicLong();
        return Feeds.later(call.forEach(call.request.arguments(), path -> {
            String notPinned = "path '" + path + "' is not pinned";
            return PinCommands.withMessageIfMissing(call.resolve(path).thenCompose(call.cluster::allocation), notPinned).thenApply(pin -> {
                if (!hasType.test(pin)) {
                    throw new ClusterException.NotFound(notPinned);
                }
                call.exchange.reserve(heldBytes.addAndGet(HeapSize.of(pin)));
                return pin;
            });
        }).thenApply(Feeds::of));
    }

    private static Predicate<Pin> typeFilter(String type) {
        if (!List.of("", "all", "direct", "recursive").contains(type)) {
            throw new ClusterException.Invalid("invalid type '" + type + "', must be one of {direct, indirect, recursive, all}");
        }
        return pin -> type.isEmpty() || type.equals("all") || type.equals(type(pin));
    }

    static boolean isDirect(Pin pin) {
        return pin.maxDepth() == 0;
    }

    private static String type(Pin pin) {
        return isDirect(pin) ? "direct" : "recursive";
    }

    private static Frame frame(KuboRequest request) {
        return request.flag("stream", false) ? Frame.NONE : KEYS;
    }

    private static JsonLine<Pin> line(KuboRequest request) {
        boolean isStream = request.flag("stream", false);
        boolean showsNames = request.flag("names", false) || !request.text("name").isEmpty();
        Function<Cid, String> cidText = request.cidEncoder();
        return (to, pin) -> {
            String cid = cidText.apply(pin.cid());
            String name = showsNames && !pin.options().name().isEmpty() ? ",\"Name\":" + Texts.quote(pin.options().name()) : "";
            to.writeRaw((isStream ? "{\"Cid\":\"" + cid + "\"," : "\"" + cid + "\":{") + "\"Type\":\"" + type(pin) + "\"" + name + "}");
        };
    }
}
