package io.holdfast.api.overview.internal.copies;

import io.holdfast.api.overview.internal.copies.Shortage.Reason;
import io.holdfast.api.overview.internal.peers.PeerReport;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.StatusQuery;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.stream.Feed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the copies of pins by merging the members' status lists. The pins must come in the order of their CIDs. A member whose list breaks
 * off counts as away from then on. Blocks; for one thread.
 */
public final class CopyJudge implements AutoCloseable {
    /** What a tracker says of a pin that it should hold and does not. */
    static final StatusFilter TROUBLE = StatusFilter.of(TrackerStatus.PIN_ERROR, TrackerStatus.UNEXPECTEDLY_UNPINNED,
            TrackerStatus.CLUSTER_ERROR, TrackerStatus.PINNING, TrackerStatus.PIN_QUEUED);

    private final Map<PeerId, PeerReport> members = new LinkedHashMap<>();
    private final Map<PeerId, FeedCursor<GlobalPinInfo>> lists = new ConcurrentHashMap<>();
    private final TrackerStatus unlisted;

    /** Opens the status list of a member. */
    @FunctionalInterface
    public interface StatusLists {
        Feed<GlobalPinInfo> open(PeerId peer, StatusQuery query);
    }

    /** @param query for all statuses, or for {@link #TROUBLE}: then a pin that a member does not list counts as pinned there */
    CopyJudge(List<PeerReport> reports, StatusLists source, StatusQuery query) {
        unlisted = query.statuses().isAll() ? TrackerStatus.UNPINNED : TrackerStatus.PINNED;
        for (PeerReport member : reports) {
            members.put(member.peer(), member);
            if (member.isReachable()) {
                lists.put(member.peer(), new FeedCursor<>(source.open(member.peer(), query)));
            }
        }
    }

    /** The peers that should hold a pin. The shards of sharded content have copies, its own pin has none. */
    Collection<PeerId> owners(Pin pin) {
        return pin.type() == PinType.META ? List.of() : pin.everywhere() ? members.keySet() : pin.allocations();
    }

    PinCopies judge(Pin pin) {
        List<PeerId> holders = new ArrayList<>();
        List<Shortage> shortages = new ArrayList<>();
        for (PeerId peer : owners(pin)) {
            PeerReport member = members.get(peer);
            if (member != null) {
                Reason reason = reason(member, pin.cid());
                if (reason == null) {
                    holders.add(peer);
                } else {
                    shortages.add(new Shortage(reason, peer));
                }
            }
        }
        int allocated = holders.size() + shortages.size();
        int wanted =
                pin.type() == PinType.META ? 0 : Math.max(pin.options().replicationMin(), allocated - (PinCopies.isMoving(pin) ? 1 : 0));
        if (allocated < wanted) {
            shortages.add(new Shortage(Reason.UNALLOCATED, null));
        }
        return new PinCopies(pin, holders, wanted, holders.size() < wanted ? shortages : List.of());
    }

    private @Nullable Reason reason(PeerReport member, Cid cid) {
        GlobalPinInfo listed = seek(member.peer(), other -> other.compareTo(cid) >= 0);
        if (!lists.containsKey(member.peer())) {
            return member.isDaemonDown() && !member.isAway() ? Reason.DAEMON : Reason.AWAY;
        }
        return switch (listed != null && listed.cid().equals(cid) ? listed.peerMap().values().iterator().next().status() : unlisted) {
            case PINNED, SHARDED -> null;
            case PIN_ERROR, UNEXPECTEDLY_UNPINNED, CLUSTER_ERROR -> Reason.FAILED;
            case PIN_QUEUED -> member.isFull() ? Reason.FULL : Reason.PINNING;
            case PINNING -> Reason.PINNING;
            case UNDEFINED, REMOTE, UNPINNED, UNPINNING, UNPIN_QUEUED, UNPIN_ERROR -> Reason.BEHIND;
        };
    }

    /** The first CID after this one that any member lists; null if there is none. */
    @Nullable
    Cid nextListed(@Nullable Cid after) {
        return lists.keySet().stream().map(peer -> seek(peer, cid -> after == null || cid.compareTo(after) > 0)).filter(Objects::nonNull)
                .map(GlobalPinInfo::cid).min(Comparator.naturalOrder()).orElse(null);
    }

    private @Nullable GlobalPinInfo seek(PeerId peer, Predicate<Cid> isReached) {
        FeedCursor<GlobalPinInfo> list = lists.get(peer);
        if (list == null) {
            return null;
        }
        try {
            GlobalPinInfo head = list.peek();
            while (head != null && !isReached.test(head.cid())) {
                list.skip();
                head = list.peek();
            }
            return head;
        } catch (ClusterException e) {
            lists.remove(peer);
            list.close();
            return null;
        }
    }

    @Override
    public void close() {
        lists.values().forEach(FeedCursor::close);
    }
}
