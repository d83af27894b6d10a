package io.holdfast.keeper.internal.release;

import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.loop.KeeperPeer;
import io.holdfast.keeper.internal.loop.Throttle;
import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.ipfs.IpfsConnector;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds out when a leaving peer may go. It records each pin that the daemon holds as a kept copy, and the release queue then collects the
 * proofs. For the keeper's loop only, except {@link #setLeaving}.
 */
@NullMarked
public final class HandOver {

    private static final int PAGE = 256;
    private static final int CALLS = 16;

    private final KeeperContext context;
    private final ReleasePolicy policy;
    private final ReleaseQueue queue;
    private final PinsetSyncCheck catchUp;
    private final Throttle calls;
    private volatile @Nullable Scan scan;
    private @Nullable IpfsConnector scanned;
    private boolean awaitsTransfer;

    /** One walk over the pinset. */
    private static final class Scan {
        private @Nullable Cid after;
        private long visited;
        private boolean isRunning;
        private boolean isDone;
    }

    public HandOver(KeeperContext context, ReleasePolicy policy, ReleaseQueue queue, PinsetSyncCheck catchUp) {
        this.context = context;
        this.policy = policy;
        this.queue = queue;
        this.catchUp = catchUp;
        this.calls = new Throttle(context.loop(), CALLS);
    }

    /** Any thread. */
    public synchronized void setLeaving(boolean isLeaving) {
        if (isLeaving != policy.isLeaving()) {
            scan = null;
            policy.setLeaving(isLeaving);
        }
    }

    /** As {@link CopyKeeper#checkHandOver}. */
    public String advance(IpfsConnector serving) {
        awaitsTransfer = GuardedConnector.hasOldStores(serving);
        if (awaitsTransfer || !serving.equals(scanned)) {
            // a scan sees only what the serving daemon holds
            scan = null;
            scanned = serving;
        }
        if (awaitsTransfer && policy.isLeaving()) {
            return obstacle();
        }
        Scan current = catchUp.isDone() ? begin() : null;
        if (current == null) {
            return policy.isLeaving() ? "its pinset has not caught up with the cluster" : "it is not leaving";
        }
        if (!current.isDone && !current.isRunning) {
            readPage(current);
        }
        return obstacle();
    }

    private synchronized @Nullable Scan begin() {
        if (scan == null && policy.isLeaving()) {
            scan = new Scan();
        }
        return scan;
    }

    /** Why this leaving peer must stay for now; empty if it may go, or is not leaving. */
    public String obstacle() {
        if (awaitsTransfer && policy.isLeaving()) {
            return "it is still copying content from an old IPFS connector. holdfast:transfers shows the progress";
        }
        Scan current = scan;
        if (current == null) {
            return policy.isLeaving() ? "its pins are moving to other peers" : "";
        }
        if (!current.isDone) {
            return "it is listing its copies, and has visited " + current.visited + " pins";
        }
        long waiting = context.store().kept().essential();
        return waiting == 0 ? "" : waiting + " of its copies are not confirmed on other peers. holdfast:kept says why";
    }

    private void readPage(Scan current) {
        List<Pin> page = context.peer().pins(current.after, PAGE);
        if (page.isEmpty()) {
            current.isDone = true;
            return;
        }
        current.isRunning = true;
        context.loop().when(calls.forEach(page, this::keepIfHeld), failure -> {
            current.isRunning = false;
            if (failure == null && current.equals(scan)) {
                current.after = page.get(page.size() - 1).cid();
                current.visited += page.size();
                readPage(current);
            }
        });
    }

    /** A daemon that does not answer may hold the last copy. */
    private CompletionStage<Void> keepIfHeld(Pin pin) {
        return context.peer().daemon(daemon -> KeeperPeer.holds(daemon, pin.cid())).exceptionally(e -> true).thenAcceptAsync(isHeld -> {
            if (isHeld) {
                queue.keep(pin.cid());
            }
        }, context.loop());
    }
}
