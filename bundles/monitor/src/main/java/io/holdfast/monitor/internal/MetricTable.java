package io.holdfast.monitor.internal;

import io.holdfast.model.Metric;
import io.holdfast.model.PeerId;
import io.holdfast.spi.monitor.Monitor;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The latest metrics of each peer. A metric counts for as long as its sender says, measured by this peer's own time: Holdfast's peers say
 * when they sent it, so that their clocks need not agree with this one.
 */
final class MetricTable {
    /** What a peer could make this one keep. */
    private static final int MOST_NAMES = 100;
    private static final int MOST_PEERS = 1_000;
    private static final long LONGEST = Duration.ofDays(1).toNanos();
    private static final long NANOS = 1_000_000_000;

    private final Map<PeerId, Map<String, Entry>> peers = new ConcurrentHashMap<>();
    private final Set<String> names = ConcurrentHashMap.newKeySet();
    /** When each member was first seen to be one, by {@code nanoTime}. */
    private final Map<PeerId, Long> members = new ConcurrentHashMap<>();
    /** Members once: what they say counts when they have joined again. */
    private final Set<PeerId> former = ConcurrentHashMap.newKeySet();
    private final PeerId self;
    private final Clock clock;
    private final LongSupplier nanoTime;
    private final long begun;

    /** @param until by {@code nanoTime} */
    record Entry(Metric metric, long until) {}

    MetricTable(PeerId self, Clock clock, LongSupplier nanoTime) {
        this.self = self;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.begun = nanoTime.getAsLong();
    }

    /** Takes in what its sender has just said or withdrawn; leaves out what does not count any more, or is too much. */
    void heard(Metric said) {
        long now = wallNanos();
        long lifetime = Math.min(LONGEST, said.expire() - (said.receivedAt() > 0 ? said.receivedAt() : now));
        if (!said.valid()) {
            Map<String, Entry> known = peers.get(said.peer());
            if (known != null) {
                known.remove(said.name());
            }
            return;
        }
        // a non-member may be about to join, so its metrics are kept; they stay hidden and never displace a member's
        boolean isMember = said.peer().equals(self) || members.containsKey(said.peer());
        boolean hasRoom = isMember || peers.size() < MOST_PEERS || peers.containsKey(said.peer());
        if (lifetime <= 0 || former.contains(said.peer()) || !hasRoom) {
            return;
        }
        Map<String, Entry> known = peers.computeIfAbsent(said.peer(), p -> new ConcurrentHashMap<>());
        if (known.size() < MOST_NAMES || known.containsKey(said.name())) {
            Metric kept =
                    new Metric(said.name(), said.peer(), said.value(), now + lifetime, true, said.weight(), said.partitionable(), now);
            known.put(said.name(), new Entry(kept, nanoTime.getAsLong() + lifetime));
            if (isMember) {
                names.add(said.name());
            }
        }
    }

    private long wallNanos() {
        Instant now = clock.instant();
        return now.getEpochSecond() * NANOS + now.getNano();
    }

    /** What counts now, by the peers' IDs. */
    List<Metric> latest(String name, Collection<PeerId> of) {
        return of.stream().sorted().map(p -> valid(p, name)).flatMap(Optional::stream).toList();
    }

    Optional<Metric> valid(PeerId peer, String name) {
        Entry entry = last(peer, name);
        return entry == null || isOver(entry) ? Optional.empty() : Optional.of(entry.metric);
    }

    private @Nullable Entry last(PeerId peer, String name) {
        return peers.getOrDefault(peer, Map.of()).get(name);
    }

    private boolean isOver(Entry entry) {
        return nanoTime.getAsLong() - entry.until > 0;
    }

    /** Whether a ping of this peer has ever arrived. */
    boolean knows(PeerId peer) {
        return last(peer, Monitor.PING) != null;
    }

    /** All that a peer has said last and that does not count any more. */
    List<Metric> expired(PeerId peer) {
        return peers.getOrDefault(peer, Map.of()).values().stream().filter(this::isOver).map(Entry::metric).toList();
    }

    /** For how long this metric of a peer has been missing; empty = it counts. */
    Optional<Duration> missing(PeerId peer, String name) {
        Entry entry = last(peer, name);
        long since = entry == null ? members.getOrDefault(peer, begun) : entry.until;
        long nanos = nanoTime.getAsLong() - since;
        return entry != null && nanos <= 0 ? Optional.empty() : Optional.of(Duration.ofNanos(Math.max(0, nanos)));
    }

    /** For how long there has been this table. */
    Duration age() {
        return Duration.ofNanos(nanoTime.getAsLong() - begun);
    }

    List<String> names() {
        return List.copyOf(new TreeSet<>(names));
    }

    /** Forgets who is no member any more, or is none and says nothing. */
    void follow(Collection<PeerId> now) {
        now.forEach(peer -> members.putIfAbsent(peer, nanoTime.getAsLong()));
        now.forEach(peer -> names.addAll(peers.getOrDefault(peer, Map.of()).keySet()));
        // while this peer joins, its log names only the older members
        members.keySet().stream().filter(peer -> !now.contains(peer) && !peer.equals(self)).forEach(peer -> {
            former.add(peer);
            peers.remove(peer);
        });
        members.keySet().retainAll(now);
        former.removeAll(now);
        peers.entrySet().removeIf(e -> !now.contains(e.getKey()) && e.getValue().values().stream().allMatch(this::isOver));
    }
}
