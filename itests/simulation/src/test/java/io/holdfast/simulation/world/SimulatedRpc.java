package io.holdfast.simulation.world;

import io.holdfast.model.PeerId;
import io.holdfast.model.msgpack.MsgpackCodec;
import io.holdfast.spi.rpc.Outcome;
import io.holdfast.spi.rpc.Rpc;
import io.holdfast.spi.rpc.RpcEndpoint;
import io.holdfast.spi.rpc.RpcException;
import io.holdfast.spi.rpc.RpcMethod;
import io.holdfast.spi.stream.Feed;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** One peer's RPC over the simulated network. Arguments and replies pass through their real codecs. */
final class SimulatedRpc implements Rpc {
    private final World world;
    private final Peer self;
    private final Map<String, RpcEndpoint.Handler<?, ?>> handlers = new HashMap<>();

    SimulatedRpc(World world, Peer self) {
        this.world = world;
        this.self = self;
    }

    void serve(RpcEndpoint endpoint) {
        endpoint.handlers().forEach(handler -> handlers.put(handler.method().path(), handler));
    }

    @Override
    public <A, R> CompletableFuture<R> call(PeerId peer, RpcMethod.Unary<A, R> method, A argument, Duration limit) {
        Peer to = world.machine(peer).peer();
        A sent = copy(method.argument(), argument);
        return world.network().exchange(self, to, limit, () -> ((RpcEndpoint.UnaryHandler<A, R>) handler(to, method)).answer()
                .apply(self.id(), sent).thenApply(reply -> copy(method.reply(), reply)));
    }

    @Override
    public <A, R> Feed<R> stream(PeerId peer, RpcMethod.Streaming<A, R> method, Feed<A> arguments, Duration limit) {
        Peer to = world.machine(peer).peer();
        Feed<A> sent = new RemoteFeed<>(to, self, method.argument(), limit, () -> arguments);
        return new RemoteFeed<>(self, to, method.reply(), limit,
                () -> ((RpcEndpoint.StreamHandler<A, R>) handler(to, method)).answer().apply(self.id(), sent));
    }

    @Override
    public <A, R> CompletionStage<Map<PeerId, Outcome<R>>> broadcast(Collection<PeerId> peers, RpcMethod.Unary<A, R> method, A argument,
            Duration limit) {
        throw new UnsupportedOperationException("no simulated component broadcasts, but found " + method.path());
    }

    @SuppressWarnings("unchecked")
    private <A, R> RpcEndpoint.Handler<A, R> handler(Peer to, RpcMethod<A, R> method) {
        RpcEndpoint.Handler<?, ?> handler = to.rpc().handlers.get(method.path());
        if (handler == null || world.machine(self.id()).isRetired()) {
            throw new CompletionException(new RpcException(
                    handler == null ? RpcException.Reason.NOT_SUPPORTED : RpcException.Reason.NOT_AUTHORIZED, method.path()));
        }
        return (RpcEndpoint.Handler<A, R>) handler;
    }

    private static <T> T copy(MsgpackCodec<T> codec, T value) {
        return codec.decode(codec.encode(value));
    }

    /** A feed of another peer, which opens at the first read. */
    private final class RemoteFeed<T> implements Feed<T> {
        private final Peer reader;
        private final Peer owner;
        private final MsgpackCodec<T> codec;
        private final Duration limit;
        private final Supplier<? extends Feed<T>> opener;
        private Feed<T> source;

        RemoteFeed(Peer reader, Peer owner, MsgpackCodec<T> codec, Duration limit, Supplier<? extends Feed<T>> opener) {
            this.reader = reader;
            this.owner = owner;
            this.codec = codec;
            this.limit = limit;
            this.opener = opener;
        }

        @Override
        public CompletionStage<List<T>> next(int max) {
            return world.network().exchange(reader, owner, limit, () -> {
                source = source == null ? opener.get() : source;
                return source.next(max).thenApply(batch -> batch.stream().map(element -> copy(codec, element)).toList());
            });
        }

        @Override
        public void close() {
            if (source != null) {
                owner.process().after(1, source::close);
            }
        }
    }
}
