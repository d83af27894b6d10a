package io.holdfast.consensus.raft.internal;

import io.holdfast.consensus.raft.internal.compare.ComparisonStatus;
import io.holdfast.consensus.raft.internal.former.FormerPinsets;
import io.holdfast.consensus.raft.internal.log.RaftLog;
import io.holdfast.consensus.raft.internal.net.PeerLinks;
import io.holdfast.consensus.raft.internal.net.Whiteboard;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.PinsetComparison;
import io.holdfast.spi.consensus.PinsetListener;
import io.holdfast.spi.host.Host;
import io.holdfast.spi.host.PeerStore;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.state.State;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This peer's seat among the members: taken, on the way there, or none, when it is to join a cluster or was removed from one. It goes
 * from one to another on a thread of its own, one at a time.
 */
final class Seat {
    static final String NONE = "this peer is no member of a cluster yet: it joins one by daemon --bootstrap, or by holdfast:join in the console";
    static final String REMOVED = "this peer was removed from its cluster: it joins one again by daemon --bootstrap, or by holdfast:join in the console";
    private static final String STOPPED = "the consensus is stopped";
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    /** Until the log of a peer that was stopped is closed. */
    private static final Duration END = Duration.ofSeconds(5);
    private static final long LOOK_MILLIS = 50;
    /** Looks until another question. */
    private static final int ASK_AGAIN = 20;
    private static final Logger LOG = LoggerFactory.getLogger(Seat.class);

    private final Node node;
    private final RaftSettings settings;
    private final Host host;
    private final Whiteboard whiteboard;
    private final State state;
    private final PinsetListener told;
    private final FormerPinsets former;
    private final ComparisonStatus comparisons;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(r -> new Thread(r, "holdfast-consensus-raft-seat"));
    private volatile RaftPeer peer;
    private volatile String why = STOPPED;
    private RaftFolder folder;
    private boolean stopped;
    private final ReopenDelay reopenDelay = new ReopenDelay(System::nanoTime);

    Seat(Node node, RaftSettings settings, Host host, Whiteboard whiteboard, State state, PinsetListener told,
            FormerPinsets former, ComparisonStatus comparisons) {
        this.node = node;
        this.settings = settings;
        this.host = host;
        this.whiteboard = whiteboard;
        this.state = state;
        this.told = told;
        this.former = former;
        this.comparisons = comparisons;
    }

    /** Who takes part; null = nobody, see {@link #why}. */
    RaftPeer peer() {
        return peer;
    }

    ClusterException.NotReady why() {
        return new ClusterException.NotReady(why, RETRY_AFTER);
    }

    /** Opens the log there is, or founds, unless this peer is to join. */
    synchronized void start() throws Exception {
        folder = new RaftFolder(LogLocation.choose(node.data(), settings.folder()), settings.backups());
        boolean joins = folder.isNew() && !node.bootstrap().isEmpty();
        List<String> founders = joins ? List.of() : folder.members(configured());
        if (joins || founders.isEmpty() && folder.isEmpty()) {
            why = NONE;
            LOG.info("{}", why);
            return;
        }
        try {
            sit(founders);
        } catch (StateBinding.ForeignStateException e) {
            // the consensus still starts, because it must tell the node not to serve this pinset
            why = e.getMessage();
            comparisons.compared(PinsetComparison.Result.DIFFERS, why, false);
        }
    }

    /** As {@link io.holdfast.spi.consensus.Consensus#reasonToKeep}. A removed peer has the pinset that it left with. */
    Optional<String> reasonToKeep(Cid cid) {
        RaftPeer now = peer;
        if (now == null && !why.equals(REMOVED)) {
            return Optional.of(why);
        }
        Optional<String> doubt = now == null ? Optional.empty() : now.comparer().reasonToKeep();
        return doubt.isPresent() ? doubt : former.reasonToKeep(cid);
    }

    /** As {@link io.holdfast.spi.consensus.Consensus#releaseFormerPins}. */
    CompletionStage<Void> releaseFormerPins() {
        return call(() -> {
            former.release();
            return null;
        });
    }

    private Set<String> configured() {
        Set<String> configured = new TreeSet<>(settings.peers().stream().map(PeerId::toString).toList());
        configured.add(node.id().toString());
        return configured;
    }

    private RaftPeer sit(List<String> founders) throws Exception {
        RaftLog log = folder.open(node.id(), founders, state);
        try {
            if (!MemberRaft.isRemoved(node.id().toString(), log)) {
                return begin(log, founders);
            }
        } catch (Exception | Error e) {
            close(log);
            throw e;
        }
        close(log);
        putAside();
        return null;
    }

    private void close(RaftLog log) throws IOException {
        try {
            log.close();
        } finally {
            folder.release();
        }
    }

    private RaftPeer begin(RaftLog log, List<String> founders) throws Exception {
        RaftPeer next = new RaftPeer(node.id(), settings, folder, log, founders, host, whiteboard, state, told, former, comparisons);
        next.onRemoved(() -> later(() -> removed(next)));
        next.onFailure(reason -> later(() -> reopenLater(next, reason)));
        reopenDelay.begins();
        next.start();
        peer = next;
        return next;
    }

    private void later(Runnable work) {
        try {
            thread.execute(work);
        } catch (RejectedExecutionException e) {
            LOG.debug("stopped: the next start goes on from here");
        }
    }

    private synchronized void reopenLater(RaftPeer failed, String reason) {
        Duration delay = reopenDelay.next();
        CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS).execute(() -> later(() -> reopen(failed, reason)));
    }

    /** Begins again with what is on the disk, as after a restart. Until then this peer can be read, and tells who the members are. */
    private void reopen(RaftPeer failed, String reason) {
        failed.stop(reason);
        // not under the lock: whoever stops this need not wait for it
        boolean ended = failed.awaitEnd(END);
        synchronized (this) {
            if (stopped || peer != failed) {
                return;
            }
            try {
                if (!ended) {
                    throw new IllegalStateException("it has not ended within " + END.toSeconds() + " s");
                }
                peer = sit(folder.members(configured()));
                LOG.info("raft begins again. It had ended: {}", reason);
            } catch (Exception e) {
                LOG.warn("raft cannot begin again yet: {}", e.getMessage());
                reopenLater(failed, reason);
            }
        }
    }

    private synchronized void removed(RaftPeer which) {
        if (stopped || peer != which) {
            return;
        }
        why = REMOVED;
        try {
            end(which);
            putAside();
        } catch (IOException | ClusterException e) {
            LOG.error("this peer was removed from its cluster, but its log could not be put aside: {}; that is tried again at the next start",
                    e.getMessage());
        }
    }

    private void putAside() throws IOException {
        why = REMOVED;
        folder.beginAnew();
        LOG.warn("{}. Its raft log is in {}; its pinset stays as it was, and changes no more", REMOVED, folder.latest());
    }

    /** Stops this one, with the reason that there is now. */
    private void end(RaftPeer which) {
        peer = null;
        which.stop(why);
        if (!which.awaitEnd(END)) {
            throw new ClusterException.NotReady("raft has not ended within " + END.toSeconds() + " s", RETRY_AFTER);
        }
    }

    /** As {@link io.holdfast.spi.consensus.Consensus#join}. */
    CompletionStage<Void> join(Collection<PeerId> members, Supplier<? extends CompletionStage<?>> ask) {
        return call(() -> enter(members)).thenCompose(p -> {
            if (p.isMember()) {
                return p.ties().ready();
            }
            return askUntilMember(p, ask).handle((v, e) -> e == null ? null : ClusterException.of(e))
                    .thenCompose(e -> e == null ? p.ties().ready() : failed(p, e));
        });
    }

    /**
     * Asks until this peer is a member with the log that it has now. If it was one before, with a log that it has lost, the leader may take it
     * for its former self until the two are connected, and add nothing.
     */
    private CompletionStage<?> askUntilMember(RaftPeer entering, Supplier<? extends CompletionStage<?>> ask) {
        return ask.get().thenCompose(v -> learned(entering, ASK_AGAIN)).thenCompose(is -> is ? CompletableFuture.completedFuture(null)
                : askUntilMember(entering, ask));
    }

    /** Whether the entry that makes it a member comes, looking so many times; also when it is given up. */
    private CompletionStage<Boolean> learned(RaftPeer entering, int looks) {
        if (entering.isMember() || entering != peer || looks == 0) {
            return CompletableFuture.completedFuture(looks > 0);
        }
        return CompletableFuture.supplyAsync(() -> null, CompletableFuture.delayedExecutor(LOOK_MILLIS, TimeUnit.MILLISECONDS))
                .thenCompose(v -> learned(entering, looks - 1));
    }

    private <T> CompletableFuture<T> call(Callable<T> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        try {
            thread.execute(() -> {
                try {
                    done.complete(work.call());
                } catch (Exception | Error e) {
                    done.completeExceptionally(ClusterException.of(e));
                }
            });
        } catch (RejectedExecutionException e) {
            done.completeExceptionally(why());
        }
        return done;
    }

    private synchronized RaftPeer enter(Collection<PeerId> members) throws Exception {
        if (stopped) {
            throw why();
        }
        List<PeerId> others = members.stream().filter(p -> !p.equals(node.id())).toList();
        if (peer != null && peer.isMember() && peer.isFounded() && peer.peers().size() > 1) {
            if (peer.peers().stream().noneMatch(others::contains)) {
                throw new ClusterException.Refused("this peer is a member of a cluster already, with " + peer.peers() + ": it has to be removed there first");
            }
            LOG.info("this peer is a member of that cluster already");
            return peer;
        }
        checkRaft(others);
        if (peer != null && peer.isMember()) {
            // of a cluster of its own, or of none yet
            why = NONE;
            end(peer);
            folder.beginAnew(state);
        }
        RaftPeer entering = peer == null ? approach() : peer;
        entering.ties().approach(others);
        return entering;
    }

    /** Before this peer gives up anything for them. */
    private void checkRaft(List<PeerId> others) {
        List<PeerStore.Identity> known = others.stream().flatMap(p -> host.peerStore().identity(p).stream()).toList();
        if (!known.isEmpty() && known.stream().noneMatch(i -> i.protocols().contains(PeerLinks.PROTOCOL))) {
            throw new ClusterException.NotReady("none of " + others + " takes part in raft now: they do not speak " + PeerLinks.PROTOCOL, RETRY_AFTER);
        }
    }

    /** With what it has of a cluster's log when that was interrupted, else with none; the pins of another life are put aside. */
    private RaftPeer approach() throws Exception {
        if (folder.isNew() || folder.isEmpty() && (state.position() > 0 || state.count() > 0)) {
            folder.beginAnew(state);
        }
        RaftPeer entering = sit(folder.members(Set.of()));
        if (entering == null) {
            folder.beginAnew(state);
            entering = sit(List.of());
        }
        return entering;
    }

    /** When nothing was done this peer leaves those it is in touch with; if it may have become a member, it stays. */
    private CompletionStage<Void> failed(RaftPeer which, ClusterException failure) {
        if (failure instanceof ClusterException.Indeterminate || failure instanceof ClusterException.Internal) {
            return CompletableFuture.failedFuture(failure);
        }
        return call(() -> {
            giveUp(which);
            return null;
        }).handle((v, e) -> {
            throw failure;
        });
    }

    private synchronized void giveUp(RaftPeer which) {
        if (!stopped && peer == which && !which.isMember()) {
            why = NONE;
            end(which);
        }
    }

    /** Bounded; idempotent. */
    synchronized void stop() {
        stopped = true;
        why = STOPPED;
        thread.shutdown();
        RaftPeer last = peer;
        if (last != null) {
            last.stop(STOPPED);
        }
    }

    /** Whether it is stopped, and nothing of it goes on in the background any more. */
    boolean hasEnded() {
        RaftPeer last = peer;
        return thread.isTerminated() && (last == null || last.hasEnded());
    }
}
