package io.holdfast.cluster.internal.listing;

import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinInfo;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.StatusQuery;
import io.holdfast.spi.rpc.RpcMethod.Streaming;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What all members list, in the order of the CIDs. A peer that promises the order is read as it goes; the list of another is
 * sorted first. Source: IPFS Cluster 1.1.6, cluster.go, {@code globalPinInfoStream}.
 */
public final class MemberListing {
    /** A peer may look at all its pins before it has something to tell; a connection that broke shows sooner. */
    private static final Duration LOOK = Duration.ofHours(1);

    private final PeerId self;
    private final Peers peers;
    private final Clock clock;
    private final AtomicLong sortMemory = new AtomicLong(Runtime.getRuntime().maxMemory() / 16);

    public MemberListing(PeerId self, Peers peers, Clock clock) {
        this.self = self;
        this.peers = peers;
        this.clock = clock;
    }

    /** @param own what this peer lists, in order */
    public Feed<GlobalPinInfo> status(StatusQuery query, Supplier<Feed<PinInfo>> own) {
        return all(own, false, peer -> ways(peer, query));
    }

    /** What one other peer lists, in order. Fails if that peer does. */
    public Feed<GlobalPinInfo> statusOf(PeerId peer, StatusQuery query) {
        return new MergedListing(List.of(new MergeSource(peer, ways(peer, query))), clock, false);
    }

    /** A peer that cannot filter, or does not keep the order, lists all pins. This peer then filters and sorts them. */
    private List<Supplier<Feed<PinInfo>>> ways(PeerId peer, StatusQuery query) {
        Supplier<Feed<PinInfo>> ordered = () -> wanted(query, peers.stream(peer, RpcMethods.TRACKER_STATUS_ALL_ORDERED, query.statuses()));
        Supplier<Feed<PinInfo>> any = () -> sorted(wanted(query, peers.stream(peer, RpcMethods.TRACKER_STATUS_ALL, query.statuses())));
        return query.isOfAllPins() ? List.of(ordered, any)
                : List.of(() -> peers.stream(peer, RpcMethods.TRACKER_STATUS_QUERY, query), ordered, any);
    }

    private static Feed<PinInfo> wanted(StatusQuery query, Feed<PinInfo> all) {
        // what has no CID is told of as it is
        return query.isOfAllPins() ? all : Feeds.map(all, i -> i.cid() == null || query.matches(i) ? i : null);
    }

    /** What was queued again. */
    public Feed<GlobalPinInfo> recover(Supplier<Feed<PinInfo>> own) {
        return all(own, true, peer -> List.of(() -> sorted(look(peer, RpcMethods.CLUSTER_RECOVER_ALL_LOCAL))));
    }

    /** What was changed by the comparison, and what is in an error; only the latter of a peer that knows no comparison. */
    public Feed<GlobalPinInfo> sync(Supplier<Feed<PinInfo>> own) {
        return all(own, true, peer -> List.of(
                () -> sorted(look(peer, RpcMethods.TRACKER_SYNC_ALL)),
                () -> sorted(peers.stream(peer, RpcMethods.TRACKER_STATUS_ALL, StatusFilter.ERROR))));
    }

    private Feed<PinInfo> look(PeerId peer, Streaming<Void, PinInfo> method) {
        return peers.stream(peer, method, Feeds.of(List.<Void>of()), LOOK);
    }

    /** @param isComplaint whether nothing listed means that nothing is wrong */
    private Feed<GlobalPinInfo> all(Supplier<Feed<PinInfo>> own, boolean isComplaint,
            Function<PeerId, List<Supplier<Feed<PinInfo>>>> ways) {
        return Feeds.later(peers.members().thenApply(members -> {
            if (members.equals(List.of(self))) {
                return Feeds.map(own.get(), GlobalPinInfo::of);
            }
            List<MergeSource> sources = new ArrayList<>();
            members.forEach(p -> sources.add(new MergeSource(p, p.equals(self) ? List.of(own) : ways.apply(p))));
            return new MergedListing(sources, clock, isComplaint);
        }));
    }

    private Feed<PinInfo> sorted(Feed<PinInfo> feed) {
        return new SortedStatuses(feed, sortMemory);
    }
}
