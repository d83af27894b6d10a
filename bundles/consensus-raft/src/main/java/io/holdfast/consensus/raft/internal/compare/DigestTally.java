package io.holdfast.consensus.raft.internal.compare;

import io.holdfast.consensus.raft.internal.compare.DigestReport.Status;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.PinsetComparison.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Counts which members have the same pinset as this peer. Each pair is compared at the latest entry that both have sampled. */
@NullMarked
final class DigestTally {
    private final DigestReport own;
    private final Map<PeerId, DigestReport> others;
    private final List<PeerId> same = new ArrayList<>();
    private final List<PeerId> different = new ArrayList<>();
    private final List<PeerId> unknown = new ArrayList<>();

    /** @param others one report for each other member */
    DigestTally(DigestReport own, Map<PeerId, DigestReport> others) {
        this.own = own;
        this.others = others;
        others.forEach((peer, report) -> own.agreesWith(report).map(agrees -> agrees ? same : different).orElse(unknown).add(peer));
    }

    Result result() {
        if (!others.isEmpty() && isMajority(1 + same.size())) {
            return Result.AGREES;
        }
        if (different.isEmpty()) {
            return Result.COULD_NOT_COMPARE;
        }
        return otherMajority().isEmpty() ? Result.NO_MAJORITY : Result.DIFFERS;
    }

    private boolean isMajority(int members) {
        return 2 * members > 1 + others.size();
    }

    /** The majority that has another pinset than this peer; empty if there is none. */
    List<PeerId> otherMajority() {
        return different.stream()
                .map(one -> different.stream().filter(other -> report(one).agreesWith(report(other)).orElse(false)).toList())
                .filter(group -> isMajority(group.size())).findFirst().orElse(List.of());
    }

    private DigestReport report(PeerId peer) {
        return Objects.requireNonNull(others.get(peer));
    }

    /** Whether this peer and all members that differ from it have checked their digests against their pins. */
    boolean isRecomputed() {
        return own.status() == Status.RECOMPUTED && different.stream().allMatch(peer -> report(peer).status() == Status.RECOMPUTED);
    }

    /** Whether asking again soon may give a majority. An absent member is worth the wait only if it could settle a difference. */
    boolean mayChange() {
        long awaited = unknown.stream().filter(peer -> switch (report(peer).status()) {
            case KEPT, RECOMPUTED, NO_ANSWER -> true;
            case NOT_CONNECTED -> !different.isEmpty();
            case NO_DIGEST, OLDER_VERSION -> false;
        }).count();
        return own.status() != Status.NO_DIGEST && awaited > 0 && isMajority((int) awaited + Math.max(1 + same.size(), different.size()));
    }

    /** One sentence for operators. */
    String detail() {
        if (own.samples().isEmpty()) {
            return "this peer " + whyUnknown(own);
        }
        List<String> parts = new ArrayList<>();
        parts.add("members with this peer's pinset: " + (1 + same.size()) + " of " + (1 + others.size()));
        different.forEach(peer -> parts.add(peer + " has a different pinset"));
        unknown.forEach(peer -> parts.add(peer + " " + whyUnknown(report(peer))));
        return String.join("; ", parts);
    }

    private static String whyUnknown(DigestReport report) {
        return switch (report.status()) {
            case KEPT, RECOMPUTED -> report.samples().isEmpty() ? "has not computed its digest yet"
                    : "has no digest for a common log entry";
            case NO_DIGEST -> "has a State that keeps no digest";
            case OLDER_VERSION -> "runs an older version, which cannot compare";
            case NOT_CONNECTED -> "is not connected";
            case NO_ANSWER -> "did not answer";
        };
    }
}
