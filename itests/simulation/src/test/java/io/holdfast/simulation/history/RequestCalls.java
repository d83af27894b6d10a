package io.holdfast.simulation.history;

import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.PinRequestService;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The calls of the pinning service, and what each one promises. */
final class RequestCalls {
    private final EventLoop loop;
    private final Client client;
    private final Oracle oracle;
    private int requests;

    RequestCalls(EventLoop loop, Client client, Oracle oracle) {
        this.loop = loop;
        this.client = client;
        this.oracle = oracle;
    }

    private PinRequest newRequest(Promise promise) {
        String id = new UUID(0, ++requests).toString();
        promise.mayRequest(id);
        return new PinRequest(id, promise.content.root(), "", List.of(), Map.of(), loop.instant());
    }

    private static PinRequestService service(Cluster cluster) {
        return cluster.requests().orElseThrow();
    }

    void add(Promise promise) {
        Promise.Call call = promise.begin(false);
        PinRequest request = newRequest(promise);
        oracle.check();
        client.call("request " + promise, cluster -> service(cluster).add(request), call).thenAccept(isDone -> made(isDone, call, request));
    }

    private void made(boolean isDone, Promise.Call call, PinRequest request) {
        oracle.check();
        if (isDone && call.isUnopposed()) {
            call.promise().requests.add(request.id());
        }
    }

    void remove(Promise promise) {
        String id = loop.pick(List.copyOf(promise.possibleRequests));
        if (id != null) {
            Promise.Call call = promise.begin(true);
            promise.requests.remove(id);
            oracle.weakened(promise);
            client.call("remove-request " + promise, cluster -> service(cluster).remove(id), call)
                    .thenAccept(isDone -> removed(isDone, call, id));
        }
    }

    private static void removed(boolean isDone, Promise.Call call, String id) {
        if (isDone && call.isAlone()) {
            call.promise().possibleRequests.remove(id);
        }
    }

    void replace(Promise old, Promise by) {
        String id = loop.pick(List.copyOf(old.possibleRequests));
        if (id == null) {
            return;
        }
        boolean isLastClaim = !old.mayBePinned && old.possibleRequests.size() == 1 && old.requests.contains(id) && !old.isBusy();
        Promise.Call removal = old.begin(true);
        Promise.Call addition = by.begin(false);
        PinRequest request = newRequest(by);
        old.requests.remove(id);
        oracle.replacing(old, isLastClaim && addition.isUnopposed() ? by : null);
        client.call("replace-request " + old + " by " + by, cluster -> service(cluster).replace(id, request), removal, addition)
                .thenAccept(isDone -> {
                    removed(isDone, removal, id);
                    made(isDone, addition, request);
                    if (!isDone) {
                        oracle.replacing(old, null);
                    }
                });
    }
}
