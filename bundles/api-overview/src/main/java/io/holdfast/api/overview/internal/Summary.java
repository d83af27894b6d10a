package io.holdfast.api.overview.internal;

import io.holdfast.api.overview.internal.peers.CachedValue;
import io.holdfast.api.overview.internal.peers.Fields;
import io.holdfast.api.overview.internal.peers.PeerReport;
import io.holdfast.api.overview.internal.peers.PeerReports;
import io.holdfast.model.Metric;
import io.holdfast.model.PeerId;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers whether every pin is safe: the members as they are now, and the latest census. Never blocks. */
final class Summary {
    private static final Duration WAIT = Duration.ofMillis(300);
    /** A status list may have broken off during a census, so one that found shortages is repeated even if nothing changes. */
    private static final Duration RECOUNT = Duration.ofSeconds(30);

    private final Parts parts;
    private final PeerReports reports;
    private final History history;
    private final Function<List<PeerReport>, CompletionStage<Fields>> counter;
    private final Clock clock;
    private final CachedValue<Counted> census;
    private volatile Basis latest = new Basis(List.of(), 0, -1);

    /** All that a census depends on. */
    private record Basis(List<PeerReport> members, long pins, long position) {
        List<PeerId> reachable() {
            return members.stream().filter(PeerReport::isReachable).map(PeerReport::peer).toList();
        }

        String fingerprint() {
            return position + " " + members.stream()
                    .map(peer -> List.of(peer.peer(), peer.isAway(), peer.isDaemonDown(), peer.isFull(), peer.statuses())).toList();
        }
    }

    private record Counted(Basis basis, Instant at, Fields result) {}

    Summary(Parts parts, PeerReports reports, History history, Function<List<PeerReport>, CompletionStage<Fields>> counter, Clock clock) {
        this.parts = parts;
        this.reports = reports;
        this.history = history;
        this.counter = counter;
        this.clock = clock;
        this.census = new CachedValue<>(new Counted(latest, Instant.EPOCH, new Fields()), WAIT, Duration.ofHours(1), this::count);
    }

    CompletionStage<Fields> read() {
        return reports.all().thenCompose(members -> ask(State.class, state -> new Basis(members, state.count(), state.position())))
                .thenCompose(basis -> {
                    latest = basis;
                    if (!basis.reachable().equals(census.last().basis.reachable())) {
                        census.expire();
                    }
                    return census.get().thenApply(counted -> new Fields().put("pins", basis.pins).put("copies", copies(counted, basis)))
                            .thenCombine(ask(Monitor.class, monitor -> peers(basis.members, monitor)), (to, all) -> to.put("peers", all))
                            .thenCombine(ask(Consensus.class, Consensus::leader), (to, leader) -> to.put("leader", leader.orElse(null)));
                });
    }

    private <T, R> CompletionStage<R> ask(Class<T> part, Function<T, R> question) {
        return parts.part(part).call(serving -> CompletableFuture.completedFuture(question.apply(serving)));
    }

    private CompletionStage<Counted> count() {
        Basis basis = latest;
        Counted last = census.last();
        Instant now = clock.instant();
        if (last.basis.fingerprint().equals(basis.fingerprint())
                && (last.result.number("short") == 0 || now.isBefore(last.at.plus(RECOUNT)))) {
            return CompletableFuture.completedFuture(last);
        }
        return counter.apply(basis.members).thenApply(result -> new Counted(basis, now, result));
    }

    private static @Nullable Fields copies(Counted counted, Basis now) {
        return counted.at.equals(Instant.EPOCH) ? null
                : new Fields().put("at", counted.at).put("current", counted.basis.fingerprint().equals(now.fingerprint()))
                        .putAll(counted.result);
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
