package io.holdfast.ipfs.http.internal.hold;

import io.holdfast.model.Cid;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each upload a {@link GcProtection} from garbage collection. Blocks that come without an upload share one. Thread-safe: one lock
 * covers the guard and its protections.
 */
@NullMarked
public final class GcGuard {
    private static final Logger LOG = LoggerFactory.getLogger(GcGuard.class);
    /** Adds without a pin never claim their protection, and each one costs a connection. */
    private static final int MAX_UNCLAIMED = 32;
    private static final Duration FIRST_WAIT = Duration.ofSeconds(2);

    /**
     * How long holds last.
     *
     * @param linger   how long a protection waits for its pin after the last block
     * @param patience how long an upload may delay a collection, and how long it waits for one
     */
    public record Limits(Duration linger, Duration patience) {}

    final Limits limits;
    private final Supplier<GcHold> holds;
    private final ScheduledExecutorService timer;
    private final Set<GcProtection> protections = new LinkedHashSet<>();
    private final AtomicBoolean hasBeenGranted = new AtomicBoolean();
    private @Nullable GcProtection shared;
    private int suspensions;
    private boolean isTicking;

    /** Creates a guard that opens its holds with this supplier. */
    public GcGuard(Supplier<GcHold> holds, Limits limits, ScheduledExecutorService timer) {
        this.holds = holds;
        this.limits = limits;
        this.timer = timer;
    }

    /** Begins the protection of one upload. */
    public synchronized GcProtection begin() {
        List<GcProtection> unclaimed = protections.stream().filter(GcProtection::isLingering).toList();
        if (unclaimed.size() >= MAX_UNCLAIMED) {
            unclaimed.get(0).close();
        }
        GcProtection protection = new GcProtection(this);
        protections.add(protection);
        if (!isTicking) {
            isTicking = true;
            schedule(this::tick, limits.linger().dividedBy(4));
        }
        return protection;
    }

    /** Completes when a block that belongs to no upload may be written. Never fails. */
    public synchronized CompletableFuture<Void> beforeSingleBlock() {
        if (shared == null) {
            shared = begin();
        }
        shared.linger(null);
        return shared.acquire();
    }

    /** Takes over the protection of the upload that ended with this block, or else the shared one, or a new one. The caller closes it. */
    public synchronized GcProtection claim(Cid root) {
        GcProtection found = protections.stream().filter(p -> p.awaits(root)).findFirst()
                .orElseGet(() -> shared == null ? begin() : shared);
        if (found.equals(shared)) {
            shared = null;
        }
        found.claim();
        return found;
    }

    /** Gives up all holds while this call runs, because it needs kubo's garbage collection lock. */
    public <T> CompletableFuture<T> without(Supplier<CompletableFuture<T>> call) {
        synchronized (this) {
            suspensions++;
            protections.forEach(GcProtection::releaseHolds);
        }
        CompletableFuture<T> running = call.get();
        running.whenComplete((value, e) -> resume());
        return running;
    }

    private synchronized void resume() {
        suspensions--;
    }

    /** Null while holds are suspended. */
    @Nullable
    GcHold open() {
        if (suspensions > 0) {
            return null;
        }
        GcHold hold = holds.get();
        hold.granted().thenAccept(isGranted -> hasBeenGranted.compareAndSet(false, isGranted));
        return hold;
    }

    /** Completes when the hold is granted or refused, or after the patience. Behind some proxies no hold is ever granted. */
    CompletableFuture<Void> await(GcHold hold) {
        return within(hold, hasBeenGranted.get() ? limits.patience() : FIRST_WAIT).thenAccept(isGranted -> {});
    }

    /** Whether the hold is granted within this time. */
    CompletableFuture<Boolean> within(GcHold hold, Duration time) {
        CompletableFuture<Boolean> answer = hold.granted().copy();
        Future<?> timeout = schedule(() -> answer.complete(false), time);
        answer.thenRun(() -> timeout.cancel(false));
        return answer;
    }

    void forget(GcProtection protection) {
        protections.remove(protection);
        if (protection.equals(shared)) {
            shared = null;
        }
    }

    private synchronized void tick() {
        long now = System.nanoTime();
        List.copyOf(protections).forEach(protection -> protection.tick(now));
        isTicking = !protections.isEmpty();
        if (isTicking) {
            schedule(this::tick, limits.linger().dividedBy(4));
        }
    }

    private Future<?> schedule(Runnable task, Duration delay) {
        try {
            return timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the connector has stopped, and its holds have ended with it");
            return CompletableFuture.completedFuture(null);
        }
    }
}
