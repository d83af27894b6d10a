package io.holdfast.ipfs.http.internal.supply;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.exchange.BlockSession;
import io.holdfast.unixfs.DagWalker;
import io.holdfast.unixfs.DagWalker.Step;
import io.holdfast.unixfs.UnixFs;
import io.holdfast.unixfs.WalkScale;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/** Gives the daemon the blocks of one pin that it lacks, in the order in which kubo looks for them. */
@NullMarked
final class SupplyJob {
    /** Blocks under way; each takes at most 2 MiB of memory. */
    private static final int MOST = 4;
    private static final int STEPS_PER_TURN = 4096;
    /** A link can be as large as a block, and its CID goes into a URL. */
    private static final int MAX_CID = 8192;

    private final DaemonStore daemon;
    private final BlockSession members;
    private final RunningPin running;
    private final Executor thread;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final DagWalker walker = new DagWalker(WalkScale.DAG);
    // used only on the thread of the walk
    private int underWay;
    private long done;

    /**
     * @param running is told of the progress
     * @param thread  runs the walk; nothing here blocks it
     */
    SupplyJob(DaemonStore daemon, BlockExchange members, RunningPin running, Executor thread) {
        this.daemon = daemon;
        this.running = running;
        Pin pin = running.pin();
        List<PeerId> holders = pin.allocations() == null ? List.of() : pin.allocations();
        this.members = members.open(holders, (cid, block) -> {
            running.given(block.remaining());
            return daemon.put(cid, block);
        });
        this.thread = thread;
        walker.push(new Step(pin.cid(), pin.maxDepth()));
    }

    /**
     * Starts the walk on its thread.
     *
     * @return completes when the daemon has all blocks; fails at the first one that neither it nor a member has. Cancelling it ends the
     *     walk
     */
    CompletableFuture<Void> begin() {
        end.whenComplete((v, e) -> {
            members.close();
            walker.close();
        });
        advance();
        return end;
    }

    private void advance() {
        try {
            for (int steps = 0; !end.isDone() && underWay < MOST; steps++) {
                if (steps == STEPS_PER_TURN) {
                    thread.execute(this::advance);
                    return;
                }
                Step step = walker.next();
                if (step == null) {
                    break;
                }
                if (walker.visit(step)) {
                    supply(step);
                }
            }
            if (underWay == 0) {
                end.complete(null);
            }
        } catch (RuntimeException e) {
            end.completeExceptionally(e);
        }
    }

    private void supply(Step step) {
        if (step.cid().size() > MAX_CID) {
            throw new ClusterException.Refused("a link has a CID of " + step.cid().size() + " bytes: expected at most " + MAX_CID);
        }
        underWay++;
        expand(step).exceptionallyCompose(e -> ClusterException.of(e) instanceof ClusterException.NotFound
                ? members.fetch(step.cid()).thenCompose(stored -> expand(step)) : CompletableFuture.failedFuture(e))
                .whenCompleteAsync((expanded, e) -> {
                    underWay--;
                    if (e == null) {
                        running.walked(++done);
                        advance();
                    } else {
                        end.completeExceptionally(e);
                    }
                }, thread);
    }

    /** Fails with {@code NotFound} if the daemon lacks the block. */
    private CompletableFuture<Void> expand(Step step) {
        Cid cid = step.cid();
        // most blocks of a file are raw, and their bytes are of no use here
        return cid.codec() == Cid.RAW || !UnixFs.canWalk(cid) ? daemon.stat(cid).thenAccept(found -> {})
                : daemon.get(cid).thenAccept(block -> walker.expand(step, block));
    }
}
