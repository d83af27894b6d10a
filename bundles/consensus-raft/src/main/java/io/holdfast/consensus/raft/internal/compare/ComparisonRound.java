package io.holdfast.consensus.raft.internal.compare;

import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.PinsetComparison.Result;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/** One comparison: asks the members again and again until the result is certain, or until the time is up. Not thread-safe. */
@NullMarked
final class ComparisonRound {
    private final ComparedMember member;
    private final OwnDigest own;
    private final BiFunction<PeerId, Boolean, CompletableFuture<DigestReport>> ask;
    private boolean hasMismatch;
    private boolean isOutvoted;

    /** @param majority the members whose pinset this peer must fetch; empty unless it differs */
    record Outcome(Result result, String detail, List<PeerId> majority) {
        static Outcome notCompared(String why) {
            return new Outcome(Result.COULD_NOT_COMPARE, why, List.of());
        }
    }

    /** @param ask gets a member's report, and may tell it to recompute its digest */
    ComparisonRound(ComparedMember member, OwnDigest own, BiFunction<PeerId, Boolean, CompletableFuture<DigestReport>> ask) {
        this.member = member;
        this.own = own;
        this.ask = ask;
    }

    /** Whether the last attempt found a majority with another digest, which may not have been recomputed yet. */
    boolean isOutvoted() {
        return isOutvoted;
    }

    /**
     * Asks once. Blocks for a few seconds at most.
     *
     * @param isLast whether the time is up
     * @return empty if another attempt is needed
     */
    Optional<Outcome> attempt(boolean isLast) {
        if (member.others().isEmpty()) {
            return Optional.of(Outcome.notCompared("this peer is the only member"));
        }
        if (!member.isCaughtUp()) {
            return isLast ? Optional.of(Outcome.notCompared("this peer has not caught up with a leader")) : Optional.empty();
        }
        DigestTally tally = tally();
        Result result = tally.result();
        isOutvoted = result == Result.DIFFERS;
        if ((isOutvoted || result == Result.NO_MAJORITY) && !tally.isRecomputed()) {
            hasMismatch = true;
            own.doubt();
            return isLast ? Optional.of(new Outcome(Result.NO_MAJORITY, tally.detail() + "; not all have recomputed their digests",
                    List.of())) : Optional.empty();
        }
        boolean isCertain = result == Result.AGREES || isOutvoted || !tally.mayChange();
        return isCertain || isLast ? Optional.of(new Outcome(result, tally.detail(), isOutvoted ? tally.otherMajority() : List.of()))
                : Optional.empty();
    }

    private DigestTally tally() {
        Set<PeerId> connected = member.connected();
        Map<PeerId, CompletableFuture<DigestReport>> asked = new LinkedHashMap<>();
        for (PeerId peer : member.others()) {
            asked.put(peer, connected.contains(peer) ? ask.apply(peer, hasMismatch)
                    : CompletableFuture.completedFuture(DigestReport.of(DigestReport.Status.NOT_CONNECTED)));
        }
        Map<PeerId, DigestReport> reports = new LinkedHashMap<>();
        asked.forEach((peer, report) -> reports.put(peer, report.join()));
        member.sample(false);
        return new DigestTally(own.report(), reports);
    }
}
