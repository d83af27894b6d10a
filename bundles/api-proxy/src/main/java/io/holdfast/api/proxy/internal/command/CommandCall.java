package io.holdfast.api.proxy.internal.command;

import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Timer;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.cluster.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One running command: its request, its answer and its time limit. */
@NullMarked
final class CommandCall {
    private static final String TIMED_OUT = "context deadline exceeded";
    /** A command that has not reported its timeout after this time loses its connection. */
    private static final long GRACE_MILLIS = 1000;

    final Exchange exchange;
    final KuboRequest request;
    final Cluster cluster;
    final Timer timer;
    final Function<Cid, String> cidText;
    private volatile boolean isLate;
    private volatile @Nullable CompletableFuture<Cid> lookup;

    CommandCall(Exchange exchange, KuboRequest request, Cluster cluster, Timer timer) {
        this.exchange = exchange;
        this.request = request;
        this.cluster = cluster;
        this.timer = timer;
        cidText = request.cidEncoder();
    }

    void startTimeout() {
        Duration timeout = request.timeout();
        if (timeout != null) {
            timer.unlessDone(exchange.done, timeout.toMillis(), this::timeOut);
        }
    }

    private void timeOut() {
        isLate = true;
        CompletableFuture<Cid> running = lookup;
        if (running != null) {
            running.cancel(true);
        }
        timer.unlessDone(exchange.done, GRACE_MILLIS, () -> exchange.done.completeExceptionally(new IOException(TIMED_OUT)));
    }

    /** Finds the CID at the end of a path. Call this for one path at a time. */
    CompletionStage<Cid> resolve(String path) {
        CompletableFuture<Cid> running = cluster.resolve(path).toCompletableFuture();
        lookup = running;
        if (isLate) {
            running.cancel(true);
            return CompletableFuture.failedFuture(new ClusterException.Refused(TIMED_OUT));
        }
        return exchange.whileClientWaits(running)
                .exceptionallyCompose(e -> CompletableFuture.failedFuture(isLate ? new ClusterException.Refused(TIMED_OUT) : e));
    }

    /** Works on one path after another. As in kubo, the first failure ends the command and the earlier changes stay. */
    <T> CompletionStage<List<T>> forEach(List<String> paths, Function<String, CompletionStage<T>> work) {
        CompletableFuture<List<T>> all = new CompletableFuture<>();
        advance(paths.iterator(), work, new ArrayList<>(), all);
        return all;
    }

    // a loop, because a long list of steps that complete at once would overflow the stack
    private <T> void advance(Iterator<String> paths, Function<String, CompletionStage<T>> work, List<T> results,
            CompletableFuture<List<T>> all) {
        try {
            while (paths.hasNext()) {
                if (exchange.done.isDone()) {
                    throw new ClusterException.Refused("the request has ended");
                }
                CompletableFuture<Void> step = work.apply(paths.next()).thenAccept(results::add).toCompletableFuture();
                if (!step.isDone()) {
                    step.whenComplete((v, e) -> {
                        if (e == null) {
                            advance(paths, work, results, all);
                        } else {
                            all.completeExceptionally(e);
                        }
                    });
                    return;
                }
                step.join();
            }
            all.complete(results);
        } catch (RuntimeException e) {
            all.completeExceptionally(e);
        }
    }
}
