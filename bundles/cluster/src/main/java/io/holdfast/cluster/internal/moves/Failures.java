package io.holdfast.cluster.internal.moves;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Remembers which peers have failed to get which pins, for the latest {@value #MOST} pins. Thread-safe. */
@NullMarked
final class Failures {
    private static final int MOST = 10_000;

    private final Map<Cid, Failed> all = new LinkedHashMap<>();

    /** @param at the nano time of the last failure */
    private record Failed(Set<PeerId> peers, long at) {}

    synchronized void add(Cid cid, PeerId peer) {
        Failed before = all.get(cid);
        Set<PeerId> peers = before == null ? new HashSet<>() : before.peers;
        peers.add(peer);
        all.put(cid, new Failed(peers, System.nanoTime()));
        if (all.size() > MOST) {
            all.remove(all.keySet().iterator().next());
        }
    }

    /** The peers that hold this pin, and those that have failed to get it. */
    synchronized Set<PeerId> andHolders(Pin pin) {
        Set<PeerId> peers = new HashSet<>(pin.allocations());
        Failed failed = all.get(pin.cid());
        if (failed != null) {
            peers.addAll(failed.peers);
        }
        return peers;
    }

    /** As {@link #andHolders(Pin)}, but all peers get another chance if the last failure is older than this. */
    synchronized Set<PeerId> andHolders(Pin pin, Duration memory) {
        all.computeIfPresent(pin.cid(), (cid, failed) -> System.nanoTime() - failed.at > memory.toNanos() ? null : failed);
        return andHolders(pin);
    }
}
