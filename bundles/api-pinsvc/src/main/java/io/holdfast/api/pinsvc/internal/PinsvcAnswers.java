package io.holdfast.api.pinsvc.internal;

import io.holdfast.model.ClusterException;
import io.holdfast.model.Id;
import io.holdfast.model.IpfsId;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.json.Json;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.request.PinRequestService;
import io.holdfast.spi.request.RequestInfo;
import io.holdfast.spi.request.RequestPage;
import io.holdfast.spi.stream.HeapSize;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Answers the requests of the Pinning Service API, without HTTP. Never blocks. */
final class PinsvcAnswers {
    private static final int OK = 200;
    private static final int ACCEPTED = 202;

    private final Cluster cluster;
    private final Clock clock;

    PinsvcAnswers(Cluster cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    /** A page of requests as the parts of its JSON, and the memory that they hold. */
    record Results(List<Json.Writer> parts, long heldBytes) {}

    /**
     * {@code GET /pins}.
     *
     * @param watch gets the search, and may cancel it
     */
    CompletionStage<Results> list(Map<String, List<String>> parameters, UnaryOperator<CompletionStage<RequestPage>> watch) {
        return answer(requests -> watch.apply(requests.list(ListParameters.read(parameters))).thenCompose(page -> {
            boolean known = page.requests().stream().noneMatch(info -> info.delegates().isEmpty());
            long bytes = page.requests().stream().map(RequestInfo::request).mapToLong(HeapSize::of).sum();
            return fallback(known).thenApply(delegates -> new Results(PinsvcJson.results(page, delegates), bytes));
        }));
    }

    /** {@code POST /pins}. */
    CompletionStage<Answer> add(byte[] body) {
        return answer(requests -> requests.add(PinBody.read(body, clock.instant())).thenCompose(info -> status(ACCEPTED, info)));
    }

    /** {@code GET /pins/{requestid}}. */
    CompletionStage<Answer> get(String id) {
        return answer(requests -> requests.get(id).thenCompose(info -> status(OK, info)));
    }

    /** {@code POST /pins/{requestid}}. */
    CompletionStage<Answer> replace(String id, byte[] body) {
        return answer(requests -> requests.replace(id, PinBody.read(body, clock.instant())).thenCompose(info -> status(ACCEPTED, info)));
    }

    /** {@code DELETE /pins/{requestid}}. */
    CompletionStage<Answer> remove(String id) {
        return answer(requests -> requests.remove(id).thenApply(v -> new Answer(ACCEPTED, new byte[0])));
    }

    private <T> CompletionStage<T> answer(Function<PinRequestService, CompletionStage<T>> work) {
        try {
            return work.apply(cluster.requests().orElseThrow(() -> new ClusterException.Refused("this cluster takes no pin requests")));
        } catch (ClusterException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletionStage<Answer> status(int status, RequestInfo info) {
        return fallback(!info.delegates().isEmpty()).thenApply(delegates -> new Answer(status, PinsvcJson.status(info, delegates)));
    }

    /**
     * Where this peer's daemon is, or the peer itself: the specification wants at least one address, and a daemon that only its own
     * machine can reach tells none to others.
     */
    private CompletionStage<List<Multiaddr>> fallback(boolean needless) {
        return needless ? CompletableFuture.completedFuture(List.of()) : cluster.id().thenApply(PinsvcAnswers::addresses);
    }

    private static List<Multiaddr> addresses(Id id) {
        IpfsId daemon = id.ipfs();
        PeerId peer = daemon == null ? null : daemon.id();
        List<Multiaddr> addresses = daemon == null || peer == null || daemon.addresses() == null ? List.of()
                : daemon.addresses().stream().map(address -> address.peer().isPresent() ? address : address.withPeer(peer)).toList();
        return addresses.isEmpty() && id.addresses() != null ? id.addresses() : addresses;
    }
}
