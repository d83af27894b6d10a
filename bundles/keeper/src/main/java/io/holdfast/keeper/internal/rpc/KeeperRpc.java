package io.holdfast.keeper.internal.rpc;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.holdfast.keeper.internal.loop.KeeperLoop;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.rpc.Rpc;
import io.holdfast.spi.rpc.RpcEndpoint;
import io.holdfast.spi.rpc.RpcEndpoint.UnaryHandler;
import io.holdfast.spi.rpc.RpcException;
import io.holdfast.spi.rpc.RpcMethod.Unary;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Calls a keeper's method on any member. This peer's own keeper needs no network. Failures are {@link ClusterException}s. */
@NullMarked
public final class KeeperRpc {

    /** The limit of a call that reads a whole copy. A broken connection ends it sooner. */
    public static final Duration LONG_CALL = Duration.ofDays(7);

    private final PeerId self;
    private final KeeperLoop loop;
    private final Supplier<@Nullable Rpc> network;
    private final Map<String, UnaryHandler<?, ?>> handlers = new LinkedHashMap<>();

    /** @param network null while there is none */
    public KeeperRpc(PeerId self, KeeperLoop loop, Supplier<@Nullable Rpc> network) {
        this.self = self;
        this.loop = loop;
        this.network = network;
    }

    /** Answers this method on the keeper's loop. Register all methods before the first call. */
    public <A, R> void serve(Unary<A, R> method, Function<A, ? extends CompletionStage<R>> answer) {
        handlers.put(method.path(), new UnaryHandler<>(method, (caller, argument) -> loop.call(() -> answer.apply(argument))));
    }

    public List<RpcEndpoint.Handler<?, ?>> handlers() {
        return List.copyOf(handlers.values());
    }

    /** Fails with {@code Refused} if the peer does not have the method. */
    public <A, R> CompletionStage<R> call(PeerId peer, Unary<A, R> method, A argument, Duration limit) {
        return call(peer, method, argument, limit,
                () -> failedFuture(new ClusterException.Refused(peer + " runs a version that cannot do this: upgrade it")));
    }

    /** @param fallback gives the answer if the peer does not have the method */
    public <A, R> CompletionStage<R> call(PeerId peer, Unary<A, R> method, A argument, Duration limit,
            Supplier<CompletionStage<R>> fallback) {
        @SuppressWarnings("unchecked")
        UnaryHandler<A, R> own = peer.equals(self) ? (UnaryHandler<A, R>) handlers.get(method.path()) : null;
        if (own != null) {
            return own.answer().apply(self, argument);
        }
        Rpc rpc = network.get();
        if (rpc == null) {
            return failedFuture(new ClusterException.NotReady("there is no network to reach " + peer, Duration.ofSeconds(1)));
        }
        return rpc.call(peer, method, argument, limit).exceptionallyCompose(e -> {
            Throwable cause = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
            if (cause instanceof RpcException failure) {
                return failure.reason() == RpcException.Reason.NOT_SUPPORTED ? fallback.get() : failedFuture(failure.toClusterException());
            }
            return failedFuture(ClusterException.of(cause));
        });
    }
}
