package io.holdfast.keeper.internal.verify;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.holdfast.keeper.internal.loop.KeeperLoop;
import io.holdfast.spi.ipfs.ReadPace;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Limits the scrub to a number of bytes per second. Thread-safe. */
@NullMarked
final class ScrubPace implements ReadPace {

    /** A small block costs the disk about as much as one of this size. */
    private static final long MIN_BLOCK = 16 << 10;
    /** The scrub may run ahead by this much, so that it does not wait after each block. */
    private static final long SLACK_MILLIS = 100;

    private final KeeperLoop loop;
    private final LongSupplier bytesPerSecond;
    /** The time at which the rate allows the next read. */
    private double paidUntil;
    private long lastSeen;

    /** @param bytesPerSecond 0 means no limit */
    ScrubPace(KeeperLoop loop, LongSupplier bytesPerSecond) {
        this.loop = loop;
        this.bytesPerSecond = bytesPerSecond;
    }

    @Override
    public CompletionStage<@Nullable Void> afterBlock(long bytes) {
        if (loop.isStopped()) {
            return failedFuture(new CancellationException("the keeper is stopping"));
        }
        long wait = charge(Math.max(MIN_BLOCK, bytes));
        if (wait <= SLACK_MILLIS) {
            return completedFuture(null);
        }
        CompletableFuture<@Nullable Void> resumed = new CompletableFuture<>();
        loop.after(wait, () -> resumed.complete(null));
        return resumed;
    }

    private synchronized long charge(long bytes) {
        long rate = bytesPerSecond.getAsLong();
        long now = loop.now();
        // a clock that was set back must not stop the scrub
        paidUntil = rate == 0 || now < lastSeen ? (double) now : Math.max(paidUntil, (double) now) + 1000.0 * bytes / rate;
        lastSeen = now;
        return (long) paidUntil - now;
    }
}
