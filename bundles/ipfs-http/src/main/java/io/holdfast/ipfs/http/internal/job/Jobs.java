package io.holdfast.ipfs.http.internal.job;

import io.holdfast.model.ClusterException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Starts jobs, and fails the unfinished ones when the connector stops. Thread-safe. */
@NullMarked
public final class Jobs implements AutoCloseable {
    private final ScheduledExecutorService timer;
    private final Set<CompletableFuture<?>> unfinished = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    public Jobs(ScheduledExecutorService timer) {
        this.timer = timer;
    }

    /** Starts a job. Cancelling the returned future ends it. */
    public <T> CompletableFuture<T> start(Function<Job, CompletableFuture<T>> steps) {
        CompletableFuture<T> result = new CompletableFuture<>();
        CompletableFuture.completedFuture(until(result)).thenCompose(steps).whenComplete((value, e) -> {
            if (e == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(e instanceof CompletionException && e.getCause() != null ? e.getCause() : e);
            }
        });
        return result;
    }

    /** A job that ends when this future completes. */
    public Job until(CompletableFuture<?> end) {
        unfinished.add(end);
        end.whenComplete((value, e) -> unfinished.remove(end));
        if (isClosed) {
            end.completeExceptionally(stopped());
        }
        return new Job(end, timer);
    }

    @Override
    public void close() {
        isClosed = true;
        unfinished.forEach(job -> job.completeExceptionally(stopped()));
    }

    private static ClusterException stopped() {
        return new ClusterException.NotReady("the IPFS connector has been stopped", Duration.ofMillis(200));
    }
}
