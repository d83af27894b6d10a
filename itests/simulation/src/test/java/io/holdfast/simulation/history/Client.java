package io.holdfast.simulation.history;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.model.ClusterException;
import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.simulation.runtime.Trace;
import io.holdfast.simulation.world.Peer;
import io.holdfast.simulation.world.World;
import io.holdfast.spi.cluster.Cluster;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Calls the cluster through a random peer, which may be lagging or about to die, and writes the call and its answer into the trace. */
final class Client {
    /** A call that has failed may still take effect for this many milliseconds. */
    static final long AFTERMATH = 15_000;
    /** A sharded add retries for a minute to take its pins back. */
    private static final long SHARDED_AFTERMATH = 90_000;

    private final World world;
    private final EventLoop loop;
    private final Statistics statistics;
    private final Map<CompletableFuture<?>, Peer> open = new LinkedHashMap<>();

    Client(World world, Statistics statistics) {
        this.world = world;
        this.loop = world.loop();
        this.statistics = statistics;
    }

    /** Null if no member runs. */
    Peer anyPeer() {
        return loop.pick(world.running().stream().filter(peer -> world.log().members().contains(peer.machine())).toList());
    }

    /**
     * Makes a call that concerns some content.
     *
     * @param text  begins with the name of the operation
     * @param calls end with the answer, or after the aftermath of a failure
     * @return completes with whether the call was acknowledged, before these calls end
     */
    CompletionStage<Boolean> call(String text, Function<Cluster, CompletionStage<?>> request, Promise.Call... calls) {
        CompletableFuture<Boolean> outcome = new CompletableFuture<>();
        call(anyPeer(), text, request).thenAccept(isDone -> loop.after(0, () -> {
            outcome.complete(isDone);
            for (Promise.Call call : calls) {
                loop.after(isDone ? 0 : call.promise().content.isSharded() ? SHARDED_AFTERMATH : AFTERMATH, call::end);
            }
        }));
        return outcome;
    }

    /** Completes with whether this peer has acknowledged the call. */
    CompletionStage<Boolean> call(Peer peer, String text, Function<Cluster, CompletionStage<?>> request) {
        if (peer == null) {
            return completedFuture(false);
        }
        loop.trace().note("> " + text + " via " + peer);
        CompletableFuture<Object> answer = new CompletableFuture<>();
        open.put(answer, peer);
        peer.process().run(() -> completedFuture(peer.cluster()).thenCompose(cluster -> request.apply(cluster).thenApply(any -> true))
                .whenComplete((done, e) -> {
                    if (peer.process().isAlive()) {
                        var unused = e == null ? answer.complete(done) : answer.completeExceptionally(e);
                    }
                }));
        return answer.handle((done, e) -> {
            open.remove(answer);
            answered(text, e == null ? null : ClusterException.of(e));
            return e == null;
        });
    }

    private void answered(String text, ClusterException failure) {
        statistics.count(text.split(" ")[0] + (failure == null ? " acknowledged" : " failed"));
        String why = failure == null ? "ok" : String.valueOf(failure.getMessage());
        loop.trace().note("< " + text + ": " + why.substring(0, Math.min(why.length(), 120)));
        if (failure != null && failure.getCause() != null && failure.getCause().getClass().getName().startsWith("java.lang.")) {
            loop.fail(text + " has met a bug: " + Trace.describe(failure));
        }
    }

    /** Fails the calls whose peer has died. */
    void dropDeadConnections() {
        new LinkedHashMap<>(open).forEach((answer, peer) -> {
            if (!peer.process().isAlive()) {
                answer.completeExceptionally(new ClusterException.Indeterminate("the connection broke", null));
            }
        });
    }
}
