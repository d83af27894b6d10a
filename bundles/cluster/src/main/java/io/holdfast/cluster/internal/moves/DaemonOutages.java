package io.holdfast.cluster.internal.moves;

import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.Members;
import io.holdfast.cluster.internal.placement.PeerView;
import io.holdfast.model.PeerId;
import io.holdfast.spi.placement.PeerStanding.Condition;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Treats a peer as gone when its IPFS daemon has not answered for {@code repin_delay}. For one thread. */
@NullMarked
final class DaemonOutages {
    private final Allocations allocations;
    /** The nano time at which each outage was first seen. */
    private Map<PeerId, Long> since = Map.of();

    DaemonOutages(Allocations allocations) {
        this.allocations = allocations;
    }

    /** These conditions, with {@code GONE} for each peer whose daemon has been away for too long. */
    Map<PeerId, Condition> apply(Map<PeerId, Condition> conditions, Members members, Duration delay) {
        long now = System.nanoTime();
        Map<PeerId, Long> outages = new HashMap<>();
        Map<PeerId, Condition> result = new TreeMap<>(conditions);
        for (PeerView peer : members.all()) {
            // without the disk informer no peer reports its daemon, and an allocator that works then refuses no peer for it
            if (peer.lacksDaemon() && !allocations.judge(members, placer -> placer.refusal(peer)).isEmpty()) {
                long begun = since.getOrDefault(peer.peer(), now);
                outages.put(peer.peer(), begun);
                if (now - begun >= delay.toNanos()) {
                    result.replace(peer.peer(), Condition.UP, Condition.GONE);
                }
            }
        }
        since = outages;
        return result;
    }

    /** Forgets the outages, because this peer no longer watches them. */
    void reset() {
        since = Map.of();
    }
}
