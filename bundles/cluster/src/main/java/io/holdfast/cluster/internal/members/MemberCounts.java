package io.holdfast.cluster.internal.members;

import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.StatusCounts;
import io.holdfast.model.StatusCounts.OnPeer;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.rpc.RpcException.Reason;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.spi.state.State;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.spi.tracker.StatusTally;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** How many pins have each status on the members. Each says what it counts; the list of one that does not count is counted here. */
public final class MemberCounts {
    private final PeerId self;
    private final Peers peers;
    private final Part<State> state;
    private final Part<PinTracker> tracker;

    public MemberCounts(PeerId self, Peers peers, Part<State> state, Part<PinTracker> tracker) {
        this.self = self;
        this.peers = peers;
        this.state = state;
        this.tracker = tracker;
    }

    /** Of this peer only; fails when that does. */
    public CompletionStage<StatusCounts> own() {
        return tracker.call(PinTracker::counts).thenCompose(counts -> with(Map.of(self, new OnPeer(counts, ""))));
    }

    /** Of all members; one that may not be asked is left out. */
    public CompletionStage<StatusCounts> all() {
        return peers.members().thenCompose(members -> {
            Map<PeerId, CompletableFuture<OnPeer>> asked = new HashMap<>();
            members.forEach(peer -> asked.put(peer, ask(peer).toCompletableFuture()));
            return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new)).thenCompose(v -> {
                Map<PeerId, OnPeer> counts = new HashMap<>();
                asked.forEach((peer, answer) -> {
                    if (answer.join() != null) {
                        counts.put(peer, answer.join());
                    }
                });
                return with(counts);
            });
        });
    }

    private CompletionStage<StatusCounts> with(Map<PeerId, OnPeer> counts) {
        return state.call(s -> CompletableFuture.completedFuture(s.count())).thenApply(pins -> new StatusCounts(pins, counts));
    }

    /** What one member says; null if this peer may not ask it. Does not fail. */
    public CompletionStage<OnPeer> ask(PeerId peer) {
        if (peer.equals(self)) {
            return tracker.call(PinTracker::counts).handle((counts, e) -> e == null ? new OnPeer(counts, "")
                    : new OnPeer(Map.of(), ClusterException.of(e).getMessage()));
        }
        return peers.call(peer, RpcMethods.TRACKER_STATUS_COUNTS, null).thenApply(MemberCounts::byStatus)
                .exceptionallyCompose(e -> Peers.failure(e).reason() == Reason.NOT_SUPPORTED
                        ? StatusTally.of(peers.stream(peer, RpcMethods.TRACKER_STATUS_ALL, StatusFilter.ALL))
                        : CompletableFuture.failedFuture(e))
                .handle((counts, e) -> e == null ? new OnPeer(counts, "")
                        : Peers.failure(e).reason() == Reason.NOT_AUTHORIZED ? null : new OnPeer(Map.of(), Peers.failure(e).getMessage()));
    }

    private static Map<TrackerStatus, Long> byStatus(Map<String, Long> named) {
        Map<TrackerStatus, Long> counts = new EnumMap<>(TrackerStatus.class);
        named.forEach((name, n) -> counts.merge(TrackerStatus.ofText(name), n, Long::sum));
        return counts;
    }

    /** What another peer is told. */
    public static Map<String, Long> byName(Map<TrackerStatus, Long> counts) {
        Map<String, Long> named = new HashMap<>();
        counts.forEach((status, n) -> named.put(status.text(), n));
        return named;
    }
}
