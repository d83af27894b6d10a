package io.holdfast.api.overview.internal.peers;

import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.Part;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Collects the reports of all members on demand. A member that hangs delays an answer by one second at most. Thread-safe. */
public final class PeerReports {
    private static final Duration WAIT = Duration.ofSeconds(1);

    private final Part<Consensus> consensus;
    private final PeerCalls calls;
    private final Clock clock;
    private final Map<PeerId, CachedValue<PeerReport>> reports = new ConcurrentHashMap<>();

    public PeerReports(Part<Consensus> consensus, PeerCalls calls, Clock clock) {
        this.consensus = consensus;
        this.calls = calls;
        this.clock = clock;
    }

    public CompletionStage<List<PeerReport>> all() {
        return consensus.call(serving -> CompletableFuture.completedFuture(serving.peers())).thenCompose(members -> {
            reports.keySet().retainAll(members);
            return PeerCalls.all(members.stream().sorted().map(peer -> cached(peer).get()).toList());
        });
    }

    private CachedValue<PeerReport> cached(PeerId peer) {
        return reports.computeIfAbsent(peer, key -> new CachedValue<>(
                new PeerReport(peer, new Fields(), 0, clock.instant(), "it has not answered yet"), WAIT, WAIT, () -> ask(peer)));
    }

    private CompletionStage<PeerReport> ask(PeerId peer) {
        PeerReport before = cached(peer).last();
        Instant asked = clock.instant();
        return calls.ask(peer, Question.REPORT, new Fields()).handle((said, e) -> e == null
                ? new PeerReport(peer, said, said.has("clock") ? offset(said.number("clock"), asked.toEpochMilli()) : 0, null, "")
                : new PeerReport(peer, before.said(), 0, before.isAway() ? before.awaySince() : asked, LocalPeer.error(e).text("error")));
    }

    /** The peer read its clock between question and answer, so only a time outside that span proves a difference. */
    private long offset(long theirs, long asked) {
        return theirs < asked ? theirs - asked : Math.max(0, theirs - clock.millis());
    }
}
