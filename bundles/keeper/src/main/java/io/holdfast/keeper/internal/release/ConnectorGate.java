package io.holdfast.keeper.internal.release;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.keeper.internal.loop.CancellableSteps;
import io.holdfast.keeper.internal.loop.CidActivity;
import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.loop.KeeperLoop;
import io.holdfast.keeper.internal.loop.KeeperPeer;
import io.holdfast.keeper.internal.store.CopyStore;
import io.holdfast.keeper.internal.store.KeepReason;
import io.holdfast.keeper.internal.store.KeptCopy;
import io.holdfast.keeper.internal.verify.CopyVerifier;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.spi.copy.ConnectorGuard;
import io.holdfast.spi.ipfs.IpfsConnector;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/** Stands between the trackers and the daemon. An unpin passes only if the policy allows it; otherwise the copy is kept. Thread-safe. */
@NullMarked
public final class ConnectorGate implements ConnectorGuard {

    private final KeeperLoop loop;
    private final CopyStore store;
    private final CidActivity activity;
    private final ReleasePolicy policy;
    private final ReleaseQueue queue;
    private final CopyVerifier verifier;

    public ConnectorGate(KeeperContext context, ReleasePolicy policy, ReleaseQueue queue, CopyVerifier verifier) {
        this.loop = context.loop();
        this.store = context.store();
        this.activity = context.activity();
        this.policy = policy;
        this.queue = queue;
        this.verifier = verifier;
    }

    @Override
    public CompletableFuture<Void> pin(IpfsConnector daemon, Pin pin, LongConsumer progress) {
        CompletableFuture<Void> unpin = activity.claim(pin.cid());
        KeptCopy kept = store.kept().get(pin.cid());
        if (kept != null && kept.reason() != KeepReason.ADD) {
            loop.run(() -> queue.reconsider(pin.cid()));
        }
        return unpin == null ? pinOrRepair(daemon, pin, progress)
                : CancellableSteps.run(steps -> unpin.thenCompose(ended -> steps.step(() -> pinOrRepair(daemon, pin, progress))));
    }

    private CompletableFuture<Void> pinOrRepair(IpfsConnector daemon, Pin pin, LongConsumer progress) {
        if (pin.maxDepth() != 0 || policy.allowsDirect(pin.cid(), store.kept().get(pin.cid()))) {
            return store.needsRepair(pin.cid()) ? verifier.repair(daemon, pin, progress) : daemon.pin(pin, progress);
        }
        // a direct pin in place of a recursive one gives up the blocks below it
        return CancellableSteps.run(steps -> daemon.pinStatus(pin.cid(), PinMode.RECURSIVE).thenCompose(status -> {
            if (status == IpfsPinStatus.RECURSIVE) {
                throw new ClusterException.Refused("the recursive pin stays until this peer's pinset is up to date");
            }
            return steps.step(() -> daemon.pin(pin, progress));
        }));
    }

    @Override
    public CompletableFuture<Void> unpin(IpfsConnector daemon, Cid cid) {
        try (CidActivity.Watch watch = activity.watch(cid, CidActivity.Purpose.RELEASE)) {
            // the queue alone decides about a copy that is kept already
            ReleaseDecision verdict = store.kept().get(cid) == null ? policy.decide(cid, null) : null;
            if (verdict instanceof ReleaseDecision.Needed) {
                return completedFuture(null);
            }
            CompletableFuture<Void> unpin = verdict instanceof ReleaseDecision.Release ? activity.unpin(watch, daemon) : null;
            if (unpin != null) {
                return unpin.thenRun(() -> forget(cid));
            }
        }
        return KeeperPeer.holds(daemon, cid).thenComposeAsync(isHeld -> {
            if (isHeld) {
                return keep(cid);
            }
            forget(cid);
            return completedFuture(null);
        }, loop);
    }

    /** The tracker forgets the CID next, so the record must be durable. The sync is a task of its own, which several unpins can share. */
    private CompletableFuture<Void> keep(Cid cid) {
        queue.keep(cid);
        return CompletableFuture.runAsync(store::sync, loop);
    }

    private void forget(Cid cid) {
        loop.attempt(() -> {
            if (store.describes(cid)) {
                loop.run(() -> store.forget(cid));
            }
        });
    }

    @Override
    public boolean isDamaged(Cid cid) {
        return store.damaged().get(cid) != null;
    }
}
