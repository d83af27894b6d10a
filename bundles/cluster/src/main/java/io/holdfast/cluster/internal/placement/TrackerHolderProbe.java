package io.holdfast.cluster.internal.placement;

import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinInfo;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.spi.tracker.PinTracker;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Asks the members' trackers. A tracker asks its daemon, and does not call a damaged copy pinned. */
@NullMarked
public final class TrackerHolderProbe implements HolderProbe {
    /** After this many attempts, another peer gets a chance to hold the pin. */
    private static final int TRIES = 3;
    /** A client may be waiting. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final PeerId self;
    private final Peers peers;
    private final Part<PinTracker> tracker;

    public TrackerHolderProbe(PeerId self, Peers peers, Part<PinTracker> tracker) {
        this.self = self;
        this.peers = peers;
        this.tracker = tracker;
    }

    @Override
    public CompletionStage<Presence> ask(PeerId peer, Cid cid) {
        CompletionStage<PinInfo> status = peer.equals(self)
                ? tracker.call(t -> t.status(cid)).toCompletableFuture().copy().orTimeout(LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                : peers.call(peer, RpcMethods.TRACKER_STATUS, cid, LIMIT);
        return status.handle((info, e) -> e != null ? Presence.UNKNOWN : presence(info));
    }

    /** What a tracker's status says about the copy. */
    public static Presence presence(PinInfo info) {
        if (info.status() == TrackerStatus.PINNED) {
            return Presence.PRESENT;
        }
        if (info.status() == TrackerStatus.CLUSTER_ERROR) {
            return Presence.UNKNOWN;
        }
        return info.status() == TrackerStatus.PIN_ERROR && info.info().attemptCount() >= TRIES ? Presence.FAILED : Presence.FETCHING;
    }
}
