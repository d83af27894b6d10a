package io.holdfast.cluster.internal.members;

import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.PeerRepoGc;
import io.holdfast.model.RepoStat;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.rpc.RpcException;
import io.holdfast.spi.rpc.RpcException.Reason;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.spi.stream.Feeds;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Garbage collection of the members' daemons, one after another, so that not all are busy at the same time. Source: IPFS Cluster 1.1.6,
 * cluster.go.
 */
public final class MemberGc {
    /** A collection may go through very much. */
    private static final Duration LIMIT = Duration.ofHours(24);
    private static final RepoStat NOTHING = new RepoStat(0, 0);

    private final Node node;
    private final Peers peers;
    private final Part<IpfsConnector> ipfs;

    public MemberGc(Node node, Peers peers, Part<IpfsConnector> ipfs) {
        this.node = node;
        this.peers = peers;
        this.ipfs = ipfs;
    }

    /** The daemon beside this peer; fails when it does. */
    public CompletionStage<PeerRepoGc> own() {
        ListedKeys listed = new ListedKeys();
        return ipfs.call(c -> Feeds.toList(Feeds.map(c.repoGc(), line -> listed.admits(line) ? line : null)))
                .thenApply(keys -> new PeerRepoGc(node.id(), node.peername(), keys, listed.notice()));
    }

    /** Those of all members; one that fails has the error inside, one that may not be asked is left out. */
    public CompletionStage<Map<PeerId, PeerRepoGc>> all() {
        return peers.members().thenCompose(members -> {
            Map<PeerId, PeerRepoGc> all = new LinkedHashMap<>();
            ListedKeys listed = new ListedKeys();
            CompletionStage<Void> last = CompletableFuture.completedFuture(null);
            for (PeerId member : members) {
                last = last.thenCompose(v -> collect(member, all, listed));
            }
            return last.thenApply(v -> all);
        });
    }

    /** Size and limit of all daemons that answer. */
    public CompletionStage<RepoStat> sizes() {
        return peers.members().thenCompose(members -> {
            List<CompletableFuture<RepoStat>> all = members.stream().map(this::size).toList();
            return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).thenApply(v -> all.stream().map(CompletableFuture::join)
                    .reduce(NOTHING, (a, b) -> new RepoStat(a.repoSize() + b.repoSize(), a.storageMax() + b.storageMax())));
        });
    }

    private CompletableFuture<RepoStat> size(PeerId member) {
        CompletionStage<RepoStat> one = member.equals(node.id()) ? ipfs.call(IpfsConnector::repoStat)
                : peers.call(member, RpcMethods.IPFS_REPO_STAT, null);
        return one.exceptionally(e -> NOTHING).toCompletableFuture();
    }

    private CompletionStage<Void> collect(PeerId member, Map<PeerId, PeerRepoGc> all, ListedKeys listed) {
        CompletionStage<PeerRepoGc> one =
                member.equals(node.id()) ? own() : peers.call(member, RpcMethods.CLUSTER_REPO_GC_LOCAL, null, LIMIT);
        return one.handle((gc, e) -> {
            if (e == null) {
                all.put(member, listed.shorten(gc));
                return null;
            }
            RpcException failure = Peers.failure(e);
            if (failure.reason() != Reason.NOT_AUTHORIZED) {
                String name = member.equals(node.id()) ? node.peername() : "";
                all.put(member, new PeerRepoGc(member, name, List.of(), ClusterException.of(e).getMessage()));
            }
            return null;
        });
    }
}
