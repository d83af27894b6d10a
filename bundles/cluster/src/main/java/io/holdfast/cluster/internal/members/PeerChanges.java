package io.holdfast.cluster.internal.members;

import io.holdfast.model.ClusterException;
import io.holdfast.model.Id;
import io.holdfast.model.IpfsId;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.rpc.RpcException;
import io.holdfast.spi.rpc.RpcMethods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Peers that come and go. The consensus decides who is a member; here is what is said around that. Source: IPFS Cluster 1.1.6, cluster.go
 * ({@code PeerAdd}, {@code PeerRemove}, {@code Join}). Differs: a new member that cannot be asked who it is was added all the same.
 */
public final class PeerChanges {
    // the new member gets all there is first
    private static final Duration JOIN = Duration.ofMinutes(5);

    private static final Logger LOG = LoggerFactory.getLogger(PeerChanges.class);

    private final PeerId self;
    private final Peers peers;
    private final Part<Consensus> consensus;
    private final Supplier<CompletionStage<Id>> own;
    private final Supplier<CompletionStage<Void>> forget;

    /**
     * For one peer.
     *
     * @param own    who this peer is
     * @param forget drops what the cluster that it leaves has told it
     */
    public PeerChanges(PeerId self, Peers peers, Part<Consensus> consensus, Supplier<CompletionStage<Id>> own,
            Supplier<CompletionStage<Void>> forget) {
        this.self = self;
        this.peers = peers;
        this.consensus = consensus;
        this.own = own;
        this.forget = forget;
    }

    public CompletionStage<Id> add(PeerId peer) {
        return consensus.call(c -> c.addPeer(peer)).thenCompose(v -> ask(peer)).thenApply(id -> {
            keep(id.addresses());
            return id;
        });
    }

    public CompletionStage<Void> remove(PeerId peer) {
        return consensus.call(c -> c.rmPeer(peer));
    }

    private CompletionStage<Id> ask(PeerId peer) {
        if (peer.equals(self)) {
            return own.get();
        }
        return peers.call(peer, RpcMethods.CLUSTER_ID, null).handle((id, e) -> e == null ? withThisPeer(id) : unreachable(peer, e));
    }

    /** It may not have heard of this one yet. */
    private Id withThisPeer(Id id) {
        List<PeerId> members = new ArrayList<>(id.clusterPeers() == null ? List.of() : id.clusterPeers());
        if (!members.contains(self)) {
            members.add(self);
        }
        return new Id(id.id(), id.addresses(), members, id.clusterPeersAddresses(), id.version(), id.commit(), id.rpcProtocolVersion(),
                id.error(),
                id.ipfs(), id.peername());
    }

    private static Id unreachable(PeerId peer, Throwable e) {
        return new Id(peer, null, null, null, "", "", "", plain(e).getMessage(), IpfsId.failed(""), "");
    }

    public CompletionStage<Void> join(Multiaddr address) {
        PeerId peer = address.peer().orElseThrow(() -> new ClusterException.Invalid(
                "found " + address + ", expected the address of a peer, which ends with /p2p/<peer ID>"));
        if (peer.equals(self)) {
            return CompletableFuture.completedFuture(null);
        }
        return peers.reach(peer, address).thenCompose(v -> plain(peers.call(peer, RpcMethods.CLUSTER_ID, null)))
                .thenCompose(id -> enter(peer, id));
    }

    /** Learns who its members are and where, so that it needs this one no more than the others. */
    private CompletionStage<Void> enter(PeerId peer, Id id) {
        Set<PeerId> members = new LinkedHashSet<>(Set.of(peer));
        members.addAll(id.clusterPeers() == null ? List.of() : id.clusterPeers());
        keep(id.addresses());
        keep(id.clusterPeersAddresses());
        return checkTakesMembers(peer).thenCompose(
                v -> members.contains(self) ? CompletableFuture.completedFuture(null) : forget.get()).thenCompose(
                        v -> consensus.call(c -> c.join(members, () -> plain(peers.call(peer, RpcMethods.CLUSTER_PEER_ADD, self, JOIN)))));
    }

    /** Asks a member to add itself, which changes nothing. The answer comes before this peer gives up its pinset. */
    private CompletionStage<Void> checkTakesMembers(PeerId member) {
        return peers.call(member, RpcMethods.CONSENSUS_ADD_PEER, member).exceptionally(e -> {
            if (Peers.failure(e).reason() == RpcException.Reason.NOT_AUTHORIZED) {
                throw new ClusterException.Refused(
                        member + " accepts no new members: expected a member of a raft cluster that has a secret");
            }
            throw plain(e);
        });
    }

    private void keep(List<Multiaddr> addresses) {
        for (Multiaddr a : addresses == null ? List.<Multiaddr>of() : addresses) {
            a.peer().filter(p -> !p.equals(self)).ifPresent(p -> peers.remember(p, a));
        }
    }

    /** Joins the cluster of the first of these that lets it; fails as the last one does. */
    public CompletionStage<Void> joinOneOf(List<Multiaddr> addresses) {
        CompletionStage<Void> first = join(addresses.get(0));
        return addresses.size() == 1 ? first : first.handle((v, e) -> {
            if (e == null) {
                return first;
            }
            LOG.warn("could not join the cluster of the peer at {}: {}", addresses.get(0), plain(e).getMessage());
            return joinOneOf(addresses.subList(1, addresses.size()));
        }).thenCompose(last -> last);
    }

    private static <T> CompletionStage<T> plain(CompletionStage<T> call) {
        return call.handle((answer, e) -> {
            if (e != null) {
                throw plain(e);
            }
            return answer;
        });
    }

    private static ClusterException plain(Throwable failure) {
        Throwable e = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return e instanceof RpcException r ? r.toClusterException() : ClusterException.of(e);
    }
}
