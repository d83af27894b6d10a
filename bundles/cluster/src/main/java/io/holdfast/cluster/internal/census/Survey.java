package io.holdfast.cluster.internal.census;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.model.PinType;
import io.holdfast.spi.census.PinCopies;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The members of one count or search, and the ways to ask them.
 *
 * @param inFull the members whose list of unfinished pins is not enough, because they may not have heard of every pin
 */
@NullMarked
record Survey(PeerId self, List<CensusMember> members, Set<PeerId> inFull, MemberRecords records, ShardIndex index) {
    Survey withFullLists(Set<PeerId> peers) {
        return new Survey(self, members, peers, records, index);
    }

    List<PeerId> reachable() {
        return members.stream().filter(CensusMember::isReachable).map(CensusMember::peer).toList();
    }

    ListedEvidence lists(PinFilter pins, @Nullable Cid after) {
        return new ListedEvidence(records, members, inFull, pins, after);
    }

    CopyEvidence ask(List<Pin> pins) {
        return new AskedEvidence(records, members, pins);
    }

    /** Judges one pin of any type; blocks. */
    PinCopies judge(Pin pin) {
        return pin.type() == PinType.META ? new RootJudge(this, (shard, root) -> {}).judge(List.of(pin)).get(0)
                : new CopyJudge(members, ask(List.of(pin))).judge(pin);
    }
}
