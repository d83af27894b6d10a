package io.holdfast.consensus.raft.internal;

import io.holdfast.consensus.raft.internal.net.Circle;
import io.holdfast.consensus.raft.internal.net.ClusterId;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jgroups.Address;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What ties a peer to its cluster: which one it is, who is invited, what is asked of the members, and who waits for this one to be one. */
final class ClusterTies {
    /** Changes of the members that wait: whoever is connected may ask to be added. */
    private static final int MOST = 100;
    static final String NO_MEMBER = "this peer is no member of its cluster yet";
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    private static final Logger LOG = LoggerFactory.getLogger(ClusterTies.class);

    private final PeerId self;
    private final GuardedRaft raft;
    private final Forwarding route;
    private final Circle circle;
    private final RaftFolder folder;
    private final Executor answers;
    private final MemberRequests requests;
    private final Queue<CompletableFuture<Void>> waiting = new ConcurrentLinkedQueue<>();
    private ClusterId written = ClusterId.NONE;
    /** The members of the cluster that this peer is joining. They may call it before its log names them. */
    private volatile Set<PeerId> joining = Set.of();
    private volatile ClusterException.NotReady stopped;

    ClusterTies(PeerId self, GuardedRaft raft, Forwarding route, Circle circle, RaftFolder folder, RaftSettings settings, LongSupplier nanoTime,
            Executor answers) {
        this.self = self;
        this.raft = raft;
        this.route = route;
        this.circle = circle;
        this.folder = folder;
        this.answers = answers;
        requests = new MemberRequests(this::ask, settings, nanoTime, answers);
    }

    /** Gets in touch with these, who are to make this peer a member: until the log tells who they are, or the attempt is given up. */
    void approach(Collection<PeerId> members) {
        joining = Set.copyOf(members);
        members.forEach(p -> circle.invite(p, MemberRequests.LONGEST.multipliedBy(2)));
    }

    /** Whether this peer is joining the cluster of that member. */
    boolean isJoining(PeerId member) {
        return joining.contains(member);
    }

    /** As {@link io.holdfast.spi.consensus.Consensus#addPeer}. */
    CompletionStage<Void> add(PeerId peer) {
        return request(true, peer);
    }

    /** As {@link io.holdfast.spi.consensus.Consensus#rmPeer}. */
    CompletionStage<Void> remove(PeerId peer) {
        return request(false, peer);
    }

    private CompletionStage<Void> request(boolean add, PeerId peer) {
        return requests.count() < MOST ? requests.request(add, peer) : CompletableFuture.failedFuture(
                new ClusterException.NotReady("too many changes of the members at once: " + MOST, RETRY_AFTER));
    }

    private CompletableFuture<Void> ask(boolean add, PeerId peer) {
        Address leader = route.leader();
        String missing = leader == null ? "there is no leader" : !raft.isMember() ? NO_MEMBER : circle.id().isNone() ? "there is no cluster yet" : null;
        if (missing != null) {
            return CompletableFuture.failedFuture(new ClusterException.NotReady(missing, RETRY_AFTER));
        }
        if (!add) {
            return route.remove(leader, peer.toString());
        }
        // not before there is a cluster: this peer would take its guest's for its own
        circle.invite(peer, MemberRequests.LONGEST);
        return route.add(leader, peer.toString());
    }

    /** Completes when this peer takes changes; fails when it is stopped before. */
    CompletionStage<Void> ready() {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        waiting.add(ready);
        if (stopped != null) {
            ready.completeExceptionally(stopped);
        }
        return ready;
    }

    /** To be called every now and then. */
    void look(boolean isReady) {
        requests.tick();
        identify();
        if (raft.isMember()) {
            joining = Set.of();
        }
        for (CompletableFuture<Void> next = isReady ? waiting.poll() : null; next != null; next = waiting.poll()) {
            CompletableFuture<Void> ready = next;
            answers.execute(() -> ready.complete(null));
        }
    }

    /** The log says which cluster it is of, or another member did: that is kept. */
    private void identify() {
        if (!circle.id().equals(written)) {
            written = circle.id();
            LOG.info("this peer's log is of cluster {}", written);
            try {
                folder.cluster(written);
            } catch (IOException e) {
                // the next start learns it from its log or the other members
                LOG.warn("which cluster this is could not be written down: {}", e.getMessage());
            }
        }
    }

    /** This peer is no member any more. */
    void removed() {
        requests.removed(self);
    }

    /** Answers all. Idempotent. */
    void stop(ClusterException.NotReady why) {
        stopped = why;
        requests.stop(why);
        waiting.forEach(w -> w.completeExceptionally(why));
    }
}
