package io.holdfast.tracker.engine;

import io.holdfast.model.Cid;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.TrackerStatus;
import io.holdfast.tracker.engine.listing.PagedFeed;
import io.holdfast.tracker.engine.operation.SubmissionWatch;
import io.holdfast.tracker.engine.operation.TrackedPin;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Tells the status of one CID, from what the tracker knows, the pinset and, if those do not suffice, the daemon. */
final class PinStatusReader {
    private final QueueTracker tracker;

    PinStatusReader(QueueTracker tracker) {
        this.tracker = tracker;
    }

    public CompletionStage<PinInfo> status(Cid cid) {
        // the daemon may have been asked before the pin was taken into care, and answered after: a second look is sure
        return statusNow(cid).thenCompose(info -> info.status() == TrackerStatus.UNEXPECTEDLY_UNPINNED ? statusNow(cid)
                : CompletableFuture.completedFuture(info));
    }

    private CompletionStage<PinInfo> statusNow(Cid cid) {
        return look(cid, (pin, known, daemon) -> {
            TrackerStatus was = known == null ? TrackerStatus.UNDEFINED : known.status();
            if (known != null && (known.isTroubled() || was == TrackerStatus.PIN_QUEUED) && was != TrackerStatus.UNEXPECTEDLY_UNPINNED) {
                return CompletableFuture.completedFuture(known.info(pin, tracker.self));
            }
            return daemon.get().thenApply(found -> {
                if (found.isPinned(pin.maxDepth())) {
                    return tracker.info(pin, TrackerStatus.PINNED, known == null ? pin.timestamp() : known.since(), "");
                }
                if (known == null && tracker.remembersPinned()) {
                    return tracker.info(pin, TrackerStatus.PIN_QUEUED, pin.timestamp(), "");
                }
                return tracker.info(pin, TrackerStatus.UNEXPECTEDLY_UNPINNED, known == null ? pin.timestamp() : known.since(),
                        TrackedPin.LOST);
            });
        });
    }

    public CompletionStage<PinInfo> sync(Cid cid) {
        SubmissionWatch watch = tracker.operations.watch(cid);
        TrackedPin before = tracker.known(cid);
        CompletionStage<PinInfo> found = before != null && before.isUnpin() && !before.active() ? syncUnpinned(watch, before)
                : look(cid, (pin, known, daemon) -> daemon.get().thenApply(answer -> synced(watch, pin, known, answer)));
        return found.whenComplete((v, e) -> watch.close());
    }

    private PinInfo synced(SubmissionWatch watch, Pin pin, TrackedPin known, IpfsPinStatus answer) {
        boolean in = answer.isPinned(pin.maxDepth());
        boolean was = known != null && known.status() == TrackerStatus.PINNED;
        TrackerStatus status = in ? TrackerStatus.PINNED : TrackerStatus.UNEXPECTEDLY_UNPINNED;
        if (in != was) {
            tracker.operations.ifIdle(watch, pin.cid(), () -> tracker.found(pin, status, in ? "" : TrackedPin.LOST, false));
        }
        TrackedPin now = tracker.known(pin.cid());
        return now != null ? now.info(pin, tracker.self) : tracker.info(pin, status, pin.timestamp(), in ? "" : TrackedPin.LOST);
    }

    private CompletionStage<PinInfo> syncUnpinned(SubmissionWatch watch, TrackedPin known) {
        return tracker.ipfs.call(c -> c.pinStatus(known.cid(), PinMode.ofDepth(known.depth()))).thenApply(answer -> {
            Pin nothing = Pin.of(known.cid(), PinOptions.DEFAULT);
            boolean in = answer == IpfsPinStatus.RECURSIVE || answer == IpfsPinStatus.DIRECT;
            if (!in) {
                tracker.operations.ifIdle(watch, known.cid(), () -> tracker.found(nothing, TrackerStatus.UNPINNED, "", false));
            }
            return in ? known.info(null, tracker.self) : tracker.info(nothing, TrackerStatus.UNPINNED, tracker.clock.instant(), "");
        });
    }

    /** What to make of a pin of this peer that is in the pinset and on which nothing is under way. */
    private interface Judge {
        CompletionStage<PinInfo> judge(Pin pin, TrackedPin known, Supplier<CompletionStage<IpfsPinStatus>> daemon);
    }

    // the part of a status that needs no daemon, and the rest by the judge; a daemon or State that fails is a status too
    private CompletionStage<PinInfo> look(Cid cid, Judge judge) {
        TrackedPin known = tracker.known(cid);
        if (!tracker.isOpen()) {
            return CompletableFuture.failedFuture(PagedFeed.stopped());
        }
        if (known != null && known.active() && !known.lacksPin()) {
            return CompletableFuture.completedFuture(known.info(null, tracker.self));
        }
        Pin nothing = Pin.of(cid, PinOptions.DEFAULT);
        return tracker.state.call(s -> CompletableFuture.completedFuture(s.get(cid))).handle((pin, e) -> {
            if (known != null && known.active()) {
                return CompletableFuture.completedStage(known.info(e == null ? pin.orElse(null) : null, tracker.self));
            }
            if (e != null) {
                return CompletableFuture.<PinInfo>completedStage(
                        tracker.info(nothing, TrackerStatus.CLUSTER_ERROR, tracker.clock.instant(), QueueTracker.text(e)));
            }
            return judge(pin, known, nothing, judge);
        }).thenCompose(s -> s);
    }

    private CompletionStage<PinInfo> judge(Optional<Pin> stored, TrackedPin known, Pin nothing, Judge judge) {
        if (stored.isEmpty()) {
            boolean unpin = known != null && known.isUnpin();
            return CompletableFuture.completedFuture(
                    unpin ? known.info(null, tracker.self) : tracker.info(nothing, TrackerStatus.UNPINNED, tracker.clock.instant(), ""));
        }
        Pin pin = stored.get();
        if (pin.type() == PinType.META) {
            return CompletableFuture.completedFuture(tracker.info(pin, TrackerStatus.SHARDED, pin.timestamp(), ""));
        }
        if (pin.remoteFor(tracker.self)) {
            boolean remote = known != null && known.status() == TrackerStatus.REMOTE;
            return CompletableFuture
                    .completedFuture(remote ? known.info(pin, tracker.self) : tracker.info(pin, TrackerStatus.REMOTE, pin.timestamp(), ""));
        }
        return judge.judge(pin, known, () -> tracker.ipfs.call(c -> c.pinStatus(pin.cid(), PinMode.ofDepth(pin.maxDepth()))))
                .handle((info, e) -> e == null ? info
                        : tracker.info(pin, TrackerStatus.CLUSTER_ERROR, pin.timestamp(), QueueTracker.text(e)));
    }
}
