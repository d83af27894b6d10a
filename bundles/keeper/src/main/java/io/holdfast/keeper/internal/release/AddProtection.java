package io.holdfast.keeper.internal.release;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.holdfast.keeper.internal.loop.CancellableSteps;
import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.loop.KeeperLoop;
import io.holdfast.keeper.internal.store.KeepReason;
import io.holdfast.keeper.internal.store.KeptCopy;
import io.holdfast.keeper.internal.verify.CopyVerifier;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.GoDuration;
import io.holdfast.model.Pin;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.ipfs.IpfsConnector;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** Pins what an add has stored, and shields it from unpins until the add's commit has reached this peer. For the keeper's loop only. */
@NullMarked
public final class AddProtection {

    private static final long CHECK_MILLIS = 10_000;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

    private final KeeperContext context;
    private final KeeperLoop loop;
    private final ReleasePolicy policy;
    private final ReleaseQueue queue;
    private final CopyVerifier verifier;
    private final Set<RunningPin> running = new LinkedHashSet<>();
    private long nextCheck;

    /** The first pin of an add while the daemon works on it. */
    private final class RunningPin {
        private final Cid cid;
        private final long add;
        private final CancellableSteps<Void> steps;
        private final Duration timeout;
        private volatile long lastProgress = loop.now();

        RunningPin(Cid cid, long add, CancellableSteps<Void> steps, Duration timeout) {
            this.cid = cid;
            this.add = add;
            this.steps = steps;
            this.timeout = timeout;
        }

        void progress(long blocks) {
            lastProgress = loop.now();
        }

        void check() {
            if (loop.now() - lastProgress > timeout.toMillis()) {
                steps.abort(new ClusterException.Refused("pinning " + cid + " made no progress for " + GoDuration.format(timeout)));
            } else {
                loop.attempt(() -> shield(cid, add));
            }
        }
    }

    public AddProtection(KeeperContext context, ReleasePolicy policy, ReleaseQueue queue, CopyVerifier verifier) {
        this.context = context;
        this.loop = context.loop();
        this.policy = policy;
        this.queue = queue;
        this.verifier = verifier;
    }

    /** As {@link CopyKeeper#protect}. */
    public CompletionStage<Boolean> protect(IpfsConnector daemon, Pin pin, long add) {
        Cid cid = pin.cid();
        if (policy.isLeaving()) {
            throw new ClusterException.NotReady("this peer is leaving the cluster, and takes no new content", RETRY_AFTER);
        }
        shield(cid, add);
        CompletableFuture<Void> unpin = context.activity().claim(cid);
        // The record is durable before the pin is, or a power cut would leave a pin that nobody removes. The sync is a task of its own,
        // so that adds which end together share it.
        CompletionStage<Boolean> done = (unpin == null ? CompletableFuture.<Void>completedFuture(null) : unpin)
                .thenRunAsync(context.store()::sync, loop).thenCompose(synced -> pin(daemon, pin, add))
                .thenRunAsync(() -> shield(cid, add), loop).thenApply(shielded -> true);
        loop.when(done, failure -> {
            if (failure != null) {
                settle(cid, add, 0);
            }
        });
        return done;
    }

    private CompletionStage<Void> pin(IpfsConnector daemon, Pin pin, long add) {
        Cid cid = pin.cid();
        if (context.activity().mayBeUnpinned(cid)) {
            return failedFuture(new ClusterException.NotReady(
                    "an unpin of " + cid + " has failed, and the daemon may still carry it out: try again in 2 minutes", RETRY_AFTER));
        }
        return CancellableSteps.run(steps -> {
            RunningPin call = new RunningPin(cid, add, steps, daemon.pinTimeout());
            running.add(call);
            return steps.step(() -> daemon.pinStored(pin, call::progress))
                    .thenCompose(pinned -> context.store().needsRepair(cid)
                            ? steps.step(() -> verifier.requireWhole(daemon, pin, call::progress))
                            : completedFuture(null))
                    .whenComplete((done, e) -> loop.run(() -> running.remove(call)));
        });
    }

    /** Protects the copy from now on. */
    private void shield(Cid cid, long add) {
        long now = loop.now();
        long until = now + CopyKeeper.PROTECTION.toMillis();
        queue.change(cid, KeptCopy.dueNow(context.store().kept().get(cid), now).withAdd(add, until)
                .because(KeepReason.ADD, "an add is storing it", now).dueAt(until));
    }

    /** As {@link CopyKeeper#settle}. */
    public void settle(Cid cid, long add, long position) {
        KeptCopy kept = context.store().kept().get(cid);
        if (kept != null) {
            queue.change(cid, kept.settled(add, position).dueAt(loop.now()));
        }
    }

    /** Prolongs the protection of running pins, and gives up those without progress. Call this every second. */
    public void tick() {
        if (loop.now() >= nextCheck) {
            nextCheck = loop.now() + CHECK_MILLIS;
            running.removeIf(call -> call.steps.hasEnded());
            List.copyOf(running).forEach(RunningPin::check);
        }
    }
}
