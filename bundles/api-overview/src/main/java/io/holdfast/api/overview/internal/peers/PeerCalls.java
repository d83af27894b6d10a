package io.holdfast.api.overview.internal.peers;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.rpc.Rpc;
import io.holdfast.spi.rpc.RpcException;
import io.holdfast.spi.rpc.RpcMethods;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks any member, this peer included. A member without this bundle is asked for what the cluster's own RPC offers. Never blocks. */
public final class PeerCalls {
    private final PeerId self;
    private final LocalPeer local;
    private final Supplier<@Nullable Rpc> rpc;

    public PeerCalls(PeerId self, LocalPeer local, Supplier<@Nullable Rpc> rpc) {
        this.self = self;
        this.local = local;
        this.rpc = rpc;
    }

    /** Fails with a {@link ClusterException}. */
    public CompletionStage<Fields> ask(PeerId peer, Question question, Fields argument) {
        if (peer.equals(self)) {
            return local.answer(question, argument);
        }
        Rpc network = rpc.get();
        if (network == null) {
            return CompletableFuture.failedFuture(noNetwork());
        }
        return network.call(peer, question.method(), argument.toString(), question.timeout).thenApply(Fields::parse)
                .exceptionallyCompose(e -> e.getCause() instanceof RpcException failed
                        && failed.reason() == RpcException.Reason.NOT_SUPPORTED ? askOlder(network, peer, question, argument)
                                : CompletableFuture.failedFuture(e))
                .exceptionally(e -> {
                    throw e.getCause() instanceof RpcException failed ? failed.toClusterException() : ClusterException.of(e);
                });
    }

    private static CompletionStage<Fields> askOlder(Rpc network, PeerId peer, Question question, Fields argument) {
        return switch (question) {
            case REPORT -> network.call(peer, RpcMethods.TRACKER_STATUS_COUNTS, null, question.timeout).thenApply(counts -> {
                Fields named = new Fields();
                new TreeMap<>(counts).forEach(named::put);
                return new Fields().put("statuses", named);
            });
            case PIN -> network.call(peer, RpcMethods.TRACKER_STATUS, Cid.parse(argument.text("cid")), question.timeout)
                    .thenApply(status -> LocalPeer.status(status.info()));
            case COPIES ->
                CompletableFuture.failedFuture(new ClusterException.Refused(peer + " does not verify copies: upgrade that peer"));
            case EVENTS, PARTS, SWAP -> CompletableFuture
                    .failedFuture(new ClusterException.Refused(peer + " does not run the bundle api-overview: upgrade that peer"));
        };
    }

    /** The answer of each member with its {@code peer}. One that is away or fails has an {@code error} instead. */
    public CompletionStage<List<Fields>> askAll(List<PeerReport> members, Question question, Fields argument) {
        return all(members.stream().map(member -> (member.isAway()
                ? CompletableFuture.completedFuture(new Fields().put("error", member.error()))
                : ask(member.peer(), question, argument).exceptionally(LocalPeer::error))
                .thenApply(answer -> new Fields().put("peer", member.peer()).putAll(answer)).toCompletableFuture()).toList());
    }

    static <T> CompletionStage<List<T>> all(List<CompletableFuture<T>> each) {
        return CompletableFuture.allOf(each.toArray(CompletableFuture[]::new))
                .thenApply(done -> each.stream().map(CompletableFuture::join).toList());
    }

    private static ClusterException noNetwork() {
        return new ClusterException.NotReady("this peer has no network to reach other peers", Duration.ofSeconds(1));
    }
}
