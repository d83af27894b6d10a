package io.holdfast.ipfs.http.internal;

import io.holdfast.ipfs.http.internal.hold.GcHold;
import io.holdfast.ipfs.http.internal.hold.GcProtection;
import io.holdfast.ipfs.http.internal.job.Job;
import io.holdfast.model.ClusterException;
import io.holdfast.model.GoDuration;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.unixfs.DagVerifier;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Pins the blocks of one add: checks them all, and pins them before garbage collection can remove one. */
@NullMarked
final class StoredPin {
    /** The pin of a hold reports no progress, so it serves a larger DAG only if a collection is waiting. */
    private static final long SMALL_DAG = 10_000;
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final HttpIpfsConnector kubo;
    private final DagVerifier verifier;
    private final Job job;
    private final Pin pin;
    private final GcProtection protection;
    private final Runnable onProgress;
    /** The blocks that {@code pin/add} has reached. */
    private volatile long reached;

    StoredPin(HttpIpfsConnector kubo, DagVerifier verifier, Job job, Pin pin, GcProtection protection, Runnable onProgress) {
        this.kubo = kubo;
        this.verifier = verifier;
        this.job = job;
        this.pin = pin;
        this.protection = protection;
        this.onProgress = onProgress;
    }

    /** Runs {@code ifNew} if it has made a new pin. Closes the protection. */
    CompletableFuture<Void> run(Runnable ifNew) {
        job.onEnd(protection::close);
        return protection.acquire().thenCompose(held -> check(onProgress)).thenCompose(blocks -> isCovered().thenCompose(
                isCovered -> isCovered ? CompletableFuture.completedFuture(null) : pinChecked(blocks).thenRun(ifNew)));
    }

    /** Goes on after a bad block. Kubo then knows all deleted files, and the next add can store them. */
    private CompletableFuture<Long> check(Runnable onBlock) {
        return job.step(() -> verifier.repair(pin.cid(), pin.maxDepth(), bytes -> {
            onBlock.run();
            return CompletableFuture.completedFuture(null);
        }, bad -> CompletableFuture.completedFuture(null))).thenApply(report -> {
            if (!report.problem().isEmpty()) {
                throw new ClusterException.NotFound("cannot pin " + pin.cid() + " in the IPFS daemon: " + report.problem()
                        + ". Garbage collection may have run meanwhile: add the content again");
            }
            return report.blocks();
        });
    }

    /** Kubo removes an existing pin when it begins to pin that CID again. A recursive pin also covers a direct one. */
    private CompletableFuture<Boolean> isCovered() {
        return has(PinMode.RECURSIVE).thenCompose(
                isRecursive -> isRecursive || pin.maxDepth() != 0 ? CompletableFuture.completedFuture(isRecursive) : has(PinMode.DIRECT));
    }

    private CompletableFuture<Boolean> has(PinMode mode) {
        return job.step(() -> kubo.pinStatus(pin.cid(), mode)).thenApply(status -> status != IpfsPinStatus.UNPINNED);
    }

    private CompletableFuture<Void> pinChecked(long blocks) {
        Optional<GcHold> hold = protection.held();
        // Kubo reads the root of a direct pin before it waits for a collection, and stores it again afterwards.
        if (hold.isEmpty() || pin.maxDepth() == 0) {
            return add();
        }
        if (pin.options().name().isEmpty() && blocks < SMALL_DAG) {
            return job.step(() -> hold.get().pin(pin.cid()));
        }
        return protection.isCollectionWaiting().thenCompose(isWaiting -> isWaiting ? job.step(() -> hold.get().pin(pin.cid())) : add());
    }

    private CompletableFuture<Void> add() {
        CompletableFuture<Void> adding = job.step(() -> kubo.addPin(pin, blocks -> {
            reached = blocks;
            onProgress.run();
        }));
        // by then the call has its own lock, or it waits for a collection that waits for the hold
        job.pause(LOOK).thenRun(protection::close);
        watch(adding, 0, Duration.ZERO);
        return adding;
    }

    /** Fails the pin if it stands still. Kubo searches its network for a block that a collection has removed since the check. */
    private void watch(CompletableFuture<Void> adding, long before, Duration still) {
        job.pause(LOOK).thenCompose(later -> {
            if (reached == before && still.compareTo(kubo.pinTimeout()) >= 0) {
                throw new ClusterException.NotReady("the IPFS daemon has not pinned " + pin.cid() + " within "
                        + GoDuration.format(kubo.pinTimeout()) + ": it may be collecting garbage", KuboErrors.RETRY);
            }
            boolean hasJustStopped = reached == before && before > 0 && still.isZero();
            return hasJustStopped ? check(() -> {}) : CompletableFuture.completedFuture(0L);
        }).whenComplete((checked, e) -> {
            long now = reached;
            if (e == null) {
                watch(adding, now, now == before ? still.plus(LOOK) : Duration.ZERO);
            } else {
                adding.completeExceptionally(e);
            }
        });
    }
}
