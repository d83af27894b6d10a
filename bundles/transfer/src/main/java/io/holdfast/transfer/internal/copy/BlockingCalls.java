package io.holdfast.transfer.internal.copy;

import io.holdfast.model.ClusterException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits for asynchronous calls on a transfer's own thread. A failed call throws a {@link ClusterException}. An interrupt cancels the call,
 * stays set, and throws a {@link CancellationException}.
 */
public final class BlockingCalls {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private BlockingCalls() {}

    public static <T extends @Nullable Object> T await(CompletionStage<T> call) {
        return await(call.toCompletableFuture(), TIMEOUT, () -> 0);
    }

    /** Waits for as long as the call reports progress at least once within each timeout. */
    static <T extends @Nullable Object> T awaitProgress(Duration timeout, Function<LongConsumer, CompletableFuture<T>> call) {
        AtomicLong reports = new AtomicLong();
        return await(call.apply(any -> reports.incrementAndGet()), timeout, reports::get);
    }

    private static <T extends @Nullable Object> T await(CompletableFuture<T> call, Duration timeout, LongSupplier progress) {
        try {
            while (true) {
                checkInterrupt();
                long before = progress.getAsLong();
                try {
                    return call.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    if (progress.getAsLong() == before) {
                        throw outage("no answer within " + timeout.toSeconds() + " s");
                    }
                }
            }
        } catch (ExecutionException e) {
            throw ClusterException.of(e.getCause());
        } catch (InterruptedException e) {
            throw interrupted();
        } finally {
            call.cancel(false);
        }
    }

    /** Makes daemon threads of this name. */
    public static ThreadFactory threads(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    public static void checkInterrupt() {
        if (Thread.currentThread().isInterrupted()) {
            throw interrupted();
        }
    }

    static CancellationException interrupted() {
        Thread.currentThread().interrupt();
        return new CancellationException("interrupted");
    }

    public static ClusterException outage(String reason) {
        return new ClusterException.NotReady(reason, Duration.ofSeconds(1));
    }

    /** Whether this failure would hit every pin alike: a daemon is unreachable or full. */
    public static boolean isOutage(ClusterException failure) {
        return failure instanceof ClusterException.NotReady || failure instanceof ClusterException.NoSpace;
    }
}
