package io.holdfast.keeper.internal.loop;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.holdfast.model.ClusterException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** A call of several steps that can be aborted: when its result is cancelled or fails, the running step is cancelled. Thread-safe. */
@NullMarked
public final class CancellableSteps<R> {

    private final CompletableFuture<R> result = new CompletableFuture<>();

    private CancellableSteps() {}

    /** Begins the call. It passes each step that can be cancelled through {@link #step}. */
    public static <R> CompletableFuture<R> run(Function<CancellableSteps<R>, CompletionStage<R>> call) {
        CancellableSteps<R> steps = new CancellableSteps<>();
        completedFuture(steps).thenCompose(call).thenAccept(steps.result::complete).exceptionally(e -> {
            steps.result.completeExceptionally(ClusterException.of(e));
            return null;
        });
        return steps.result;
    }

    /** Begins a step, unless the call has ended. */
    public <T> CompletableFuture<T> step(Supplier<CompletableFuture<T>> begin) {
        if (result.isDone()) {
            return failedFuture(new CancellationException());
        }
        CompletableFuture<T> running = begin.get();
        var unused = result.whenComplete((value, e) -> running.cancel(true));
        return running;
    }

    /** Ends the call with this failure. */
    public void abort(ClusterException why) {
        result.completeExceptionally(why);
    }

    public boolean hasEnded() {
        return result.isDone();
    }
}
