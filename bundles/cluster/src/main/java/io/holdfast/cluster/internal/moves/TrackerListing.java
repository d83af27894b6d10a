package io.holdfast.cluster.internal.moves;

import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinInfo;
import io.holdfast.model.StatusQuery;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.tracker.PinTracker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** Reads the beginning of a listing from a member's tracker. */
@NullMarked
final class TrackerListing implements StuckPins.Listing {
    private final PeerId self;
    private final Peers peers;
    private final Part<PinTracker> tracker;

    TrackerListing(PeerId self, Peers peers, Part<PinTracker> tracker) {
        this.self = self;
        this.peers = peers;
        this.tracker = tracker;
    }

    @Override
    public CompletableFuture<List<PinInfo>> first(PeerId peer, StatusQuery query, int most) {
        CompletionStage<Feed<PinInfo>> all = peer.equals(self) ? tracker.call(t -> CompletableFuture.completedFuture(t.statusAll(query)))
                : CompletableFuture.completedFuture(peers.stream(peer, RpcMethods.TRACKER_STATUS_QUERY, query));
        return all.thenCompose(feed -> read(feed, new ArrayList<>(), most).whenComplete((some, e) -> feed.close()))
                .exceptionally(e -> List.of()).toCompletableFuture();
    }

    /** A batch may be short although more follows. */
    private static CompletionStage<List<PinInfo>> read(Feed<PinInfo> feed, List<PinInfo> found, int most) {
        while (found.size() < most) {
            CompletableFuture<List<PinInfo>> next = feed.next(most - found.size()).toCompletableFuture();
            if (!next.isDone() || next.isCompletedExceptionally()) {
                return next.thenCompose(batch -> found.addAll(batch) ? read(feed, found, most) : CompletableFuture.completedFuture(found));
            }
            if (!found.addAll(next.join())) {
                break;
            }
        }
        return CompletableFuture.completedFuture(found);
    }
}
