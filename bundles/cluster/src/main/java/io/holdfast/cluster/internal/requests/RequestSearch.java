package io.holdfast.cluster.internal.requests;

import io.holdfast.model.Cid;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.model.StatusFilter;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.request.CreationRange;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.PinRequests;
import io.holdfast.spi.request.RequestInfo;
import io.holdfast.spi.request.RequestPage;
import io.holdfast.spi.request.RequestQuery;
import io.holdfast.spi.request.RequestStatus;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.HeapSize;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds the newest requests of one query, and counts them. A request is pinned unless the peers say that its CID is not, and they find
 * what is not pinned without looking at the rest. So the usual question, for the newest pinned ones, costs as much as there are unfinished
 * pins. Blocks; memory does not depend on how many requests there are.
 */
final class RequestSearch {
    private static final int BATCH = 1024;
    /** A page ends early if its requests take this much heap. */
    private static final long PAGE_BYTES = 6 << 20;
    private static final int ALL_STATUSES = RequestStatus.values().length;

    private final Part<State> state;
    private final Cluster cluster;
    private final Function<List<PinRequest>, List<RequestInfo>> infos;
    private final RequestQuery query;
    private final int mostUnfinished;
    private long pageBytes;
    private volatile boolean isCancelled;

    /**
     * One for this query.
     *
     * @param infos          tells how far requests are; blocks
     * @param mostUnfinished so many CIDs are remembered; if more are unfinished, all pins are looked at
     */
    RequestSearch(Part<State> state, Cluster cluster, Function<List<PinRequest>, List<RequestInfo>> infos, RequestQuery query,
            int mostUnfinished) {
        this.state = state;
        this.cluster = cluster;
        this.infos = infos;
        this.query = query;
        this.mostUnfinished = mostUnfinished;
    }

    /** Makes {@link #find} fail soon. Any thread. */
    void cancel() {
        isCancelled = true;
    }

    private void checkCancelled() {
        if (isCancelled) {
            throw new CancellationException();
        }
    }

    RequestPage find() {
        if (!query.cids().isEmpty()) {
            return ofCids();
        }
        if (query.statuses().size() == ALL_STATUSES) {
            return newestFirst(Map.of());
        }
        if (query.statuses().contains(RequestStatus.PINNED)) {
            Map<Cid, RequestStatus> unfinished = new HashMap<>();
            boolean all = each(RequestProgress.UNFINISHED, info -> {
                if (new RequestWalk(state, info.cid(), query.created()).next() != null) {
                    unfinished.put(info.cid(), RequestProgress.of(info));
                }
                return unfinished.size() <= mostUnfinished;
            });
            return all ? newestFirst(unfinished) : byStatus(StatusFilter.ALL);
        }
        return byStatus(RequestProgress.UNFINISHED);
    }

    /** @param unfinished the status of each CID that is not pinned everywhere */
    private RequestPage newestFirst(Map<Cid, RequestStatus> unfinished) {
        Predicate<PinRequest> wanted =
                r -> query.matches(r) && query.statuses().contains(unfinished.getOrDefault(r.cid(), RequestStatus.PINNED));
        RequestWalk walk = new RequestWalk(state, null, query.created());
        List<RequestInfo> page = new ArrayList<>();
        long count = 0;
        for (List<PinRequest> some = some(walk, wanted, query.limit()); !some.isEmpty(); some =
                some(walk, wanted, query.limit() - page.size())) {
            List<RequestInfo> found = stillWanted(some);
            page.addAll(found);
            pageBytes += found.stream().map(RequestInfo::request).mapToLong(HeapSize::of).sum();
            count += found.size();
        }
        if (query.isPlain()) {
            return new RequestPage(Math.max(count, count(unfinished)), page);
        }
        for (PinRequest request = walk.next(); request != null; request = walk.next()) {
            checkCancelled();
            count += wanted.test(request) ? 1 : 0;
        }
        return new RequestPage(count, page);
    }

    private List<PinRequest> some(RequestWalk walk, Predicate<PinRequest> wanted, int most) {
        List<PinRequest> some = new ArrayList<>();
        long bytes = pageBytes;
        while (some.size() < most && bytes < PAGE_BYTES) {
            checkCancelled();
            PinRequest next = walk.next();
            if (next == null) {
                break;
            }
            if (wanted.test(next)) {
                some.add(next);
                bytes += HeapSize.of(next);
            }
        }
        return some;
    }

    /** A pin may be further by now, or only on peers that cannot be asked. */
    private List<RequestInfo> stillWanted(List<PinRequest> some) {
        return infos.apply(some).stream().filter(info -> query.statuses().contains(info.status())).toList();
    }

    private long count(Map<Cid, RequestStatus> unfinished) {
        long all = state.get(s -> {
            PinRequests requests = PinRequests.of(s).orElse(null);
            if (requests == null) {
                return 0L;
            }
            try (requests) {
                return requests.count(query.created());
            }
        });
        for (Map.Entry<Cid, RequestStatus> pin : unfinished.entrySet()) {
            if (!query.statuses().contains(pin.getValue())) {
                RequestWalk walk = new RequestWalk(state, pin.getKey(), query.created());
                while (walk.next() != null) {
                    all--;
                }
            }
        }
        return all;
    }

    /** Goes over the pins that the peers list, and looks for requests for each. */
    private RequestPage byStatus(StatusFilter filter) {
        Newest newest = new Newest(query.limit());
        each(filter, info -> {
            if (query.statuses().contains(RequestProgress.of(info))) {
                newest.addAll(info.cid(), query);
            }
            return true;
        });
        return newest.page();
    }

    private RequestPage ofCids() {
        Newest newest = new Newest(query.limit());
        for (Cid cid : query.cids()) {
            PinRequest any = new RequestWalk(state, cid, CreationRange.ALL).next();
            if (any != null && !stillWanted(List.of(any)).isEmpty()) {
                newest.addAll(cid, query);
            }
        }
        return newest.page();
    }

    /**
     * Visits the pins with such a status until the visitor has enough. A sharded root has the status of its worst shard, which no tracker
     * lists. So if the lists name any part of sharded content, this also visits each root that has a request.
     *
     * @return whether it has visited all
     */
    private boolean each(StatusFilter filter, Predicate<GlobalPinInfo> goesOn) {
        Set<PinType> types = EnumSet.noneOf(PinType.class);
        boolean hasAll = each(cluster.statusAll(filter, false), info -> {
            PinType type = state.get(s -> s.get(info.cid())).map(Pin::type).orElse(PinType.DATA);
            types.add(type);
            return type == PinType.META || goesOn.test(info);
        });
        types.remove(PinType.DATA);
        return hasAll && (types.isEmpty() || each(cluster.allocations(EnumSet.of(PinType.META)),
                root -> new RequestWalk(state, root.cid(), query.created()).next() == null
                        || goesOn.test(cluster.status(root.cid(), false).toCompletableFuture().join())));
    }

    private <T> boolean each(Feed<T> feed, Predicate<T> goesOn) {
        try (feed) {
            while (true) {
                checkCancelled();
                List<T> batch = feed.next(BATCH).toCompletableFuture().join();
                if (batch.isEmpty()) {
                    return true;
                }
                if (!batch.stream().allMatch(goesOn)) {
                    return false;
                }
            }
        }
    }

    /** The newest of what is given in any order. */
    private final class Newest {
        private final int most;
        private final PriorityQueue<PinRequest> oldestFirst = new PriorityQueue<>(Comparator.comparing(PinRequest::created));
        private long count;
        /** The page takes no request older than this time, because that would leave a gap. */
        private Instant dropped = Instant.MIN;

        Newest(int most) {
            this.most = most;
        }

        void addAll(Cid cid, RequestQuery wanted) {
            RequestWalk walk = new RequestWalk(state, cid, wanted.created());
            for (PinRequest request = walk.next(); request != null; request = walk.next()) {
                if (wanted.matches(request)) {
                    count++;
                    add(request);
                }
            }
        }

        private void add(PinRequest request) {
            if (request.created().isBefore(dropped)) {
                return;
            }
            oldestFirst.add(request);
            pageBytes += HeapSize.of(request);
            while (oldestFirst.size() > most || (pageBytes > PAGE_BYTES && oldestFirst.size() > 1)) {
                PinRequest oldest = oldestFirst.remove();
                pageBytes -= HeapSize.of(oldest);
                dropped = oldest.created();
            }
        }

        RequestPage page() {
            List<PinRequest> newestFirst = new ArrayList<>(oldestFirst);
            newestFirst.sort(Comparator.comparing(PinRequest::created).reversed());
            return new RequestPage(count, stillWanted(newestFirst));
        }
    }
}
