package io.holdfast.api.overview.internal.copies;

import io.holdfast.api.overview.internal.copies.Shortage.Reason;
import io.holdfast.api.overview.internal.peers.Fields;
import io.holdfast.api.overview.internal.peers.PeerReport;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.model.StatusQuery;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.cluster.Cluster;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One count of the pins that lack a copy, by reason. It reads the local pinset, and from each member only the pins that are in trouble.
 * Its memory depends on the number of members alone.
 */
public final class Census {
    private final Map<Shortage, Long> reasons = new HashMap<>();
    private final Map<PeerId, Share> shares = new TreeMap<>();
    private final List<PeerId> reachable;
    private long pins;
    private long lacking;
    private long unavailable;
    private long everywhere;
    private long moving;

    /** The pins of one peer. */
    private static final class Share {
        long allocated;
        /** Allocated pins that all reachable members have already, so that none can take them over. */
        long immovable;
        long held;
        long onlyHere;
    }

    private Census(List<PeerReport> members) {
        reachable = members.stream().filter(PeerReport::isReachable).map(PeerReport::peer).toList();
    }

    /** Counts; blocks until the pinset ends. */
    public static Fields take(Cluster cluster, List<PeerReport> members, CopyJudge.StatusLists lists) {
        Census census = new Census(members);
        try (FeedCursor<Pin> pinset = new FeedCursor<>(cluster.allocations(EnumSet.allOf(PinType.class)));
                CopyJudge judge = new CopyJudge(members, lists, StatusQuery.of(CopyJudge.TROUBLE))) {
            for (Pin pin = pinset.peek(); pin != null; pinset.skip(), pin = pinset.peek()) {
                census.add(judge.judge(pin));
            }
        }
        members.forEach(census::confirm);
        return census.toFields();
    }

    private void add(PinCopies copies) {
        pins++;
        if (copies.wanted() == 0) {
            return;
        }
        if (copies.pin().everywhere()) {
            everywhere++;
        } else {
            boolean isImmovable = copies.pin().allocations().containsAll(reachable) && !PinCopies.isMoving(copies.pin());
            for (PeerId peer : copies.pin().allocations()) {
                Share share = share(peer);
                share.allocated++;
                share.immovable += isImmovable ? 1 : 0;
            }
        }
        moving += PinCopies.isMoving(copies.pin()) ? 1 : 0;
        for (PeerId holder : copies.holders()) {
            Share share = share(holder);
            share.held++;
            share.onlyHere += copies.holders().size() == 1 ? 1 : 0;
        }
        if (!copies.shortages().isEmpty()) {
            lacking++;
            unavailable += copies.holders().isEmpty() ? 1 : 0;
            copies.shortages().stream().map(Shortage::group).distinct().forEach(group -> reasons.merge(group, 1L, Long::sum));
        }
    }

    /** A member lists no trouble for a pin that it has not heard of, so its own count of pinned ones has to confirm ours. */
    private void confirm(PeerReport member) {
        long unconfirmed = share(member.peer()).held - member.statuses().number(TrackerStatus.PINNED.text());
        if (unconfirmed > 0) {
            reasons.put(new Shortage(Reason.BEHIND, member.peer()), unconfirmed);
            lacking = Math.max(lacking, unconfirmed);
        }
    }

    private Share share(PeerId peer) {
        return shares.computeIfAbsent(peer, key -> new Share());
    }

    private Fields toFields() {
        Fields byPeer = new Fields();
        shares.forEach((peer, share) -> byPeer.put(peer.toString(),
                new Fields().put("allocated", share.allocated).put("immovable", share.immovable).put("only_here", share.onlyHere)));
        List<Fields> byReason = reasons.keySet().stream()
                .sorted(Comparator.comparing(Shortage::reason).thenComparing(shortage -> String.valueOf(shortage.peer())))
                .map(shortage -> shortage.toFields().put("pins", reasons.get(shortage))).toList();
        return new Fields().put("pins", pins).put("short", lacking).put("unavailable", unavailable).put("everywhere", everywhere)
                .put("moving", moving).put("reasons", byReason).put("peers", byPeer);
    }
}
