package io.holdfast.unixfs;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Repeats an asynchronous step without recursion and without a growing chain of futures. */
@NullMarked
final class AsyncLoop {
    private AsyncLoop() {}

    /** Repeats the step until it gives a value or fails. */
    static <T> CompletionStage<T> untilValue(Supplier<CompletionStage<@Nullable T>> step) {
        CompletableFuture<T> result = new CompletableFuture<>();
        run(step, result);
        return result;
    }

    private static <T> void run(Supplier<CompletionStage<@Nullable T>> step, CompletableFuture<T> result) {
        while (!result.isDone()) {
            // this thread and the step's callback both arrive here, and the second one continues
            AtomicInteger arrivals = new AtomicInteger();
            try {
                step.get().whenComplete((value, e) -> {
                    if (e != null) {
                        result.completeExceptionally(e);
                    } else if (value != null) {
                        result.complete(value);
                    } else if (arrivals.incrementAndGet() == 2) {
                        run(step, result);
                    }
                });
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
            if (arrivals.incrementAndGet() == 1) {
                return;
            }
        }
    }
}
