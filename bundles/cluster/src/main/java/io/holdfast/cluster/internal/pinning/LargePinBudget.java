package io.holdfast.cluster.internal.pinning;

import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.spi.stream.HeapSize;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Limits the heap of large pins that wait for the consensus. A short request can unpin or copy a pin of megabytes. Thread-safe. */
@NullMarked
final class LargePinBudget {
    private static final long LARGE_PIN = 20 << 10;

    private final long capacity;
    private final AtomicLong used = new AtomicLong();

    LargePinBudget(long capacity) {
        this.capacity = capacity;
    }

    /** Makes the change and gives the pin. Fails with {@link ClusterException.NotReady} if the pin is large and the budget is used up. */
    CompletionStage<Pin> holding(Pin pin, Supplier<CompletionStage<Void>> change) {
        return within(pin, change).thenApply(v -> pin);
    }

    /** As {@link #holding}, but gives the result of the change. */
    <T> CompletionStage<T> within(Pin pin, Supplier<CompletionStage<T>> change) {
        long bytes = HeapSize.of(pin);
        if (bytes < LARGE_PIN) {
            return change.get();
        }
        CompletionStage<Pin> admitted = used.getAndAdd(bytes) < capacity
                ? CompletableFuture.completedFuture(pin)
                : CompletableFuture.failedFuture(new ClusterException.NotReady(
                        "more than " + capacity + " bytes of large pins are being changed: try again", Duration.ofSeconds(1)));
        return admitted.thenCompose(same -> change.get()).whenComplete((v, e) -> used.addAndGet(-bytes));
    }
}
