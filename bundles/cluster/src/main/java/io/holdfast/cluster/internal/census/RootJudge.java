package io.holdfast.cluster.internal.census;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.model.PinType;
import io.holdfast.spi.census.CopyStatus;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.PinCopies;
import io.holdfast.spi.census.Safety;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Gives sharded roots the copies of their worst shard. It judges the shards of many roots in one batch. Blocks; for one thread. */
@NullMarked
final class RootJudge {
    /** Callers hand over at most this many roots at a time. */
    static final int MAX_ROOTS = 1000;
    /** Each batch reads the members' lists once. */
    private static final int BATCH = 16_384;
    /** Up to this many shards, a question for each is cheaper than lists that may be long. */
    private static final int MAX_ASKED = 32;

    private static final Comparator<PinCopies> WORST_FIRST = Comparator.comparing(PinCopies::safety)
            .thenComparing(found -> found.copies().stream().map(MemberCopy::status).min(Comparator.naturalOrder())
                    .orElse(CopyStatus.PINNED))
            .thenComparing(found -> found.holders().size());

    private final Survey survey;
    private final BiConsumer<Cid, Cid> onShardWithoutCopy;
    private final List<Shard> batch = new ArrayList<>();
    private final Map<Cid, PinCopies> worst = new HashMap<>();

    private record Shard(Cid cid, Pin root) {}

    /** @param onShardWithoutCopy gets the shard and its root */
    RootJudge(Survey survey, BiConsumer<Cid, Cid> onShardWithoutCopy) {
        this.survey = survey;
        this.onShardWithoutCopy = onShardWithoutCopy;
    }

    /** The copies of these roots, in their order. */
    List<PinCopies> judge(List<Pin> roots) {
        worst.clear();
        boolean canRead = survey.members().stream().noneMatch(member -> member.peer().equals(survey.self()) && !member.isReachable());
        for (Pin root : roots) {
            survey.index().forEachPart(root, canRead, part -> {
                batch.add(new Shard(part, root));
                if (batch.size() == BATCH) {
                    judgeBatch();
                }
            });
        }
        judgeBatch();
        return roots.stream().map(root -> worst.getOrDefault(root.cid(), new PinCopies(root, Safety.SAFE, 0, List.of(), null))).toList();
    }

    private void judgeBatch() {
        if (batch.size() > MAX_ASKED) {
            batch.sort(Comparator.comparing(Shard::cid));
            try (ListedEvidence evidence = survey.lists(PinFilter.ALL, null)) {
                judgeBatch(evidence, survey.index()::pin);
            }
        } else if (!batch.isEmpty()) {
            Map<Cid, Pin> pins = new HashMap<>();
            batch.forEach(shard -> survey.index().pin(shard.cid).ifPresent(pin -> pins.put(pin.cid(), pin)));
            judgeBatch(survey.ask(List.copyOf(pins.values())), cid -> Optional.ofNullable(pins.get(cid)));
        }
        batch.clear();
    }

    private void judgeBatch(CopyEvidence evidence, Function<Cid, Optional<Pin>> pinset) {
        CopyJudge judge = new CopyJudge(survey.members(), evidence);
        for (Shard shard : batch) {
            PinCopies found = pinset.apply(shard.cid).map(pin -> ofShard(shard, judge.judge(pin))).orElseGet(() -> ofMissing(shard));
            if (found.safety() != Safety.SAFE) {
                worst.merge(shard.root.cid(), found, BinaryOperator.minBy(WORST_FIRST));
            }
            if (Safety.WITHOUT_COPY.contains(found.safety())) {
                onShardWithoutCopy.accept(shard.cid, shard.root.cid());
            }
        }
    }

    private PinCopies ofShard(Shard shard, PinCopies found) {
        if (found.pin().type() == PinType.CLUSTER_DAG && found.safety() == Safety.SAFE) {
            MemberCopy own = new MemberCopy(survey.self(), CopyStatus.FAILED, "this peer cannot read the list of the shards");
            List<MemberCopy> copies = found.copies().stream().map(copy -> survey.self().equals(copy.peer()) ? own : copy).toList();
            Safety safety = copies.stream().anyMatch(copy -> copy.status().isWhole()) ? Safety.SHORT : Safety.LOST;
            return new PinCopies(shard.root, safety, found.wanted(), copies, shard.cid);
        }
        return new PinCopies(shard.root, found.safety(), found.wanted(), found.copies(), shard.cid);
    }

    /** The root may have been unpinned or added again since it was read. */
    private PinCopies ofMissing(Shard shard) {
        boolean isNeeded =
                survey.index().pin(shard.root.cid()).filter(now -> Objects.equals(now.reference(), shard.root.reference())).isPresent();
        return new PinCopies(shard.root, isNeeded ? Safety.LOST : Safety.SAFE, 1,
                List.of(new MemberCopy(null, CopyStatus.UNALLOCATED, "it is not in the pinset")), shard.cid);
    }
}
