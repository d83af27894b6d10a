package io.holdfast.chaos.content;

import io.holdfast.itest.content.ContentPeer;
import io.holdfast.itest.content.HttpCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One operation of a client, through one API of one peer. Each method sends it, and records its effect in the locked item. */
record Turn(Site site, Items items, Random random, ContentPeer peer, Api api) {
    /** Two leaves fit into a shard. */
    static final String SHARDED = "&shard=true&shard-size=40000";
    private static final Pattern REQUEST_ID = Pattern.compile("\"requestid\":\"([^\"]+)\"");

    Outcome add(Item item) {
        PinChoice choice = choice();
        String query = choice.query() + (item.isSharded ? SHARDED : random.nextInt(4) == 0 ? "&local=true" : "");
        Outcome outcome = change(item, "add " + query, () -> switch (api) {
            case PROXY -> Api.proxyAdd(peer, item.sample, query);
            case CONSOLE -> Api.console(peer, "add -q --cid-version 1 --raw-leaves --chunker size-%d %s %s"
                    .formatted(item.sample.leafSize(), choice.words(), file(item, item.sample.bytes())));
            default -> Outcome.of(peer.add(item.sample, query));
        }, claims -> claims.withPin(choice).promising(Depth.ALL));
        if (outcome.isAcknowledged() && !outcome.text().contains(item.cid())) {
            throw new Violation(item, "the add answered " + outcome.text() + ", expected its CID");
        }
        return outcome;
    }

    Outcome pin(Item item) {
        PinChoice drawn = api == Api.PROXY ? PinChoice.DEFAULT : choice();
        // a direct pin cannot replace a recursive one
        boolean mayBeDirect = item.claims().pin() == null || item.claims().pin().isDirect();
        return pin(item, mayBeDirect && random.nextBoolean() ? drawn.direct() : drawn);
    }

    Outcome samePin(Item item) {
        return pin(item, item.claims().pin());
    }

    private Outcome pin(Item item, PinChoice choice) {
        return change(item, "pin " + choice, () -> switch (api) {
            case PROXY -> Api.proxy(peer, "pin/add?arg=" + item.cid() + "&recursive=" + !choice.isDirect());
            case BULK -> Api.bulk(peer, "POST", choice.line(item.cid()));
            case CONSOLE -> Api.console(peer, item.claims().isClaimed() && random.nextBoolean()
                    ? "import " + file(item, choice.line(item.cid()).getBytes(StandardCharsets.UTF_8))
                    : "pin " + item.cid() + " " + choice.words());
            // only the route for paths pins directly
            default -> Api.rest(peer, "POST", (choice.isDirect() ? "/pins/ipfs/" : "/pins/") + item.cid() + "?" + choice.query());
        }, claims -> claims.withPin(choice));
    }

    Outcome patch(Item item) {
        PinChoice drawn = choice();
        PinChoice old = item.claims().pin();
        boolean isMove = drawn.expiry() == null;
        String query =
                isMove ? "replication-min=%d&replication-max=%d&meta-holdfast/place=%s".formatted(drawn.min(), drawn.max(), drawn.place())
                        : "expire-at=" + drawn.expiry();
        return change(item, "patch " + query, () -> Api.rest(peer, "PATCH", "/pins/" + item.cid() + "?" + query),
                claims -> claims.withPin(isMove ? old.placedAs(drawn) : old.expiring(drawn.expiry())));
    }

    /** Pins a new version like the item. The proxy also ends the item's own claim. */
    Outcome update(Item item) {
        // the peer copies the options from its own pinset, which may lag
        Outcome current = Outcome.of(() -> Api.rest(peer, "GET", "/allocations/" + item.cid() + "?consistent=true"));
        if (!current.isAcknowledged()) {
            return new Outcome(Outcome.Kind.REFUSED, current.text());
        }
        boolean unpins = api == Api.PROXY;
        return supersede(item, "update", next -> unpins ? Api.proxy(peer, "pin/update?unpin=true&arg=" + item.cid() + "&arg=" + next.cid())
                : Api.rest(peer, "POST", "/pins/" + next.cid() + "?pin-update=" + item.cid()),
                claims -> unpins ? claims.withPin(null) : claims, claims -> claims.withPin(PinChoice.COPIED));
    }

    Outcome request(Item item) {
        String name = items.name("request");
        return change(item, name, () -> request(item, "/pins", name), claims -> claims.withRequest(name));
    }

    Outcome replace(Item item) {
        String old = anyRequest(item);
        String name = items.name("request");
        return supersede(item, "replace " + old + " with " + name, next -> request(next, "/pins/" + item.requestIds.get(old), name),
                claims -> claims.withoutRequest(old), claims -> claims.withRequest(name));
    }

    Outcome cancel(Item item) {
        String name = anyRequest(item);
        return change(item, "cancel " + name,
                () -> Outcome.of(HttpCall.send(peer.pinningPort, "DELETE", "/pins/" + item.requestIds.get(name))),
                claims -> claims.withoutRequest(name));
    }

    Outcome unpin(Item item) {
        Claims before = item.claims();
        Outcome outcome = change(item, "unpin", () -> switch (api) {
            case PROXY -> Api.proxy(peer, "pin/rm?arg=" + item.cid());
            case BULK -> Api.bulk(peer, "DELETE", item.cid() + "\n");
            case CONSOLE -> Api.console(peer, "unpin " + item.cid());
            default -> Api.rest(peer, "DELETE", "/pins/" + item.cid());
        }, claims -> Claims.NONE);
        if (outcome.isAcknowledged() && before.requests().isEmpty() && before.pin() != null && !before.pin().expiresSoon()) {
            item.trashed = before.pin();
        }
        return outcome;
    }

    /** Brings back the pin. Its content may be gone. */
    Outcome restore(Item item) {
        PinChoice pin = item.trashed;
        return change(item, "restore", () -> Api.rest(peer, "POST", "/trash/" + item.cid() + "/restore"), claims -> claims.withPin(pin));
    }

    Outcome deliver(Item item) {
        item.endHolds();
        return noted(item, "add without a pin",
                () -> api == Api.PROXY ? Api.proxyAdd(peer, item.sample, "pin=false") : Outcome.of(peer.add(item.sample, "no-pin=true")));
    }

    Outcome recover(Item item) {
        return noted(item, "recover",
                () -> api == Api.CONSOLE ? Api.console(peer, "recover " + item.cid())
                        : Api.rest(peer, "POST", "/pins/" + item.cid() + "/recover"));
    }

    /** Drains a peer, and ends all other drains. Every other time it only ends them. */
    Outcome drain(Item unused) {
        List<ContentPeer> staying = site.peers().stream().filter(other -> other != site.leaving).toList();
        ContentPeer drained = staying.get(random.nextInt(staying.size()));
        Outcome ended = null;
        for (ContentPeer other : staying) {
            ended = Outcome.of(() -> Api.rest(peer, "DELETE", "/peers/" + other.id() + "/drain"));
        }
        if (random.nextBoolean()) {
            Journal.log("end of all drains");
            return ended;
        }
        Journal.log("drain of " + drained);
        return Outcome.of(() -> api == Api.CONSOLE ? Api.console(peer, "drain " + drained.id())
                : Api.rest(peer, "POST", "/peers/" + drained.id() + "/drain"));
    }

    Outcome rebalance(Item unused) {
        return Outcome.of(() -> api == Api.CONSOLE ? Api.console(peer, "rebalance") : Api.rest(peer, "POST", "/balance"));
    }

    /** A read may fail during a fault, but it must never give other bytes. */
    Outcome read(Item item) {
        return Outcome.of(() -> {
            HttpCall.Answer answer = peer.read(item.cid());
            if (answer.isOk() && !Arrays.equals(answer.body(), item.sample.bytes())) {
                throw new Violation(item, "the gateway of " + peer + " served wrong bytes");
            }
            return Outcome.of(answer);
        });
    }

    private Outcome change(Item item, String text, Outcome.Call call, UnaryOperator<Claims> effect) {
        item.endHolds();
        item.trashed = null;
        item.note("sending " + text + via());
        Outcome outcome = Outcome.of(call);
        item.record("answer", outcome, effect);
        return outcome;
    }

    /** A call that names a new item. */
    @FunctionalInterface
    private interface Succession {
        Outcome send(Item next) throws IOException;
    }

    /** Changes the item and a new version that no peer has. If the item loses its last claim, the cluster must hold its content. */
    private Outcome supersede(Item item, String text, Succession call, UnaryOperator<Claims> onItem, UnaryOperator<Claims> onNext) {
        Item next = items.successor(item, random);
        try {
            Claims before = item.claims();
            AtomicBoolean earlier = item.takeHold();
            Outcome outcome = change(item, text + " by " + next.name, () -> call.send(next), onItem);
            next.record(text + " of " + item.name + via(), outcome, onNext);
            boolean isLastClaim = outcome.isAcknowledged() && !onItem.apply(before).isClaimed();
            if (isLastClaim && before.promised() == Depth.ALL) {
                item.holdFor(next);
            } else if (isLastClaim) {
                next.inherit(earlier);
            } else {
                earlier.set(false);
            }
            return outcome;
        } finally {
            next.lock.unlock();
        }
    }

    private Outcome noted(Item item, String text, Outcome.Call call) {
        Outcome outcome = Outcome.of(call);
        item.note(text + via() + ": " + outcome);
        return outcome;
    }

    private Outcome request(Item item, String target, String name) throws IOException {
        Outcome outcome = Api.request(peer, target, item.cid(), name);
        Matcher id = REQUEST_ID.matcher(outcome.text());
        if (id.find()) {
            item.requestIds.put(name, id.group(1));
        }
        return outcome;
    }

    private String anyRequest(Item item) {
        List<String> names = List.copyOf(item.claims().requests());
        return names.get(random.nextInt(names.size()));
    }

    private PinChoice choice() {
        PinChoice choice = PinChoice.random(random, site.peers());
        return api == Api.CONSOLE ? choice.expiring(null) : choice;
    }

    private Path file(Item item, byte[] content) throws IOException {
        return Files.write(Files.createDirectories(site.folder.resolve("uploads")).resolve(item.name), content);
    }

    private String via() {
        return " (" + api + " of " + peer + ")";
    }
}
