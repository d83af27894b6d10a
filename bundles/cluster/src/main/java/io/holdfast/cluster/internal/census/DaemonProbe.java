package io.holdfast.cluster.internal.census;

import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.RepoCapacity;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.tracker.PinTracker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Tells whether this peer's daemon answers and has room. Thread-safe; never blocks. */
@NullMarked
final class DaemonProbe {
    private static final long ANSWER_MILLIS = 3000;
    /** Callers share a hanging call for this long. */
    private static final long SHARED_SECONDS = 30;
    /** Kubo can take long to measure its repository, so a late result serves the next question. */
    private static final long ROOM_MILLIS = 300;
    private static final long ROOM_LIFETIME = TimeUnit.SECONDS.toNanos(1);

    private final Part<IpfsConnector> ipfs;
    private final Part<PinTracker> tracker;
    private volatile CensusMember.Health room = CensusMember.Health.UP;
    private CompletableFuture<CensusMember.Health> measuring = CompletableFuture.completedFuture(room);
    private CompletableFuture<Boolean> asking = CompletableFuture.completedFuture(true);
    private long measuredAt = System.nanoTime() - ROOM_LIFETIME;

    DaemonProbe(Parts parts) {
        ipfs = parts.part(IpfsConnector.class);
        tracker = parts.part(PinTracker.class);
    }

    /** Does not fail. */
    synchronized CompletableFuture<CensusMember.Health> health() {
        if (asking.isDone()) {
            asking = ipfs.call(IpfsConnector::id).handle((id, e) -> e == null && id.error().isEmpty()).toCompletableFuture()
                    .completeOnTimeout(false, SHARED_SECONDS, TimeUnit.SECONDS);
        }
        return asking.copy().completeOnTimeout(false, ANSWER_MILLIS, TimeUnit.MILLISECONDS)
                .thenCompose(isUp -> isUp ? room() : CompletableFuture.completedFuture(CensusMember.Health.DAEMON_DOWN));
    }

    private synchronized CompletableFuture<CensusMember.Health> room() {
        if (measuring.isDone() && System.nanoTime() - measuredAt >= ROOM_LIFETIME) {
            measuredAt = System.nanoTime();
            measuring = ipfs.call(IpfsConnector::capacity).thenCompose(this::isFull)
                    .handle((isFull, e) -> room = e == null && isFull ? CensusMember.Health.FULL : CensusMember.Health.UP)
                    .toCompletableFuture();
        }
        return measuring.copy().completeOnTimeout(room, ROOM_MILLIS, TimeUnit.MILLISECONDS);
    }

    private CompletionStage<Boolean> isFull(RepoCapacity capacity) {
        return tracker.call(serving -> CompletableFuture.completedFuture(capacity.limit() != 0 && serving.freeSpace(capacity) <= 0));
    }
}
