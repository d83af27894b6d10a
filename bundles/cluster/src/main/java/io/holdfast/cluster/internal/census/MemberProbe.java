package io.holdfast.cluster.internal.census;

import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.model.PeerId;
import io.holdfast.model.msgpack.Msgpack;
import io.holdfast.spi.rpc.RpcException;
import io.holdfast.spi.rpc.RpcMethod;
import io.holdfast.spi.rpc.RpcMethods;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Asks all members whether they and their daemons answer. Callers share the calls that are under way. Thread-safe; never blocks. */
@NullMarked
final class MemberProbe {
    /** Replies with the name of a {@link CensusMember.Health}. */
    static final RpcMethod.Unary<Void, String> HEALTH =
            new RpcMethod.Unary<>("Census", "Health", RpcMethod.Access.TRUSTED, Msgpack.NOTHING, Msgpack.TEXT);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** A member that hangs must not delay every answer by the whole timeout. This applies while its last failure is recent. */
    private static final long UNREACHABLE_WAIT_MILLIS = 250;
    private static final long RECENT = Duration.ofSeconds(15).toNanos();

    private final PeerId self;
    private final Peers peers;
    private final DaemonProbe daemon;
    private final Map<PeerId, Probe> probes = new ConcurrentHashMap<>();

    /** @param before the result of the call before this one, if that was recent */
    private record Probe(@Nullable CensusMember before, CompletableFuture<CensusMember> call, long begun) {}

    MemberProbe(PeerId self, Peers peers, DaemonProbe daemon) {
        this.self = self;
        this.peers = peers;
        this.daemon = daemon;
    }

    /** The members, ordered by ID. */
    CompletionStage<List<CensusMember>> all() {
        return peers.members().thenCompose(members -> {
            probes.keySet().retainAll(members);
            List<CompletableFuture<CensusMember>> each = members.stream().sorted().map(this::probe).toList();
            return CompletableFuture.allOf(each.toArray(CompletableFuture[]::new))
                    .thenApply(done -> each.stream().map(CompletableFuture::join).toList());
        });
    }

    private CompletableFuture<CensusMember> probe(PeerId peer) {
        CompletableFuture<CensusMember> mine = new CompletableFuture<>();
        long now = System.nanoTime();
        Probe probe = probes.compute(peer, (key, last) -> last != null && !last.call.isDone() ? last
                : new Probe(last != null && now - last.begun < RECENT ? last.call.join() : null, mine, now));
        if (probe.call.equals(mine)) {
            ask(peer).whenComplete((health, e) -> mine.complete(new CensusMember(peer, e == null ? health : CensusMember.Health.AWAY)));
        }
        return probe.before == null || probe.before.isReachable() ? probe.call
                : probe.call.copy().completeOnTimeout(probe.before, UNREACHABLE_WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<CensusMember.Health> ask(PeerId peer) {
        if (peer.equals(self)) {
            return daemon.health();
        }
        return peers.call(peer, HEALTH, null, TIMEOUT).thenApply(CensusMember.Health::valueOf).exceptionallyCompose(
                e -> Peers.failure(e).reason() == RpcException.Reason.NOT_SUPPORTED ? askOlder(peer) : CompletableFuture.failedFuture(e));
    }

    /** IPFS Cluster and older versions ask their daemon for its ID when they are asked for their own. */
    private CompletableFuture<CensusMember.Health> askOlder(PeerId peer) {
        return peers.call(peer, RpcMethods.CLUSTER_ID, null, TIMEOUT)
                .handle((id, e) -> e == null && id.ipfs().error().isEmpty() ? CensusMember.Health.UP : CensusMember.Health.DAEMON_DOWN);
    }
}
