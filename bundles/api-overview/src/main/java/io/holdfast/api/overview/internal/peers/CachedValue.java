package io.holdfast.api.overview.internal.peers;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Loads a value on demand, one load at a time, and answers with the previous value while a load is slow. After a load it rests three times
 * as long as the load took, so that viewers cannot keep the node busy. Thread-safe.
 */
public final class CachedValue<T> {
    private static final int REST_FACTOR = 3;

    private final Supplier<CompletionStage<T>> loader;
    private final Duration wait;
    private final Duration maxRest;
    private volatile T value;
    private volatile long restsUntil = System.nanoTime();
    private CompletableFuture<T> load;
    private long waitsUntil;

    /**
     * Loads nothing yet.
     *
     * @param initial the answer until the first load ends
     * @param wait    how long after its start a load is waited for
     */
    public CachedValue(T initial, Duration wait, Duration maxRest, Supplier<CompletionStage<T>> loader) {
        this.value = initial;
        this.load = CompletableFuture.completedFuture(initial);
        this.wait = wait;
        this.maxRest = maxRest;
        this.loader = loader;
    }

    /** The newest value. Fails if the last load has failed. */
    public synchronized CompletableFuture<T> get() {
        long now = System.nanoTime();
        if (load.isDone() && now - restsUntil >= 0) {
            waitsUntil = now + wait.toNanos();
            load = loader.get().toCompletableFuture().thenApply(loaded -> value = loaded).whenComplete((loaded, e) -> {
                long end = System.nanoTime();
                restsUntil = end + Math.min(REST_FACTOR * (end - now), maxRest.toNanos());
            });
        }
        return load.copy().completeOnTimeout(value, waitsUntil - now, TimeUnit.NANOSECONDS);
    }

    /** The value of the last load that succeeded. */
    public T last() {
        return value;
    }
}
