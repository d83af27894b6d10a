package io.holdfast.cluster.internal.census;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinFilter;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.StatusQuery;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Merges the members' lists of statuses, damaged copies and kept copies. Ask for pins in the order of their CIDs. If a list breaks off, its
 * member counts as away from then on. Blocks; for one thread.
 */
@NullMarked
final class ListedEvidence implements CopyEvidence, AutoCloseable {
    /** What a tracker says of a pin that it should hold and does not. The durable tracker has an index of these. */
    private static final StatusFilter UNFINISHED = StatusFilter.of(TrackerStatus.PIN_ERROR, TrackerStatus.UNEXPECTEDLY_UNPINNED,
            TrackerStatus.CLUSTER_ERROR, TrackerStatus.PINNING, TrackerStatus.PIN_QUEUED);
    private static final PinInfoShort PINNED = PinInfoShort.of(TrackerStatus.PINNED, Instant.EPOCH, "");
    private static final PinInfoShort UNKNOWN = PinInfoShort.of(TrackerStatus.UNPINNED, Instant.EPOCH, "");

    private final Map<PeerId, Lists> lists = new ConcurrentHashMap<>();

    /** @param unlisted the status of a pin that is not among the statuses */
    private record Lists(FeedCursor<GlobalPinInfo> statuses, PinInfoShort unlisted, FeedCursor<CopyRecord> damaged,
            FeedCursor<CopyRecord> kept) {
        void close() {
            statuses.close();
            damaged.close();
            kept.close();
        }
    }

    /** @param inFull the members that must list all statuses. The others list their unfinished pins, and the rest counts as pinned */
    ListedEvidence(MemberRecords records, List<CensusMember> members, Set<PeerId> inFull, PinFilter pins, @Nullable Cid after) {
        members.stream().filter(CensusMember::isReachable).map(CensusMember::peer).forEach(peer -> {
            boolean isFull = inFull.contains(peer);
            StatusQuery query = new StatusQuery(isFull ? StatusFilter.ALL : UNFINISHED, pins, after);
            lists.put(peer, new Lists(new FeedCursor<>(records.statuses(peer, query)), isFull ? UNKNOWN : PINNED,
                    new FeedCursor<>(records.list(peer, CopyKeeper::damaged, after)),
                    new FeedCursor<>(records.list(peer, CopyKeeper::kept, after))));
        });
    }

    @Override
    public @Nullable PinInfoShort status(PeerId peer, Cid cid) {
        return read(peer, of -> {
            GlobalPinInfo listed = find(of.statuses, GlobalPinInfo::cid, cid);
            return listed == null ? of.unlisted : listed.peerMap().values().iterator().next();
        });
    }

    @Override
    public @Nullable CopyRecord state(PeerId peer, Cid cid) {
        return read(peer, of -> {
            CopyRecord damaged = find(of.damaged, CopyRecord::cid, cid);
            return damaged != null ? damaged : find(of.kept, CopyRecord::cid, cid);
        });
    }

    /** The first CID after this one that any member lists as unfinished or damaged; null if there is none. */
    @Nullable
    Cid nextListed(@Nullable Cid after) {
        return lists.keySet().stream()
                .flatMap(peer -> Stream.of(read(peer, of -> next(of.statuses, GlobalPinInfo::cid, after)),
                        read(peer, of -> next(of.damaged, CopyRecord::cid, after))))
                .filter(Objects::nonNull).min(Comparator.naturalOrder()).orElse(null);
    }

    /** Whether this member's lists are still being read. */
    boolean answers(PeerId peer) {
        return lists.containsKey(peer);
    }

    private <T> @Nullable T read(PeerId peer, Function<Lists, @Nullable T> reader) {
        Lists of = lists.get(peer);
        try {
            return of == null ? null : reader.apply(of);
        } catch (ClusterException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            Optional.ofNullable(lists.remove(peer)).ifPresent(Lists::close);
            return null;
        }
    }

    private static <T> @Nullable T find(FeedCursor<T> list, Function<T, Cid> key, Cid cid) {
        T head = list.skipWhile(entry -> key.apply(entry).compareTo(cid) < 0);
        return head != null && key.apply(head).equals(cid) ? head : null;
    }

    private static <T> @Nullable Cid next(FeedCursor<T> list, Function<T, Cid> key, @Nullable Cid after) {
        T head = list.skipWhile(entry -> after != null && key.apply(entry).compareTo(after) <= 0);
        return head == null ? null : key.apply(head);
    }

    @Override
    public void close() {
        lists.values().forEach(Lists::close);
    }
}
