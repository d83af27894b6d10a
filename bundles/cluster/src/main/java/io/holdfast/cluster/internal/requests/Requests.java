package io.holdfast.cluster.internal.requests;

import io.holdfast.cluster.internal.pinning.Pinning;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.PinRequestService;
import io.holdfast.spi.request.PinRequests;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.request.RequestInfo;
import io.holdfast.spi.request.RequestPage;
import io.holdfast.spi.request.RequestQuery;
import io.holdfast.spi.state.State;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The requests of this cluster's clients: changes through the consensus, listings on threads of their own. */
public final class Requests implements PinRequestService {
    private static final int LISTINGS = 4;
    private static final int WAITING = 128;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    /** So many unfinished requests a listing remembers; if there are more, it looks at all pins. */
    private static final int MOST_UNFINISHED = 50_000;

    private final int mostUnfinished;
    private final Part<State> state;
    private final Pinning pinning;
    private final Cluster cluster;
    private final ThreadPoolExecutor listings =
            new ThreadPoolExecutor(LISTINGS, LISTINGS, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(WAITING),
                    work -> {
                        Thread thread = new Thread(null, work, "holdfast-cluster-requests", 0, false);
                        thread.setDaemon(true);
                        return thread;
                    });

    /** @param cluster tells the status of a CID */
    public Requests(Part<State> state, Pinning pinning, Cluster cluster) {
        this(state, pinning, cluster, MOST_UNFINISHED);
    }

    Requests(Part<State> state, Pinning pinning, Cluster cluster, int mostUnfinished) {
        this.mostUnfinished = mostUnfinished;
        this.state = state;
        this.pinning = pinning;
        this.cluster = cluster;
        listings.allowCoreThreadTimeOut(true);
    }

    @Override
    public CompletionStage<RequestInfo> add(PinRequest request) {
        return pinning.requested(request, null).thenCompose(pin -> change(RequestChange.add(request, pin)))
                .thenCompose(v -> find(request.id())).thenCompose(found -> info(found.orElse(request)));
    }

    @Override
    public CompletionStage<RequestInfo> replace(String id, PinRequest by) {
        return existing(id).thenCompose(old -> pinning.requested(by, old.cid()))
                .thenCompose(pin -> change(RequestChange.replace(id, by, pin)))
                // another client may have removed the old one first
                .thenCompose(v -> existing(by.id())).thenCompose(this::info);
    }

    @Override
    public CompletionStage<Void> remove(String id) {
        return existing(id).thenCompose(old -> change(RequestChange.remove(id)));
    }

    private CompletionStage<Void> change(RequestChange change) {
        boolean kept = state.get(s -> PinRequests.of(s).map(requests -> {
            requests.close();
            return true;
        }).orElse(false));
        return kept ? pinning.request(change)
                : CompletableFuture.failedFuture(new ClusterException.Refused("the state that serves keeps no pin requests"));
    }

    @Override
    public CompletionStage<RequestInfo> get(String id) {
        return existing(id).thenCompose(this::info);
    }

    private CompletionStage<PinRequest> existing(String id) {
        return find(id).thenApply(found -> found.orElseThrow(() -> new ClusterException.NotFound("no pin request has the id " + id)));
    }

    private CompletionStage<Optional<PinRequest>> find(String id) {
        return state.call(s -> CompletableFuture.completedFuture(PinRequests.of(s).flatMap(requests -> {
            try (requests) {
                return requests.get(id);
            }
        })));
    }

    private CompletionStage<RequestInfo> info(PinRequest request) {
        return cluster.status(request.cid(), false).thenApply(status -> RequestProgress.info(request, status));
    }

    @Override
    public CompletionStage<RequestPage> list(RequestQuery query) {
        try {
            RequestSearch search = new RequestSearch(state, cluster, this::infos, query, mostUnfinished);
            CompletableFuture<RequestPage> page = CompletableFuture.supplyAsync(search::find, listings);
            page.whenComplete((found, e) -> search.cancel());
            return page;
        } catch (RejectedExecutionException e) {
            return CompletableFuture
                    .failedFuture(new ClusterException.NotReady("too many listings of pin requests: " + (LISTINGS + WAITING), RETRY_AFTER));
        }
    }

    /** All are asked for at the same time. */
    private List<RequestInfo> infos(List<PinRequest> requests) {
        Map<Cid, CompletableFuture<GlobalPinInfo>> statuses = new HashMap<>();
        requests.forEach(request -> statuses.computeIfAbsent(request.cid(), cid -> cluster.status(cid, false).toCompletableFuture()));
        return requests.stream().map(request -> RequestProgress.info(request, statuses.get(request.cid()).join())).toList();
    }

    /** Listings that run are left to themselves; others are refused. */
    public void stop() {
        listings.shutdown();
    }
}
