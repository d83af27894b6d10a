package io.holdfast.cluster.internal.claims;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.Claims;
import io.holdfast.spi.claim.ShardSet;
import io.holdfast.spi.claim.ShardTask;
import io.holdfast.spi.claim.Trash;
import io.holdfast.spi.state.PinChange;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the work that changes of claims leave behind: shard tasks, own claims that expire under a request, and old entries of the trash.
 *
 * <p>A peer that changes a root runs the tasks at once. The leader also checks each second, and finishes the tasks that a crash has left.
 * Thread-safe; the work runs on one thread of its own.
 */
@NullMarked
public final class ClaimUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger(ClaimUpkeep.class);
    /** How long a client waits for the parts of its root. After that the work goes on without it. */
    private static final Duration CLIENT_WAIT = Duration.ofSeconds(20);
    private static final Duration RETRY = Duration.ofSeconds(5);
    /** The trash is trimmed this much later than it may be, so that one change trims many entries. */
    private static final Duration TRIM_DELAY = Duration.ofMinutes(1);

    private final ClaimLog log;
    private final RootSurvey survey;
    private final ShardTasks tasks;
    private final Clock clock;
    private final ThreadPoolExecutor worker = ClaimLog.worker("holdfast-claims");
    private final AtomicBoolean isLooking = new AtomicBoolean();
    private final AtomicLong shardedWrites = new AtomicLong();
    // guarded by this: the run that has not begun yet, which all callers share
    private @Nullable CompletableFuture<Boolean> nextRun;
    private boolean mustKnowAllParts;
    // on the worker
    private long retryAt = System.nanoTime();
    private String reported = "";

    /** @param blocks reads a block from this peer's daemon, without fetching it */
    public ClaimUpkeep(ClaimLog log, Function<Cid, CompletionStage<ByteBuffer>> blocks, PinPlacer placer, Clock clock) {
        this.log = log;
        this.survey = new RootSurvey(log);
        this.tasks = new ShardTasks(log, new ClusterDagLinker(log, blocks), survey, placer, clock);
        this.clock = clock;
    }

    public void applied(List<PinChange> changes) {
        survey.applied(changes);
        if (changes.stream().anyMatch(change -> !change.isRemoval() && change.pin().type() != PinType.DATA)) {
            shardedWrites.incrementAndGet();
        }
    }

    /** A number that changes whenever a root or a part of sharded content may have been pinned. */
    public long shardedWrites() {
        return shardedWrites.get();
    }

    /** Notes that the pinset was replaced. */
    public void replaced() {
        survey.forget();
        shardedWrites.incrementAndGet();
    }

    /** Applies the roots' changes so far to their parts. Does not fail, because the leader finishes the work if this peer cannot. */
    public CompletionStage<Void> settleParts() {
        return run(false).<Void>handle((v, e) -> null).completeOnTimeout(null, CLIENT_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Ends the own claim of this pin if it has expired. A part stays while a root needs it, or may need it. */
    public CompletionStage<Void> expire(Pin pin, Instant now) {
        Map<String, String> metadata = pin.options().metadata();
        boolean mayBeShared = TrashBin.isPart(pin) && (metadata == null || !metadata.containsKey(ShardSet.UPLOAD_MARK));
        CompletionStage<Boolean> mayGo = mayBeShared ? run(true) : CompletableFuture.completedFuture(true);
        // the log cuts times to milliseconds, which must not undo the expiry
        ClaimChange change = new ClaimChange.Expire(pin.cid(), now.plusMillis(1));
        return mayGo.thenCompose(yes -> yes ? log.commit(change) : CompletableFuture.completedFuture(null));
    }

    /** @return if {@code knowAllParts}, whether the parts of every root are known */
    private synchronized CompletableFuture<Boolean> run(boolean knowAllParts) {
        CompletableFuture<Boolean> run = nextRun;
        if (run == null) {
            try {
                run = CompletableFuture.supplyAsync(this::runTasks, worker);
            } catch (RejectedExecutionException e) {
                return CompletableFuture.failedFuture(ClaimLog.stopping());
            }
            nextRun = run;
        }
        mustKnowAllParts |= knowAllParts;
        return run.copy();
    }

    private boolean runTasks() {
        boolean knowAllParts;
        synchronized (this) {
            knowAllParts = mustKnowAllParts;
            mustKnowAllParts = false;
            nextRun = null;
        }
        try {
            report(tasks.run());
            return knowAllParts && tasks.knowsAllParts();
        } catch (RuntimeException e) {
            retryAt = System.nanoTime() + RETRY.toNanos();
            log(e);
            throw e;
        }
    }

    private void report(String obstacle) {
        retryAt = System.nanoTime() + (obstacle.isEmpty() ? 0 : RETRY.toNanos());
        if (!obstacle.isEmpty() && !obstacle.equals(reported)) {
            LOG.warn("{}. Shards that this root may need stay pinned", obstacle);
        }
        reported = obstacle;
    }

    /** Starts the work that is due, if this peer leads. To be called each second. Does not block. */
    public void look(BooleanSupplier leads) {
        if (isLooking.compareAndSet(false, true)) {
            try {
                worker.execute(() -> lookNow(leads));
            } catch (RejectedExecutionException e) {
                LOG.debug("skipped the upkeep of claims: the core is stopping");
            }
        }
    }

    private void lookNow(BooleanSupplier leads) {
        try {
            if (leads.getAsBoolean() && ClaimLog.await(log.isSupported())) {
                expireClaims();
                trimTrash();
                if (System.nanoTime() - retryAt >= 0 && !log.readNow(state -> ShardTask.list(state, null, 1)).isEmpty()) {
                    run(false);
                }
            }
        } catch (RuntimeException e) {
            log(e);
        } finally {
            isLooking.set(false);
        }
    }

    private void expireClaims() {
        // as it is written to the log, or the change would find nothing expired
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        List<Cid> due;
        do {
            due = log.readNow(state -> Claims.expired(state, now, ShardTasks.PAGE));
            ClaimLog.await(log.commitAll(due.stream().map(cid -> new ClaimChange.Expire(cid, now)).toList()));
        } while (due.size() == ShardTasks.PAGE && !worker.isShutdown());
    }

    private void trimTrash() {
        Instant now = clock.instant();
        while (!worker.isShutdown() && log.readNow(state -> Trash.needsTrim(state, now.minus(TRIM_DELAY)))) {
            ClaimLog.await(log.commit(new ClaimChange.TrimTrash(now)));
        }
    }

    private static void log(RuntimeException failure) {
        ClusterException e = ClusterException.of(failure);
        if (e instanceof ClusterException.NotReady) {
            LOG.debug("the upkeep of claims is postponed: {}", e.getMessage());
        } else {
            LOG.warn("the upkeep of claims failed, and will be retried: {}", e.getMessage());
        }
    }

    /** Work that has begun ends by itself. An interrupt would close the files of a store. */
    public void stop() {
        worker.shutdown();
    }
}
