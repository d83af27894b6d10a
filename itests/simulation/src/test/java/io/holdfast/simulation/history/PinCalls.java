package io.holdfast.simulation.history;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.Times;
import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.simulation.runtime.SimulatedProcess;
import io.holdfast.simulation.world.Machine;
import io.holdfast.simulation.world.World;
import io.holdfast.spi.claim.PinPatch;
import io.holdfast.spi.cluster.AddParams;
import io.holdfast.spi.cluster.Adder;
import io.holdfast.spi.cluster.Cluster;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The calls that set or remove a client's own pin, as the REST API and the proxy make them, and what each one promises. */
final class PinCalls {
    static final String PLACE = "holdfast/place";

    private final World world;
    private final EventLoop loop;
    private final Client client;
    private final Oracle oracle;

    PinCalls(World world, Client client, Oracle oracle) {
        this.world = world;
        this.loop = world.loop();
        this.client = client;
        this.oracle = oracle;
    }

    /** Random factors, and sometimes preferred peers or an expiry. */
    PinOptions options() {
        int min = loop.pick(List.of(-1, 1, 1, 1, 2, 2, 3));
        PinOptions options = new PinOptions(min, min > 0 && loop.chance(0.2) ? min + 1 : min, "", PinMode.RECURSIVE, 0,
                min > 0 && loop.chance(0.3) ? List.of(member().id()) : List.of(), Times.ZERO, null, null, null);
        return loop.chance(0.15) ? options.withExpireAt(expiry()) : options;
    }

    /** One copy on this peer. */
    static PinOptions on(Machine machine) {
        return PinOptions.DEFAULT.withReplication(1, 1).withMetadata(Map.of(PLACE, "peer:" + machine));
    }

    Machine member() {
        return loop.pick(world.log().members());
    }

    private Instant expiry() {
        return EventLoop.START.plusSeconds(loop.now() / 1000 + loop.between(2, 60));
    }

    private static long millis(Instant expiry) {
        return Times.isUnset(expiry) ? Promise.NEVER : Duration.between(EventLoop.START, expiry).toMillis();
    }

    private String describe(Promise promise, PinOptions options) {
        return promise + " " + world.describe(Pin.of(promise.content.root(), options))
                + (options.metadata() == null || options.metadata().isEmpty() ? "" : " at " + options.metadata().get(PLACE));
    }

    /** Makes a call that sets the pin to these options. Completes with whether the pin is certain. */
    private CompletionStage<Boolean> set(String text, Promise promise, PinOptions options, Function<Cluster, CompletionStage<?>> request) {
        long expiry = millis(options.expireAt());
        boolean isDirect = options.mode() == PinMode.DIRECT;
        Promise.Call call = promise.begin(expiry != Promise.NEVER);
        promise.mayExpire(expiry);
        promise.mayBePinned = true;
        promise.wasDirect |= isDirect;
        promise.factor = 0;
        oracle.check();
        return client.call(text + " " + describe(promise, options), request, call).thenApply(isDone -> {
            oracle.check();
            if (isDone && call.isUnopposed() && !isDirect) {
                promise.pinnedUntil = call.isAlone() ? expiry : Math.min(expiry, Math.max(promise.pinnedUntil, promise.earliestExpiry));
                promise.factor = call.isAlone() ? options.replicationMin() : 0;
                return true;
            }
            return false;
        });
    }

    CompletionStage<Boolean> pin(Promise promise, PinOptions options) {
        return set("pin", promise, options, cluster -> cluster.pin(Pin.of(promise.content.root(), options)));
    }

    /** A line of an exported pinset, with or without allocations. */
    void importLine(Promise promise) {
        PinOptions options = options();
        List<PeerId> members = new ArrayList<>(world.log().members().stream().map(Machine::id).toList());
        Collections.shuffle(members, loop.random());
        Pin line = Pin.of(promise.content.root(), options)
                .withAllocations(members.stream().limit(loop.chance(0.5) ? Math.max(0, options.replicationMin()) : 0).toList());
        set("import", promise, options, cluster -> cluster.pinAll(List.of(line)).thenAccept(PinCalls::requireAll));
    }

    private static void requireAll(List<Optional<ClusterException>> failures) {
        failures.forEach(failure -> failure.ifPresent(e -> {
            throw e;
        }));
    }

    void add(Promise promise, boolean isSharded) {
        PinOptions o = options();
        PinOptions options = new PinOptions(o.replicationMin(), o.replicationMax(), "", o.mode(), isSharded ? Content.SHARD_SIZE : 0,
                o.userAllocations(), o.expireAt(), null, null, null);
        AddParams params = new AddParams(options, "", Content.CHUNKER, "sha2-256", "", 1, true, false, isSharded, false,
                !isSharded && loop.chance(0.25), false, false);
        long begunAt = loop.now();
        set(isSharded ? "add-sharded" : "add", promise, options, cluster -> upload(cluster.add(params, line -> {}), promise.content))
                .thenAccept(isCertain -> {
                    if (isCertain) {
                        oracle.added(promise, begunAt);
                    }
                });
    }

    /** The client pauses in the middle of the file. */
    private CompletionStage<Void> upload(Adder adder, Content content) {
        SimulatedProcess process = loop.running();
        int half = content.bytes().length / 2;
        CompletableFuture<Void> pause = new CompletableFuture<>();
        process.after(loop.chance(0.2) ? loop.between(0, 5_000) : 0, () -> pause.complete(null));
        return adder.file("file").thenCompose(v -> adder.data(ByteBuffer.wrap(content.bytes(), 0, half))).thenCompose(v -> pause)
                .thenCompose(v -> adder.data(ByteBuffer.wrap(content.bytes(), half, content.bytes().length - half)))
                .thenCompose(v -> adder.endFile()).thenCompose(v -> adder.finish()).whenComplete((root, e) -> adder.close())
                .thenAccept(root -> {
                    if (!root.equals(content.root())) {
                        loop.fail("an add of " + content + " has found the root " + root + ", expected " + content.root());
                    }
                });
    }

    /** Removes the pin with all its claims, singly or in bulk. */
    void unpin(Promise promise) {
        Cid root = promise.content.root();
        Promise.Call call = promise.begin(true);
        promise.pinnedUntil = 0;
        promise.requests.clear();
        oracle.weakened(promise);
        boolean isBulk = loop.chance(0.3);
        client.call("unpin " + promise,
                cluster -> isBulk ? cluster.unpinAll(List.of(root)).thenAccept(PinCalls::requireAll) : cluster.unpin(root), call)
                .thenAccept(isDone -> {
                    if (isDone && call.isAlone()) {
                        promise.mayBePinned = false;
                        promise.possibleRequests.clear();
                    }
                });
    }

    /** The proxy's {@code pin/update}: pins the new content like the old one, and usually unpins the old one. */
    void update(Promise from, Promise to) {
        long expiry = from.earliestExpiry;
        Promise.Call pin = to.begin(expiry != Promise.NEVER);
        to.mayExpire(expiry);
        to.mayBePinned = true;
        to.wasDirect |= from.wasDirect;
        to.factor = 0;
        oracle.check();
        Pin updated = Pin.of(to.content.root(), PinOptions.DEFAULT.withPinUpdate(from.content.root()));
        client.call("update " + from + " to " + to, cluster -> cluster.pin(updated), pin).thenAccept(isDone -> {
            oracle.check();
            if (isDone && pin.isUnopposed() && !from.wasDirect) {
                to.pinnedUntil = Math.max(to.pinnedUntil, to.earliestExpiry);
            }
            if (isDone && loop.chance(0.8)) {
                unpinReplaced(from, to);
            }
        });
    }

    private void unpinReplaced(Promise old, Promise by) {
        boolean isLastClaim = old.pinnedUntil == Promise.NEVER && old.possibleRequests.isEmpty() && !old.isBusy();
        Promise.Call call = old.begin(true);
        old.pinnedUntil = 0;
        oracle.replacing(old, isLastClaim && by.pinnedUntil == Promise.NEVER ? by : null);
        client.call("unpin-replaced " + old + " by " + by, cluster -> cluster.unpinReplaced(old.content.root(), by.content.root()), call)
                .thenAccept(isDone -> {
                    old.mayBePinned &= !(isDone && call.isAlone());
                    if (!isDone) {
                        oracle.replacing(old, null);
                    }
                });
    }

    /** Changes the factors, the place or the expiry. */
    void patch(Promise promise) {
        PinOptions options = loop.chance(0.3) ? on(member()) : options();
        boolean setsExpiry = !Times.isUnset(options.expireAt()) || loop.chance(0.1);
        PinPatch patch = setsExpiry ? new PinPatch(null, 0, 0, null, options.expireAt(), Map.of(), null)
                : new PinPatch(null, options.replicationMin(), options.replicationMax(), null, null,
                        Map.of(PLACE, options.metadata() == null ? "" : options.metadata().getOrDefault(PLACE, "")), null);
        List<PeerId> preferred = setsExpiry || options.userAllocations() == null ? List.of() : options.userAllocations();
        long expiry = millis(options.expireAt());
        Promise.Call call = promise.begin(expiry != Promise.NEVER);
        promise.mayExpire(expiry);
        promise.factor = setsExpiry ? promise.factor : 0;
        oracle.weakened(promise);
        String text = !setsExpiry ? describe(promise, options) : promise + " until " + (expiry == Promise.NEVER ? "never" : expiry / 1000);
        client.call("patch " + text, cluster -> cluster.patch(promise.content.root(), patch, preferred), call).thenAccept(isDone -> {
            if (isDone && call.isAlone() && loop.now() < promise.pinnedUntil) {
                promise.pinnedUntil = setsExpiry ? expiry : promise.pinnedUntil;
                promise.factor = setsExpiry ? promise.factor : options.replicationMin();
            }
        });
    }

    /** Takes the pin out of the trash. It is certain again only if it cannot have been held by requests alone. */
    void restore(Promise promise) {
        Promise.Call call = promise.begin(false);
        promise.mayBePinned = true;
        promise.possibleRequests.addAll(promise.formerRequests);
        oracle.check();
        client.call("restore " + promise, cluster -> cluster.trash().map(trash -> trash.restore(promise.content.root()))
                .orElseGet(() -> failedFuture(new ClusterException.Refused("there is no trash"))), call).thenAccept(isDone -> {
                    oracle.check();
                    if (isDone && call.isUnopposed() && !promise.wasDirect && promise.formerRequests.isEmpty()
                            && loop.now() >= promise.pinnedUntil) {
                        promise.pinnedUntil = promise.earliestExpiry;
                        promise.factor = 0;
                    }
                });
    }
}
