package io.holdfast.cluster.internal.census;

import io.holdfast.cluster.internal.listing.PinsetFeed;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.spi.census.CopyCount;
import io.holdfast.spi.census.CopyQuery;
import io.holdfast.spi.census.CopyStatus;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.PinCopies;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One pass over the pinset that adds up the copies. Its memory does not depend on the number of pins. Read it only after the pass. */
@NullMarked
final class CopyTally {
    /** The maximum number of shards without a copy whose roots are remembered. */
    private static final int MAX_SHARDS = 10_000;
    private static final Set<CopyStatus> LISTED = EnumSet.of(CopyStatus.DAMAGED, CopyStatus.FAILED, CopyStatus.FULL, CopyStatus.PINNING);

    final Survey survey;
    private final List<PeerId> reachable;
    private final long[] bySafety = new long[Safety.values().length];
    private final Map<Reason, Long> reasons = new HashMap<>();
    private final Map<PeerId, PeerTotals> totalsByPeer = new TreeMap<>();
    private final Map<Cid, Cid> rootsOfShards = new HashMap<>();
    private long everywhere;
    private long moving;
    private boolean hasUnsafeRoot;

    private record Reason(CopyStatus status, @Nullable PeerId peer) {
        /** Failures and work are counted for all peers together. */
        static Reason of(MemberCopy copy) {
            return new Reason(copy.status(), LISTED.contains(copy.status()) && copy.status() != CopyStatus.FULL ? null : copy.peer());
        }
    }

    private static final class PeerTotals {
        long allocated;
        long immovable;
        long pinned;
        long onlyHere;
    }

    private CopyTally(Survey survey) {
        this.survey = survey;
        reachable = survey.reachable();
    }

    /** Blocks until the pinset ends. */
    static CopyTally take(Survey survey, Part<State> state) {
        CopyTally tally = new CopyTally(survey);
        try (FeedCursor<Pin> pinset = new FeedCursor<>(new PinsetFeed(state, EnumSet.allOf(PinType.class), PinFilter.ALL, null));
                ListedEvidence evidence = survey.lists(PinFilter.ALL, null)) {
            CopyJudge judge = new CopyJudge(survey.members(), evidence);
            List<Pin> roots = new ArrayList<>();
            for (Pin pin = pinset.peek(); pin != null; pinset.skip(), pin = pinset.peek()) {
                if (pin.type() != PinType.META) {
                    tally.addPin(judge.judge(pin));
                } else if (roots.add(pin.withOptions(PinOptions.DEFAULT)) && roots.size() == RootJudge.MAX_ROOTS) {
                    tally.addRoots(roots);
                }
            }
            tally.addRoots(roots);
        }
        return tally;
    }

    private void addPin(PinCopies found) {
        addSafety(found);
        Pin pin = found.pin();
        moving += PinCopies.isMoving(pin) ? 1 : 0;
        if (pin.everywhere()) {
            everywhere++;
        } else if (pin.allocations() != null) {
            boolean isImmovable = pin.allocations().containsAll(reachable) && !PinCopies.isMoving(pin);
            for (PeerId peer : pin.allocations()) {
                PeerTotals totals = totalsOf(peer);
                totals.allocated++;
                totals.immovable += isImmovable ? 1 : 0;
            }
        }
        addHolders(found.copies());
    }

    private void addHolders(List<MemberCopy> copies) {
        PeerTotals last = null;
        int holders = 0;
        for (MemberCopy copy : copies) {
            if (copy.status().isWhole() && copy.peer() != null) {
                last = totalsOf(copy.peer());
                last.pinned += copy.status() == CopyStatus.PINNED ? 1 : 0;
                holders++;
            }
        }
        if (last != null && holders == 1) {
            last.onlyHere++;
        }
    }

    private void addRoots(List<Pin> roots) {
        RootJudge judge = new RootJudge(survey, (shard, root) -> {
            if (rootsOfShards.size() < MAX_SHARDS) {
                rootsOfShards.putIfAbsent(shard, root);
            }
        });
        for (PinCopies found : judge.judge(roots)) {
            addSafety(found);
            hasUnsafeRoot |= found.safety() != Safety.SAFE;
        }
        roots.clear();
    }

    private void addSafety(PinCopies found) {
        bySafety[found.safety().ordinal()]++;
        if (found.safety() != Safety.SAFE) {
            found.shortages().stream().map(Reason::of).distinct().forEach(reason -> reasons.merge(reason, 1L, Long::sum));
        }
    }

    private PeerTotals totalsOf(PeerId peer) {
        return totalsByPeer.computeIfAbsent(peer, key -> new PeerTotals());
    }

    /** The number of pins that this pass counted as pinned on the member. */
    long pinnedOn(PeerId peer) {
        PeerTotals totals = totalsByPeer.get(peer);
        return totals == null ? 0 : totals.pinned;
    }

    /** The root of a shard that has no copy. */
    Optional<Cid> rootOf(Cid shard) {
        return Optional.ofNullable(rootsOfShards.get(shard));
    }

    long pins(Set<Safety> safety) {
        return safety.stream().mapToLong(value -> bySafety[value.ordinal()]).sum();
    }

    /** Whether the members' lists named all pins that match, so that a search need not read the pinset. */
    boolean listsSuffice(CopyQuery query) {
        if (hasUnsafeRoot || !survey.inFull().isEmpty() || query.safety().contains(Safety.SAFE)) {
            return false;
        }
        return query.reason() != null ? LISTED.contains(query.reason())
                : reasons.keySet().stream().allMatch(reason -> LISTED.contains(reason.status));
    }

    CopyCount toCount(Instant at, boolean isCurrent) {
        Map<Safety, Long> pins = new EnumMap<>(Safety.class);
        Stream.of(Safety.values()).forEach(safety -> pins.put(safety, bySafety[safety.ordinal()]));
        Map<PeerId, CopyCount.PeerTotals> byPeer = new TreeMap<>();
        totalsByPeer.forEach(
                (peer, totals) -> byPeer.put(peer, new CopyCount.PeerTotals(totals.allocated, totals.immovable, totals.onlyHere)));
        List<CopyCount.Shortage> shortages = reasons.entrySet().stream()
                .map(entry -> new CopyCount.Shortage(entry.getKey().status, entry.getKey().peer, entry.getValue()))
                .sorted(Comparator.comparing(CopyCount.Shortage::reason).thenComparing(shortage -> String.valueOf(shortage.peer())))
                .toList();
        return new CopyCount(at, isCurrent, pins, everywhere, moving, shortages, byPeer);
    }
}
