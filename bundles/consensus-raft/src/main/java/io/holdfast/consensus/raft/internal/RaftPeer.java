package io.holdfast.consensus.raft.internal;

import io.holdfast.consensus.raft.internal.compare.ComparisonStatus;
import io.holdfast.consensus.raft.internal.compare.DigestExchange;
import io.holdfast.consensus.raft.internal.compare.DigestSamples;
import io.holdfast.consensus.raft.internal.compare.PinsetComparer;
import io.holdfast.consensus.raft.internal.former.FormerPinsets;
import io.holdfast.consensus.raft.internal.log.RaftLog;
import io.holdfast.consensus.raft.internal.net.Circle;
import io.holdfast.consensus.raft.internal.net.ClusterId;
import io.holdfast.consensus.raft.internal.net.PeerLinks;
import io.holdfast.consensus.raft.internal.net.RaftStack;
import io.holdfast.consensus.raft.internal.net.Whiteboard;
import io.holdfast.consensus.raft.internal.snapshot.Snapshots;
import io.holdfast.jgroups.LazyLog;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.consensus.LogStatus;
import io.holdfast.spi.consensus.PinsetListener;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.host.Host;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jgroups.JChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One member while it runs: its log, its channel, and the threads that look after them. */
final class RaftPeer {
    private static final Logger LOG = LoggerFactory.getLogger(RaftPeer.class);
    private static final String CLUSTER = "holdfast-raft";
    private static final int MOST_IN_FLIGHT = 10_000;
    private static final long TICK_MILLIS = 50;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    /** How long a stop lets what has begun end. */
    private static final long PATIENCE_MILLIS = 1_000;
    /** How long a stop lets the channel be left: with a member that is dead but not missed yet it takes longer. */
    private static final long LEAVING_MILLIS = 2_000;
    private static final long TICKER_END_MILLIS = 20_000;
    private static final LongSupplier CLOCK = System::nanoTime;

    private final RaftFolder folder;
    private final PeersFile peersFile;
    private final State state;
    private final Applied applied = new Applied();
    private final ClusterRaft raft;
    private final Circle circle;
    private final PeerLinks links;
    private final JChannel channel;
    private final Forwarding route;
    private final Proposals proposals;
    private final Changes changes;
    private final ClaimSupport claims;
    private final ClusterTies ties;
    private final LeaderWatch watch;
    private final Snapshots snapshots;
    private final PinsetComparer comparer;
    private final Whiteboard whiteboard;
    private final ExecutorService answers = thread("answers");
    private final ExecutorService life = thread("channel");
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor(r -> new Thread(r, "holdfast-consensus-raft-watch"));
    private volatile boolean stopping;
    private volatile boolean removed;
    // what ended it; null while it goes on
    private volatile String failure;
    private volatile Consumer<String> onFailure = why -> { };
    private volatile Known known = new Known(List.of(), List.of());
    // on the life thread
    private AutoCloseable snapshotHandler = () -> { };
    private AutoCloseable digestHandler = () -> { };

    /**
     * Takes part with this log.
     *
     * @param log     open; closed when this is stopped or cannot be made
     * @param members that it begins with when it is empty
     */
    RaftPeer(PeerId self, RaftSettings settings, RaftFolder folder, RaftLog log, List<String> members, Host host, Whiteboard whiteboard,
            State state, PinsetListener told, FormerPinsets former, ComparisonStatus comparisons) throws Exception {
        this.folder = folder;
        this.peersFile = folder.peersFile();
        this.state = state;
        this.whiteboard = whiteboard;
        LazyLog.use();
        try {
            raft = new ClusterRaft(log, settings, CLOCK);
            applied.advance(state.position());
            DigestSampler sampler = new DigestSampler(state, applied, new DigestSamples());
            PinsetMachine machine = new PinsetMachine(state, sampler.before(told), sampler::reached);
            claims = machine.claims();
            raft.raftId(self.toString()).members(members).stateMachine(machine);
            circle = new Circle(log.lastAppended() == 0 ? ClusterId.NONE : folder.cluster(), raft::cluster, this::peers, CLOCK);
            links = new PeerLinks(host, whiteboard, circle, settings.network(), CLOCK);
            GuardedElection election = new GuardedElection();
            election.voteTimeout(settings.election().toMillis());
            channel = RaftStack.channel(self, links, links::wanted, settings.heartbeat(), settings.lease().dividedBy(4), election,
                    new ToEachMember(raft), raft);
            route = new Forwarding(channel, raft, applied, this::leaderChanged);
            channel.setReceiver(route);
            claims.read(state);
            route.announce(claims.isSupported());
            proposals = new Proposals(route, MOST_IN_FLIGHT, settings.network(), CLOCK, this::answer);
            changes = new Changes(proposals, () -> route.leader() != null, raft::commitIndex, settings, MOST_IN_FLIGHT, CLOCK, this::answer);
            ties = new ClusterTies(self, raft, route, circle, folder, settings, CLOCK, this::answer);
            watch = new LeaderWatch(raft, election, links, route::leader, channel::getView, settings, CLOCK);
            raft.onMembers(now -> LOG.info("the members are {}", now));
            snapshots = new Snapshots(folder.snapshots(), state, raft, host, settings.snapshots(), this::mayRead);
            comparer = new PinsetComparer(new ComparedRaft(self, raft, snapshots, sampler, this::peers, this::isCaughtUp), state,
                    sampler.samples(), former, comparisons, host, settings.waitForLeader(), CLOCK);
            raft.onOffer((leader, first) -> snapshots.offered(PeerId.parse(Member.peer(Member.of(leader))), first));
            raft.onLeader(this::leaderChanged);
            raft.onHalt(e -> halt(e.getMessage()));
        } catch (Exception | Error e) {
            log.close();
            throw e;
        }
    }

    private static ExecutorService thread(String name) {
        return Executors.newSingleThreadExecutor(r -> new Thread(r, "holdfast-consensus-raft-" + name));
    }

    /** Joins the others, in the background. */
    void start() {
        life.execute(() -> {
            try {
                snapshots.start();
                snapshotHandler = whiteboard.handle(Snapshots.PROTOCOL, snapshots.handler());
                // before the others see this peer, or they would take it for an older version
                digestHandler = whiteboard.handle(DigestExchange.PROTOCOL, comparer.handler());
                channel.connect(CLUSTER);
            } catch (Exception e) {
                LOG.error("raft does not start: {}", e.getMessage(), e);
                halt("raft did not start: " + e.getMessage());
            }
        });
        ticker.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        comparer.start();
    }

    private void answer(Runnable answer) {
        try {
            answers.execute(answer);
        } catch (RejectedExecutionException e) {
            // only after stop(): then there is nothing left to hold up
            answer.run();
        }
    }

    private void leaderChanged() {
        try {
            ticker.execute(this::followLeader);
        } catch (RejectedExecutionException e) {
            LOG.debug("stopped: who leads does not matter any more");
        }
    }

    private void followLeader() {
        route.greet();
        Object leader = route.leader();
        LOG.debug("the leader is {}", leader);
        route.forget(leader);
        proposals.leaderIs(leader);
        changes.advance();
    }

    /** Another State serves, or the same one was opened again. Does not block. */
    void stateServes() {
        try {
            ticker.execute(this::readClaimSupport);
            ticker.execute(this::bindState);
            ticker.execute(raft::replay);
        } catch (RejectedExecutionException e) {
            LOG.debug("stopped: the next start looks where the state stands");
        }
    }

    private void readClaimSupport() {
        try {
            claims.read(state);
            route.announce(claims.isSupported());
            route.greet();
        } catch (ClusterException e) {
            LOG.debug("cannot tell whether the State supports claims; the next State will be checked: {}", e.getMessage());
        }
    }

    private void bindState() {
        try {
            if (!stopping) {
                folder.binding(raft.durable()).bind(state);
            }
        } catch (IOException | ClusterException e) {
            LOG.warn("cannot record which State the raft log belongs to: {}", e.getMessage());
        }
    }

    private void tick() {
        try {
            proposals.expire();
            changes.tick();
            watch.look();
            recordMembers();
            ties.look(isReady());
            links.tidy();
            if (raft.isBehind()) {
                raft.catchUp();
            }
        } catch (RuntimeException e) {
            LOG.error("raft's watch: {}", e.getMessage(), e);
        }
    }

    /** Removes a member. Updates the {@link PeersFile} before it answers, so the caller can switch the consensus at once. */
    CompletionStage<Void> remove(PeerId peer) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        ties.remove(peer).thenRun(this::recordMembers).whenComplete((v, e) -> {
            if (e == null) {
                done.complete(null);
            } else {
                done.completeExceptionally(ClusterException.of(e));
            }
        });
        return done;
    }

    /** Brings the {@link PeersFile} up to date. A leaving peer keeps its list until its removal is committed. */
    private synchronized void recordMembers() {
        if (removed) {
            peersFile.update(List.of());
        } else if (isMember() && isFounded()) {
            peersFile.update(raft.peers());
        } else if (!peersFile.exists()) {
            // only a folder of version 0.1.0 lacks the file
            peersFile.update(List.of());
        }
    }

    /** A peer that cannot keep a promise must not be asked for one, so it leaves the others. Must not block. */
    private void halt(String why) {
        failure = why;
        changes.stop(new ClusterException.NotReady(why, RETRY_AFTER));
        ties.stop(new ClusterException.NotReady(why, RETRY_AFTER));
        try {
            life.execute(channel::close);
        } catch (RejectedExecutionException e) {
            LOG.debug("it is being stopped anyway");
        }
        onFailure.accept(why);
    }

    /**
     * Calls this when raft cannot start, or has ended because its log failed; must not block. Then this should be stopped, and another one
     * begun with what is on the disk.
     */
    void onFailure(Consumer<String> listener) {
        onFailure = listener;
    }

    CompletionStage<Void> submit(PinChange change) {
        ClusterException.NotReady why = whyNot();
        return why == null ? changes.submit(change) : CompletableFuture.failedFuture(why);
    }

    CompletionStage<Void> move(Reallocation move) {
        ClusterException.NotReady why = whyNot();
        return why == null ? changes.move(move) : CompletableFuture.failedFuture(why);
    }

    CompletionStage<Void> request(RequestChange change) {
        ClusterException.NotReady why = whyNot();
        return why == null ? changes.request(change) : CompletableFuture.failedFuture(why);
    }

    /** Before the first change of claims this peer must be up to date, or it might not know all members. */
    boolean supportsClaims() {
        boolean isEnabled = claims.isEnabled();
        return claims.isSupported() && route.othersSupportClaims(isEnabled) && (isEnabled || (isMember() && raft.isCurrent()));
    }

    CompletionStage<Void> claim(ClaimChange change) {
        ClusterException.NotReady why = whyNot();
        return why == null ? changes.claim(change) : CompletableFuture.failedFuture(why);
    }

    /** Null = changes are taken. */
    private ClusterException.NotReady whyNot() {
        if (!stopping && !isMember()) {
            return new ClusterException.NotReady(ClusterTies.NO_MEMBER, RETRY_AFTER);
        }
        if (raft.suspension() != null || watch.isUnable() && raft.isBehind()) {
            // it would be done elsewhere, and this peer could not tell
            return new ClusterException.NotReady(obstacle().orElse("the state takes no changes"), RETRY_AFTER);
        }
        return null;
    }

    boolean isReady() {
        return isCaughtUp() && !comparer.isPending();
    }

    private boolean isCaughtUp() {
        return !raft.isRefusing() && isMember() && !raft.isHalted() && !raft.isBehind() && route.leader() != null && raft.isCurrent();
    }

    /** What is wrong with this peer's log or State, if anything is. */
    Optional<String> obstacle() {
        if (failure != null) {
            return Optional.of(failure);
        }
        String suspension = raft.suspension();
        if (suspension != null) {
            return Optional.of(suspension);
        }
        if (isCaughtUp() && comparer.isPending()) {
            return Optional.of("this peer is comparing its pinset with the other members'");
        }
        return Optional.ofNullable(raft.obstacle()).map(why -> "this peer cannot apply what the members have agreed on: " + why);
    }

    /** Whether this peer is the one that leads. */
    boolean leads() {
        return raft.isLeader();
    }

    /** The first entry that is left in the log; 0 = none has gone. */
    long firstEntry() {
        return raft.durable().firstAppended();
    }

    /** Who leads, as far as this peer knows. */
    Optional<PeerId> leader() {
        return Optional.ofNullable(Member.of(route.leader())).map(name -> PeerId.parse(Member.peer(name)));
    }

    /** Sorted by their text. */
    List<PeerId> peers() {
        return known().ids;
    }

    /** Whether this peer is one of them, with the log that it has; of founders that have not begun yet, too. */
    boolean isMember() {
        return raft.isMember();
    }

    /** Whether the members have logs: an agreed founding, not only a configured one. */
    boolean isFounded() {
        return raft.isFounded();
    }

    ClusterTies ties() {
        return ties;
    }

    PinsetComparer comparer() {
        return comparer;
    }

    LogStatus log() {
        return new LogReport(raft, circle, links, folder, state, CLOCK).now();
    }

    /** Calls this, once, when this peer was a member and is none any more; must not block. Then it should be stopped. */
    void onRemoved(Runnable listener) {
        raft.onRemoved(() -> {
            removed = true;
            ties.removed();
            listener.run();
        });
    }

    /** Members, and who is connected in order to become one. */
    private boolean mayRead(PeerId peer) {
        return peers().contains(peer) || raft.connected(peer.toString()) != null;
    }

    // asked for each frame: the texts are read when they have changed
    private Known known() {
        List<String> texts = raft.peers();
        Known now = known;
        if (!now.texts.equals(texts)) {
            now = new Known(texts, texts.stream().sorted().map(PeerId::parse).toList());
            known = now;
        }
        return now;
    }

    private record Known(List<String> texts, List<PeerId> ids) {
    }

    /**
     * Leaves: what is in line is refused, what has begun may end, then the others are told, so that they choose a leader at once.
     * Bounded; idempotent.
     */
    void stop(String why) {
        if (stopping) {
            return;
        }
        stopping = true;
        comparer.stop();
        ClusterException.NotReady stopped = new ClusterException.NotReady(why, RETRY_AFTER);
        changes.stop(stopped);
        ties.stop(stopped);
        raft.takeNoMore();
        proposals.drain(PATIENCE_MILLIS);
        life.execute(this::leave);
        life.shutdown();
        boolean left = await(life, LEAVING_MILLIS);
        ticker.shutdownNow();
        proposals.stop();
        answers.shutdown();
        await(answers, PATIENCE_MILLIS);
        if (!left) {
            LOG.warn("raft has not ended within {} ms: it goes on to in the background", LEAVING_MILLIS);
        }
    }

    /** Whether nothing of it goes on in the background any more. */
    boolean hasEnded() {
        return life.isTerminated();
    }

    /** Waits so long at most, after {@link #stop}, for that. */
    boolean awaitEnd(Duration limit) {
        return await(life, limit.toMillis());
    }

    private void leave() {
        unregister(Snapshots.PROTOCOL, snapshotHandler);
        try {
            snapshots.takeNoMore();
            channel.close();
            snapshots.stop();
            recordMembers();
            noteWhereItLeft();
        } finally {
            // after the channel, as at the start
            unregister(DigestExchange.PROTOCOL, digestHandler);
            endTicker();
            closeLog();
            folder.release();
        }
    }

    /** The ticker writes into the folder, which the next owner may move or delete. */
    private void endTicker() {
        ticker.shutdown();
        if (!await(ticker, TICKER_END_MILLIS)) {
            LOG.warn("raft's watch has not ended within {} ms", TICKER_END_MILLIS);
        }
    }

    private static void unregister(String protocol, AutoCloseable handler) {
        try {
            handler.close();
        } catch (Exception e) {
            LOG.warn("could not unregister {}: {}", protocol, e.toString());
        }
    }

    /**
     * Where raft has left the State, not where it stands: another consensus may have begun to change it. Nothing if the State has lost
     * something, which then comes from the log.
     */
    private void noteWhereItLeft() {
        long last = applied.position();
        try {
            // durable first: the process may be ended before the State is closed
            if (!raft.isHalted() && state.sync() >= last) {
                folder.left(last);
            }
        } catch (IOException | ClusterException e) {
            // only a check less at the next start
            LOG.warn("where the state stands could not be written down: {}", e.getMessage());
        }
    }

    /** Also when the channel was never connected, and so has not done it. */
    private void closeLog() {
        try {
            raft.durable().close();
        } catch (IOException e) {
            LOG.warn("the raft log did not close in order: {}", e.getMessage());
        }
    }

    private static boolean await(ExecutorService executor, long millis) {
        try {
            return executor.awaitTermination(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
