package io.holdfast.ipfs.http.internal.repair;

import io.holdfast.ipfs.http.internal.job.Job;
import io.holdfast.ipfs.http.internal.job.Jobs;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces bad blocks in kubo, and changes no pin. Kubo ignores the put of a block that it has, so the bad one must go first. A kill in
 * between leaves a missing block, which the next repair fetches. Thread-safe.
 */
@NullMarked
public final class BlockReplacer {
    private static final Logger LOG = LoggerFactory.getLogger(BlockReplacer.class);
    private static final Duration POLL = Duration.ofMillis(250);
    /** Some kubos cannot drop blocks. They must not read their whole repository for each retry. */
    private static final Duration AFTER_USELESS_SWEEP = Duration.ofHours(24);

    private final KuboBlocks kubo;
    private final Jobs jobs;
    private final Duration patience;
    /** The blocks that sweeps have read. It tells those who wait that the work goes on. */
    private final AtomicLong swept = new AtomicLong();
    private CompletableFuture<?> lastRemoval = CompletableFuture.completedFuture(null);
    private volatile long noSweepBefore = System.nanoTime();

    /** Creates a replacer that blocks kubo's pins for at most {@code patience} for each block. */
    public BlockReplacer(KuboBlocks kubo, Jobs jobs, Duration patience) {
        this.kubo = kubo;
        this.jobs = jobs;
        this.patience = patience;
    }

    /**
     * Completes when kubo returns these good bytes for the CID.
     *
     * @param onProgress runs now and then while kubo checks other blocks
     */
    public CompletableFuture<Void> replace(Cid cid, ByteBuffer good, Runnable onProgress) {
        return jobs.start(job -> job.step(() -> kubo.inspect(cid)).thenCompose(found -> found.isGood() ? done(found) : put(job, cid, good))
                .thenCompose(found -> found.isInTheWay()
                        ? job.step(() -> remove(cid, onProgress)).thenCompose(removed -> put(job, cid, good))
                        : done(found))
                .thenAccept(StoredBlock::goodBytes));
    }

    private CompletableFuture<StoredBlock> put(Job job, Cid cid, ByteBuffer good) {
        return job.step(() -> kubo.put(cid, good)).thenCompose(stored -> job.step(() -> kubo.inspect(cid)));
    }

    /** Removes the block if it is still bad. Removals take turns, so that none removes what another has just replaced. */
    CompletableFuture<Void> remove(Cid cid, Runnable onProgress) {
        return jobs.start(job -> {
            reportSweep(job, swept.get(), onProgress);
            return takeTurn(job).thenCompose(turn -> job.step(() -> kubo.inspect(cid)))
                    .thenCompose(found -> found.condition() == StoredBlock.Condition.UNREADABLE
                            ? attempt(job, cid, () -> kubo.removeReference(cid))
                            : done(found))
                    .thenCompose(found -> found.isInTheWay() ? removeAlone(job, cid, found, patience) : done(found))
                    .thenCompose(found -> found.condition() == StoredBlock.Condition.ALTERED ? sweep(job, cid, found) : done(found))
                    .thenAccept(BlockReplacer::checkRemoved);
        });
    }

    private synchronized CompletableFuture<?> takeTurn(Job job) {
        CompletableFuture<?> before = lastRemoval;
        CompletableFuture<Void> ended = new CompletableFuture<>();
        lastRemoval = CompletableFuture.allOf(before, ended);
        job.onEnd(() -> ended.complete(null));
        return before;
    }

    private void reportSweep(Job job, long before, Runnable onProgress) {
        job.pause(POLL).thenRun(() -> {
            long now = swept.get();
            if (now > before) {
                onProgress.run();
            }
            reportSweep(job, now, onProgress);
        });
    }

    /** A removal that waits for a long pin would stop all other pins, even after it is cancelled. So it waits here instead. */
    private CompletableFuture<StoredBlock> removeAlone(Job job, Cid cid, StoredBlock found, Duration wait) {
        if (!kubo.isFetching()) {
            LOG.warn("removing a bad block from kubo to replace it: {}", found.problem());
            return attempt(job, cid, () -> kubo.remove(cid, patience));
        }
        return wait.isNegative() ? done(found) : job.pause(POLL).thenCompose(later -> removeAlone(job, cid, found, wait.minus(POLL)));
    }

    private CompletableFuture<StoredBlock> sweep(Job job, Cid cid, StoredBlock found) {
        if (System.nanoTime() - noSweepBefore < 0) {
            return done(found);
        }
        LOG.warn("kubo cannot remove block {} alone, so it checks its whole repository and removes all altered blocks", cid);
        long before = swept.get();
        return attempt(job, cid, () -> kubo.removeAllAltered(swept::incrementAndGet)).thenApply(after -> {
            if (after.isInTheWay() && swept.get() > before) {
                noSweepBefore = System.nanoTime() + AFTER_USELESS_SWEEP.toNanos();
            }
            return after;
        });
    }

    /** Only the next read tells whether a removal has worked. */
    private CompletableFuture<StoredBlock> attempt(Job job, Cid cid, Supplier<CompletableFuture<Void>> removal) {
        return job.step(removal).handle((removed, e) -> {
            if (e != null) {
                LOG.info("a call to remove block {} has failed: {}", cid, ClusterException.of(e).getMessage());
            }
            return cid;
        }).thenCompose(ended -> job.step(() -> kubo.inspect(cid)));
    }

    private static void checkRemoved(StoredBlock found) {
        if (found.isInTheWay()) {
            throw new ClusterException.Refused(found.problem() + ", and kubo does not remove it: delete its file in kubo's repository");
        }
    }

    private static CompletableFuture<StoredBlock> done(StoredBlock found) {
        return CompletableFuture.completedFuture(found);
    }
}
