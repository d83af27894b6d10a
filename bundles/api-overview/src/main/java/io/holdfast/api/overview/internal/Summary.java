package io.holdfast.api.overview.internal;

import io.holdfast.api.overview.internal.peers.Fields;
import io.holdfast.api.overview.internal.peers.PeerReport;
import io.holdfast.api.overview.internal.peers.PeerReports;
import io.holdfast.model.Metric;
import io.holdfast.model.PeerId;
import io.holdfast.spi.census.CopyCount;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.monitor.Alert;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.State;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers whether every pin is safe: the members as they are now, and the latest count of copies. Never blocks. */
final class Summary {
    private final Parts parts;
    private final PeerReports reports;
    private final History history;
    private final Supplier<CompletionStage<Optional<CopyCount>>> count;
    private final Clock clock;

    Summary(Parts parts, PeerReports reports, History history, Supplier<CompletionStage<Optional<CopyCount>>> count, Clock clock) {
        this.parts = parts;
        this.reports = reports;
        this.history = history;
        this.count = count;
        this.clock = clock;
    }

    CompletionStage<Fields> read() {
        CompletionStage<List<Fields>> peers = reports.all().thenCompose(members -> ask(Monitor.class, monitor -> peers(members, monitor)));
        return ask(State.class, State::count)
                .thenCombine(count.get(),
                        (pins, copies) -> new Fields().put("pins", pins).put("copies", copies.map(CopyFields::of).orElse(null)))
                .thenCombine(peers, (to, all) -> to.put("peers", all))
                .thenCombine(ask(Consensus.class, Consensus::leader), (to, leader) -> to.put("leader", leader.orElse(null)));
    }

    private <T, R> CompletionStage<R> ask(Class<T> part, Function<T, R> question) {
        return parts.part(part).call(serving -> CompletableFuture.completedFuture(question.apply(serving)));
    }

    private List<Fields> peers(List<PeerReport> members, Monitor monitor) {
        // The alerts hold the last ping of a peer that is away, and so its name.
        Map<PeerId, String> pings = values(Stream.concat(monitor.latest(Monitor.PING).stream(),
                monitor.alerts().stream().map(Alert::metric).filter(metric -> metric.name().equals(Monitor.PING))));
        Map<PeerId, String> draining = values(monitor.latest("draining").stream());
        return members.stream().map(member -> {
            PeerId peer = member.peer();
            Fields fields = new Fields().put("peer", peer).put("peername", name(pings.getOrDefault(peer, "{}"))).putAll(member.said())
                    .put("clock_offset_ms", member.clockOffset()).put("bytes_per_minute", history.bytesPerMinute(peer));
            Instant since = member.awaySince();
            if (since == null) {
                return fields.put("state",
                        !draining.containsKey(peer) ? "up" : "leaving".equals(draining.get(peer)) ? "leaving" : "draining");
            }
            long silence = monitor.silence(peer).orElse(Duration.ZERO).toSeconds();
            return fields.put("state", "away").put("error", member.error())
                    .put("away_seconds", Math.max(silence, Duration.between(since, clock.instant()).toSeconds()));
        }).toList();
    }

    private static Map<PeerId, String> values(Stream<Metric> newestFirst) {
        return newestFirst.collect(Collectors.toMap(Metric::peer, Metric::value, (newer, older) -> newer));
    }

    private static String name(String ping) {
        try {
            return Fields.parse(ping).text("peer_name");
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** Adds a sample to the history from what the members publish anyway. */
    CompletionStage<Void> sample() {
        return ask(State.class, State::count).thenAcceptBoth(ask(Monitor.class, monitor -> monitor.latest("reposize")),
                (pins, sizes) -> history.add(clock.instant(), pins,
                        sizes.stream().collect(Collectors.toMap(Metric::peer, size -> Long.parseLong(size.value())))));
    }
}
