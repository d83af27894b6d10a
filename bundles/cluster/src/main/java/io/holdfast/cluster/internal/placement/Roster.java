package io.holdfast.cluster.internal.placement;

import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.model.Metric;
import io.holdfast.model.PeerId;
import io.holdfast.model.json.Json;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.part.Lease;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Sees the members as they are now: who they are by the consensus, how they are by the monitor. */
@NullMarked
final class Roster {
    /** What was seen is good for so long: metrics are seconds old anyway. */
    private static final long FRESH = TimeUnit.MILLISECONDS.toNanos(250);

    private final PeerId self;
    private final Part<Consensus> consensus;
    private final Part<Monitor> monitor;
    private final Supplier<Trust> trust;
    private final Supplier<Duration> repinDelay;
    /** The ping and the tags of each member when it was last heard. They expire while it reboots, but it keeps its name and region. */
    private final Map<PeerId, Map<String, Metric>> lasting = new ConcurrentHashMap<>();
    private volatile @Nullable Seen last;

    /** @param at by the nano time */
    private record Seen(List<PeerId> peers, Members members, long at) {}

    Roster(PeerId self, Parts parts, Supplier<Trust> trust, Supplier<Duration> repinDelay) {
        this.self = self;
        this.consensus = parts.part(Consensus.class);
        this.monitor = parts.part(Monitor.class);
        this.trust = trust;
        this.repinDelay = repinDelay;
    }

    /** Completes when the members have been heard, as far as they answer. */
    CompletionStage<Void> ready() {
        return consensus.call(c -> CompletableFuture.completedFuture(c.peers()))
                .thenCompose(peers -> peers.size() == 1 ? CompletableFuture.completedFuture(null) : monitor.call(Monitor::ready));
    }

    /** All members. Blocks a bounded time while the consensus or the monitor is being swapped. */
    Members now() {
        List<PeerId> peers = consensus.get(Consensus::peers);
        Seen seen = last;
        if (seen == null || !seen.peers.equals(peers) || System.nanoTime() - seen.at > FRESH) {
            seen = new Seen(peers, new Members(self, trust.get(), repinDelay.get(), look(peers)), System.nanoTime());
            last = seen;
        }
        return seen.members;
    }

    private List<PeerView> look(List<PeerId> peers) {
        if (peers.size() == 1) {
            return List.of(new PeerView(peers.get(0), peers.get(0).toString(), Map.of(), null, true));
        }
        try (Lease<Monitor> lease = monitor.acquire()) {
            Monitor now = lease.service();
            Map<PeerId, Map<String, Metric>> metrics = new HashMap<>();
            for (String name : now.names()) {
                now.latest(name).forEach(m -> metrics.computeIfAbsent(m.peer(), p -> new HashMap<>()).put(name, m));
            }
            lasting.keySet().retainAll(peers);
            return peers.stream().map(peer -> view(peer, metrics.getOrDefault(peer, Map.of()), now.silence(peer).orElse(null))).toList();
        }
    }

    private PeerView view(PeerId peer, Map<String, Metric> said, @Nullable Duration silence) {
        Map<String, Metric> known = new HashMap<>(lasting.getOrDefault(peer, Map.of()));
        known.putAll(said);
        if (silence == null) {
            // a tag may expire a moment before the ping does, so only a new value replaces it
            known.values().removeIf(metric -> !metric.partitionable() && !metric.name().equals(Monitor.PING));
            lasting.put(peer, known);
        }
        Map<String, Metric> metrics = silence == null ? said : known;
        return new PeerView(peer, name(peer, metrics.get(Monitor.PING)), metrics, silence, consensus.get(c -> c.isTrusted(peer)));
    }

    /** What its ping says. */
    private static String name(PeerId peer, @Nullable Metric ping) {
        if (ping == null) {
            return peer.toString();
        }
        try {
            String name = Json.parse(ping.value(), in -> {
                String found = "";
                in.nextToken();
                while (in.nextToken() == JsonToken.FIELD_NAME) {
                    boolean isName = in.currentName().equals("peer_name");
                    in.nextToken();
                    found = isName ? in.getText() : found;
                    in.skipChildren();
                }
                return found;
            });
            return name == null || name.isEmpty() ? peer.toString() : name;
        } catch (IllegalArgumentException e) {
            return peer.toString();
        }
    }
}
