package io.holdfast.simulation.world;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.model.ClusterException;
import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.spi.rpc.RpcException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Carries requests between running peers. Each message has its own delay, so messages overtake each other. */
final class Network {
    private final EventLoop loop;
    /** The share of messages that are late although both machines are well. */
    private final double jitter;
    private final Set<Exchange<?>> open = new LinkedHashSet<>();

    private record Exchange<T>(Peer from, Peer to, CompletableFuture<T> reply) {
        void fail(long delay, RpcException.Reason reason) {
            from.process().after(delay, () -> reply.completeExceptionally(new RpcException(reason, to + ": " + reason)));
        }
    }

    Network(EventLoop loop) {
        this.loop = loop;
        this.jitter = loop.pick(List.of(0.0, 0.05, 0.3));
    }

    /** The milliseconds that one message takes. */
    long delay(Machine from, Machine to) {
        return from.isSlow() || to.isSlow() ? loop.between(1, 3_000) : loop.between(1, loop.chance(jitter) ? 600 : 10);
    }

    /**
     * Runs the work on another peer, and brings its result back. Failures are {@link RpcException}s. The work may go on after a failure.
     *
     * @param to null if no process runs there
     */
    <T> CompletableFuture<T> exchange(Peer from, Peer to, Duration limit, Supplier<? extends CompletionStage<T>> work) {
        Exchange<T> exchange = new Exchange<>(from, to, new CompletableFuture<>());
        if (to == null || !to.isOnline() || !from.isOnline()) {
            exchange.fail(loop.between(1, 200), RpcException.Reason.UNREACHABLE);
            return exchange.reply;
        }
        open.add(exchange);
        exchange.reply.whenComplete((reply, e) -> open.remove(exchange));
        exchange.fail(limit.toMillis(), RpcException.Reason.TIMED_OUT);
        to.process().after(delay(from.machine(), to.machine()), () -> completedFuture(work).thenCompose(Supplier::get)
                .whenComplete((reply, e) -> answer(exchange, reply, e)));
        return exchange.reply;
    }

    private <T> void answer(Exchange<T> exchange, T reply, Throwable failure) {
        if (!open.contains(exchange)) {
            return;
        }
        exchange.from.process().after(delay(exchange.from.machine(), exchange.to.machine()), () -> {
            if (failure == null) {
                exchange.reply.complete(reply);
            } else {
                // only the text of a method's failure crosses the wire
                exchange.reply.completeExceptionally(failure.getCause() instanceof RpcException refusal ? refusal
                        : new RpcException(RpcException.Reason.METHOD, ClusterException.of(failure).getMessage()));
            }
        });
    }

    /** Breaks the connections of this machine. */
    void disconnect(Machine machine) {
        for (Exchange<?> exchange : List.copyOf(open)) {
            if (exchange.from.machine() == machine || exchange.to.machine() == machine) {
                open.remove(exchange);
                exchange.fail(loop.between(1, 5_000), RpcException.Reason.BROKEN);
            }
        }
    }
}
