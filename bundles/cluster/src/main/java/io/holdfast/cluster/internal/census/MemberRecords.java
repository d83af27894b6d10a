package io.holdfast.cluster.internal.census;

import io.holdfast.cluster.internal.listing.MemberListing;
import io.holdfast.cluster.internal.listing.StatusListing;
import io.holdfast.cluster.internal.members.MemberCounts;
import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.model.Cid;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.StatusQuery;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.part.Lease;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.tracker.PinTracker;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Asks a member's tracker and keeper about its copies. The member may be this peer, an older version or IPFS Cluster. Never blocks. */
@NullMarked
final class MemberRecords {
    private final PeerId self;
    private final Peers peers;
    private final Part<PinTracker> tracker;
    private final Part<CopyKeeper> keeper;
    private final MemberListing listing;
    private final MemberCounts counts;

    /** One of the keeper's paged lists. */
    @FunctionalInterface
    interface KeeperList {
        CompletionStage<List<CopyRecord>> read(CopyKeeper keeper, PeerId peer, @Nullable Cid after, int max);
    }

    MemberRecords(PeerId self, Peers peers, Parts parts, Clock clock) {
        this.self = self;
        this.peers = peers;
        tracker = parts.part(PinTracker.class);
        keeper = parts.part(CopyKeeper.class);
        listing = new MemberListing(self, peers, clock);
        counts = new MemberCounts(self, peers, parts.part(State.class), tracker);
    }

    /** The member's statuses, ordered by CID. */
    Feed<GlobalPinInfo> statuses(PeerId peer, StatusQuery query) {
        return peer.equals(self) ? Feeds.map(StatusListing.of(tracker, query), GlobalPinInfo::of) : listing.statusOf(peer, query);
    }

    /** The status of one pin. A tracker asks its daemon for that, but lists a vanished pin only after a sync. */
    CompletableFuture<PinInfoShort> status(PeerId peer, Cid cid) {
        boolean isSelf = peer.equals(self);
        return (isSelf ? tracker.call(serving -> serving.status(cid)) : peers.call(peer, RpcMethods.TRACKER_STATUS, cid))
                .thenCompose(found -> found.status() != TrackerStatus.UNEXPECTEDLY_UNPINNED ? CompletableFuture.completedFuture(found)
                        : (isSelf ? tracker.call(serving -> serving.sync(cid)) : peers.call(peer, RpcMethods.TRACKER_SYNC, cid))
                                .handle((synced, e) -> e == null && synced.status() == TrackerStatus.PINNED ? synced : found))
                .thenApply(PinInfo::info).toCompletableFuture();
    }

    /** The number of the member's pins by status; empty if it does not say. Does not fail. */
    CompletableFuture<Map<TrackerStatus, Long>> counts(PeerId peer) {
        return counts.ask(peer).thenApply(said -> said == null ? Map.<TrackerStatus, Long>of() : said.statuses()).toCompletableFuture();
    }

    /** The numbers of the member's damaged and kept copies; empty if it does not say. Does not fail. */
    CompletableFuture<List<Long>> keeperCounts(PeerId peer) {
        return ask(serving -> serving.status(peer).thenApply(status -> List.of(status.damaged(), status.kept())))
                .exceptionally(e -> List.of());
    }

    /** The keeper's records of these CIDs. A CID without a record may be left out. */
    CompletableFuture<List<CopyRecord>> get(PeerId peer, List<Cid> cids) {
        return ask(serving -> serving.records(peer, cids));
    }

    /** The records in one of the keeper's lists, ordered by CID. */
    Feed<CopyRecord> list(PeerId peer, KeeperList list, @Nullable Cid start) {
        return new Feed<>() {
            private volatile @Nullable Cid after = start;

            @Override
            public CompletionStage<List<CopyRecord>> next(int max) {
                return ask(serving -> list.read(serving, peer, after, max)).thenApply(page -> {
                    after = page.isEmpty() ? after : page.get(page.size() - 1).cid();
                    return page;
                });
            }

            @Override
            public void close() {
                // The keeper holds nothing between two pages.
            }
        };
    }

    /** A node without the keeper's bundle has no records, and must not wait for one. */
    private <T> CompletableFuture<List<T>> ask(Function<CopyKeeper, CompletionStage<List<T>>> question) {
        CompletableFuture<Lease<CopyKeeper>> lease = keeper.lease().toCompletableFuture();
        boolean isServing = lease.isDone() && !lease.isCompletedExceptionally();
        lease.thenAccept(Lease::close);
        return isServing ? keeper.call(question).toCompletableFuture() : CompletableFuture.completedFuture(List.of());
    }
}
