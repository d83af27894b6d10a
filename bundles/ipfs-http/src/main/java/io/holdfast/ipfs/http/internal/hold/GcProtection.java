package io.holdfast.ipfs.http.internal.hold;

import io.holdfast.model.Cid;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps garbage collection away from the blocks of one add, as far as kubo allows. Thread-safe.
 *
 * <p>A waiting collection stops all pins of kubo, so a slow upload must not delay it for ever. The protection therefore renews its hold
 * regularly. If kubo does not grant the next hold, a collection is waiting, and the old hold yields after the guard's patience.
 */
@NullMarked
public final class GcProtection implements AutoCloseable {
    private static final Duration GRANT_TIME = Duration.ofSeconds(1);

    private enum Phase {
        WRITING, LINGERING, CLAIMED, CLOSED
    }

    private final GcGuard guard;
    private Phase phase = Phase.WRITING;
    private @Nullable GcHold hold;
    private @Nullable GcHold next;
    private CompletableFuture<Void> acquired = CompletableFuture.completedFuture(null);
    private @Nullable Cid lastBlock;
    private long openedAt;
    private long lingersSince;

    GcProtection(GcGuard guard) {
        this.guard = guard;
    }

    /** Completes when blocks may be written: kubo holds its lock, has refused it, or has taken too long. Never fails. */
    public CompletableFuture<Void> acquire() {
        synchronized (guard) {
            if (hold == null && phase != Phase.CLOSED) {
                use(guard.open());
            }
            return acquired.copy();
        }
    }

    private void use(@Nullable GcHold opened) {
        hold = opened;
        next = null;
        openedAt = System.nanoTime();
        acquired = opened == null ? CompletableFuture.completedFuture(null) : guard.await(opened);
    }

    /** The upload has ended with this block. The protection ends unless a pin claims it soon. */
    public void linger(@Nullable Cid last) {
        synchronized (guard) {
            if (phase == Phase.WRITING || phase == Phase.LINGERING) {
                phase = Phase.LINGERING;
                lastBlock = last;
                lingersSince = System.nanoTime();
            }
        }
    }

    /** The hold, if kubo has granted it and still keeps it. */
    public Optional<GcHold> held() {
        synchronized (guard) {
            return Optional.ofNullable(hold).filter(GcHold::isHeld);
        }
    }

    /** Whether a collection waits for the hold. An ordinary pin would then have to wait for that collection. */
    public CompletableFuture<Boolean> isCollectionWaiting() {
        synchronized (guard) {
            GcHold probe = guard.open();
            if (probe == null) {
                return CompletableFuture.completedFuture(true);
            }
            return guard.within(probe, GRANT_TIME).thenApply(isGranted -> {
                probe.release();
                return !isGranted;
            });
        }
    }

    @Override
    public void close() {
        synchronized (guard) {
            phase = Phase.CLOSED;
            releaseHolds();
            guard.forget(this);
        }
    }

    // The guard calls the following methods with its lock.

    boolean isLingering() {
        return phase == Phase.LINGERING;
    }

    boolean awaits(Cid root) {
        return isLingering() && lastBlock != null && lastBlock.multihash().equals(root.multihash());
    }

    void claim() {
        phase = Phase.CLAIMED;
        releaseNext();
    }

    void releaseHolds() {
        releaseNext();
        if (hold != null) {
            hold.release();
            hold = null;
        }
    }

    private void releaseNext() {
        if (next != null) {
            next.release();
            next = null;
        }
    }

    void tick(long now) {
        long linger = guard.limits.linger().toNanos();
        if (isLingering() && now - lingersSince > linger) {
            close();
        } else if (hold == null || phase == Phase.CLAIMED) {
            return;
        } else if (next == null) {
            if (now - openedAt > linger && (hold.isHeld() || hold.isOver())) {
                next = guard.open();
                openedAt = now;
            }
        } else if (next.granted().isDone() || now - openedAt > guard.limits.patience().toNanos()) {
            hold.release();
            use(next);
        }
    }
}
