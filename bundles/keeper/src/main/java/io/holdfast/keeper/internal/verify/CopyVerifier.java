package io.holdfast.keeper.internal.verify;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.holdfast.keeper.internal.loop.CancellableSteps;
import io.holdfast.keeper.internal.loop.CidActivity;
import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.loop.KeeperLoop;
import io.holdfast.keeper.internal.loop.KeeperPeer;
import io.holdfast.keeper.internal.loop.Throttle;
import io.holdfast.keeper.internal.store.CopyStore;
import io.holdfast.keeper.internal.store.DamageRecord;
import io.holdfast.keeper.internal.store.LastVerification;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.metric.MetricSink;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/** Has the daemon verify and repair copies, and records what it finds. Damage revokes the status {@code pinned}. */
@NullMarked
public final class CopyVerifier {

    private static final int MAX_RUNNING = 4;
    private static final int MAX_WAITING = 4096;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final KeeperPeer peer;
    private final KeeperLoop loop;
    private final CopyStore store;
    private final CidActivity activity;
    private final DamageLog damages;
    private final Throttle throttle;
    private final LongAdder bytesRead = new LongAdder();

    public CopyVerifier(KeeperContext context, DamageLog damages) {
        this.peer = context.peer();
        this.loop = context.loop();
        this.store = context.store();
        this.activity = context.activity();
        this.damages = damages;
        this.throttle = new Throttle(loop, MAX_RUNNING);
    }

    /** Verifies at full speed, a few copies at a time. For the loop only. */
    public CompletableFuture<Verification> verify(Pin pin) {
        if (throttle.waiting() >= MAX_WAITING) {
            return failedFuture(new ClusterException.NotReady(MAX_WAITING + " verifications are waiting: try again", RETRY_AFTER));
        }
        return throttle.submit(() -> verify(pin, ReadPace.UNLIMITED));
    }

    /** Verifies now, at this pace. Any thread. */
    CompletionStage<Verification> verify(Pin pin, ReadPace pace) {
        return peer.longCall(daemon -> check(daemon, pin, pace))
                .thenCompose(result -> result.result() == Verification.Result.NOT_PINNED ? checkLoss(pin) : completedFuture(result))
                .thenCompose(result -> result.isWhole() || store.damaged().get(pin.cid()) == null ? completedFuture(result)
                        : damages.tellTracker(pin.cid()).thenApply(told -> result));
    }

    /** Repairs a damaged copy, and checks the result. Any thread; cancelling aborts it. */
    public CompletableFuture<Void> repair(IpfsConnector daemon, Pin pin, LongConsumer progress) {
        AtomicLong blocks = new AtomicLong();
        LongConsumer growing = any -> progress.accept(blocks.incrementAndGet());
        return CancellableSteps.run(steps -> steps.step(() -> daemon.repair(pin, growing)).exceptionally(e -> {
            throw explained(pin.cid(), ClusterException.of(e));
        }).thenCompose(done -> steps.step(() -> requireWhole(daemon, pin, growing))));
    }

    /** The tracker tells a daemon that is away or full by the kind of the failure. */
    private ClusterException explained(Cid cid, ClusterException failure) {
        DamageRecord damage = store.damaged().get(cid);
        return damage == null || failure instanceof ClusterException.NotReady || failure instanceof ClusterException.NoSpace ? failure
                : new ClusterException.Refused("the copy is damaged (" + damage.problem() + "), and its repair failed: "
                        + failure.getMessage());
    }

    /** Verifies now, and fails unless the copy is whole. Any thread; cancelling aborts it. */
    public CompletableFuture<Void> requireWhole(IpfsConnector daemon, Pin pin, LongConsumer progress) {
        return CancellableSteps.run(steps -> steps.step(() -> check(daemon, pin, bytes -> {
            progress.accept(1);
            return completedFuture(null);
        })).thenAccept(result -> {
            if (!result.isWhole()) {
                throw new ClusterException.Refused("the copy of " + pin.cid() + " is still damaged: "
                        + (result.problem().isEmpty() ? "the daemon does not pin it" : result.problem()));
            }
        }));
    }

    /** A result counts only if no unpin, no other daemon and no other finding has come in between. */
    private CompletableFuture<Verification> check(IpfsConnector daemon, Pin pin, ReadPace pace) {
        CidActivity.Watch watch = activity.watch(pin.cid(), CidActivity.Purpose.CHECK);
        long begun = loop.now();
        CompletableFuture<Verification> checked =
                CancellableSteps.run(steps -> steps.step(() -> daemon.verify(pin, pace)).thenApplyAsync(result -> {
                    bytesRead.add(result.bytes());
                    if (!watch.isValid() && (result.isWhole() || store.damaged().get(pin.cid()) == null)) {
                        throw new ClusterException.NotReady("the copy of " + pin.cid() + " changed during its verification", RETRY_AFTER);
                    }
                    record(pin.cid(), result, begun);
                    return result;
                }, loop));
        var unused = checked.whenComplete((result, e) -> watch.close());
        return checked;
    }

    private void record(Cid cid, Verification result, long begun) {
        if (result.result() == Verification.Result.DAMAGED) {
            damages.damaged(cid, result.problem());
        } else if (result.isWhole()) {
            damages.whole(cid);
            if (result.result() == Verification.Result.INTACT) {
                // a full disk must not keep a peer from confirming its copies
                loop.attempt(() -> store.verified().set(cid, new LastVerification(begun, result.bytes())));
            }
        } else {
            loop.attempt(() -> store.verified().set(cid, null));
        }
    }

    /** A pin that the daemon lacks is damage only if the tracker had pinned it. */
    private CompletionStage<Verification> checkLoss(Pin pin) {
        return peer.tracker().call(tracker -> tracker.status(pin.cid())).thenApplyAsync(info -> {
            boolean isDamage = info.status() == TrackerStatus.UNEXPECTEDLY_UNPINNED && damages.vanished(pin.cid());
            return isDamage ? Verification.damaged(0, DamageLog.VANISHED) : Verification.NOT_PINNED;
        }, loop);
    }

    public void collect(MetricSink sink) {
        sink.counter("holdfast_verified_bytes_total", "Bytes that verifications and the scrub have read.", (double) bytesRead.sum());
    }
}
