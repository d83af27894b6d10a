package io.holdfast.rpc.internal;

import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.rpc.RpcMethod;
import io.holdfast.spi.rpc.RpcMethods;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which calls of other peers are served. A trusted method needs the trust of the consensus, unless this class names an exception.
 * The decision waits during a swap of the consensus, and fails if none serves.
 */
@NullMarked
final class CallPolicy {
    /** Trusted methods that change nothing and carry no blocks. With raft, the secret is enough to call them, as in IPFS Cluster. */
    private static final Set<String> READS = Stream.<RpcMethod<?, ?>>of(RpcMethods.CLUSTER_PEERS, RpcMethods.TRACKER_STATUS,
            RpcMethods.TRACKER_STATUS_ALL, RpcMethods.TRACKER_STATUS_ALL_ORDERED, RpcMethods.TRACKER_STATUS_QUERY,
            RpcMethods.TRACKER_STATUS_COUNTS, RpcMethods.IPFS_REPO_STAT, RpcMethods.IPFS_SWARM_PEERS, RpcMethods.MONITOR_OWN_METRICS)
            .map(RpcMethod::path).collect(Collectors.toUnmodifiableSet());

    private final PeerId self;
    private final boolean hasSecret;
    private final Part<Consensus> consensus;

    CallPolicy(PeerId self, boolean hasSecret, Part<Consensus> consensus) {
        this.self = self;
        this.hasSecret = hasSecret;
        this.consensus = consensus;
    }

    /** Decides before the argument is read. A unary call must also pass {@link #allowsArgument}. */
    CompletionStage<Boolean> allowsMethod(PeerId caller, RpcMethod<?, ?> method) {
        return switch (method.access()) {
            case OPEN -> CompletableFuture.completedFuture(true);
            case TRUSTED -> READS.contains(method.path()) || isUnary(method, RpcMethods.CONSENSUS_ADD_PEER)
                    ? isTrustedOrHasRaftSecret(caller)
                    : isTrusted(caller);
            case CLOSED -> CompletableFuture.completedFuture(false);
        };
    }

    /**
     * Limits a non-member to the two calls of a join. It first asks this peer to add its own ID, which changes nothing and shows that the
     * cluster takes changes. Then it asks to be added itself.
     */
    CompletionStage<Boolean> allowsArgument(PeerId caller, RpcMethod<?, ?> method, @Nullable Object argument) {
        boolean needsTrust = (isUnary(method, RpcMethods.CONSENSUS_ADD_PEER) && !self.equals(argument))
                || (isUnary(method, RpcMethods.CLUSTER_PEER_ADD) && !caller.equals(argument));
        return needsTrust ? isTrusted(caller) : CompletableFuture.completedFuture(true);
    }

    private static boolean isUnary(RpcMethod<?, ?> method, RpcMethod<?, ?> expected) {
        return method instanceof RpcMethod.Unary && method.name().equals(expected.name()) && method.service().equals(expected.service());
    }

    private CompletionStage<Boolean> isTrusted(PeerId caller) {
        return consensus.call(c -> c.checkTrust(caller));
    }

    /** The host has checked the caller's secret. A consensus with a log is raft. */
    private CompletionStage<Boolean> isTrustedOrHasRaftSecret(PeerId caller) {
        return consensus.call(c -> c.isTrusted(caller) || (hasSecret && c.log().isPresent())
                ? CompletableFuture.completedFuture(true)
                : c.checkTrust(caller));
    }
}
