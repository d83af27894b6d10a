package io.holdfast.consensus.raft.internal.compare;

import io.holdfast.consensus.raft.internal.compare.ComparisonRound.Outcome;
import io.holdfast.consensus.raft.internal.former.FormerPinsets;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.PinsetComparison.Result;
import io.holdfast.spi.host.Host;
import io.holdfast.spi.host.ProtocolHandler;
import io.holdfast.spi.state.State;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this member's pinset with the others': at the start, each minute, and when a member comes or goes. If it differs from the
 * majority's, the member fetches theirs. All work runs on one thread of its own; the queries never block.
 */
@NullMarked
public final class PinsetComparer {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    /** Short, so that the alarm ends soon after its cause. */
    private static final Duration ALARM_INTERVAL = Duration.ofSeconds(5);
    private static final long STEP_MILLIS = 50;
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);
    private static final String STOPPED = "the consensus is stopped";
    private static final Logger LOG = LoggerFactory.getLogger(PinsetComparer.class);

    private final ComparedMember member;
    private final State state;
    private final FormerPinsets former;
    private final ComparisonStatus status;
    private final long patience;
    private final LongSupplier nanoTime;
    private final OwnDigest own;
    private final DigestExchange exchange;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread one = new Thread(work, "holdfast-consensus-raft-compare");
        one.setDaemon(true);
        return one;
    });
    /** From a start or a refetch to the end of the next comparison. */
    private volatile boolean pending = true;
    /** A majority has another digest, whether or not all have recomputed theirs. */
    private volatile boolean outvoted;
    private volatile boolean suspended;
    /** The operator's call that the running refetch answers; null if a comparison began it. */
    private @Nullable CompletableFuture<Void> demand;
    private @Nullable ComparisonRound round;
    private @Nullable PinsetRefetch refetch;
    /** The members that could be asked when the last round began. */
    private Set<PeerId> reached = Set.of();
    private long deadline;
    /** When the next round or the next attempt to refetch begins. */
    private long due;
    private Duration pause = Duration.ZERO;

    /** @param patience how long a comparison waits for a leader and for the other members' digests */
    public PinsetComparer(ComparedMember member, State state, DigestSamples samples, FormerPinsets former, ComparisonStatus status,
            Host host, Duration patience, LongSupplier nanoTime) {
        this.member = member;
        this.state = state;
        this.former = former;
        this.status = status;
        this.patience = patience.toNanos();
        this.nanoTime = nanoTime;
        own = new OwnDigest(state, samples, member, nanoTime);
        exchange = new DigestExchange(host, peer -> member.others().contains(peer), own);
        due = nanoTime.getAsLong();
    }

    /** Answers {@link DigestExchange#PROTOCOL}. */
    public ProtocolHandler handler() {
        return exchange;
    }

    public void start() {
        Future<?> unused = thread.scheduleWithFixedDelay(this::step, 0, STEP_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Does not wait, and does not interrupt: that would close files of a store. */
    public synchronized void stop() {
        if (!thread.isShutdown()) {
            thread.execute(() -> answerDemand(STOPPED));
            thread.shutdown();
        }
    }

    /** Whether this peer waits for its first comparison. A lone member has nothing to wait for. */
    public boolean isPending() {
        return pending && !(member.isMember() && member.others().isEmpty());
    }

    /** Why this peer must unpin nothing at all; empty if it may. */
    public Optional<String> reasonToKeep() {
        if (outvoted || suspended) {
            return Optional.of("this peer's pinset differs from that of other members");
        }
        return isPending() ? Optional.of("this peer has not compared its pinset with the other members yet") : Optional.empty();
    }

    /** Fetches the pinset from this member, whatever the last comparison found. Gives up when the patience has run out. */
    public CompletionStage<Void> refetch(PeerId source) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        try {
            thread.execute(() -> refetchOnDemand(source, done));
        } catch (RejectedExecutionException e) {
            done.completeExceptionally(notReady(STOPPED));
        }
        return done;
    }

    private void refetchOnDemand(PeerId source, CompletableFuture<Void> done) {
        if (!member.others().contains(source)) {
            done.completeExceptionally(new ClusterException.Refused("found " + source + ", expected another member: " + member.others()));
        } else if (suspended || !member.isCaughtUp()) {
            done.completeExceptionally(notReady(suspended ? "this peer is already fetching the pinset" : "there is no leader"));
        } else {
            demand = done;
            deadline = nanoTime.getAsLong() + patience;
            pause = Duration.ZERO;
            suspend("this peer is fetching the pinset again", List.of(source));
        }
    }

    private void answerDemand(@Nullable String failure) {
        CompletableFuture<Void> done = demand;
        demand = null;
        if (done != null && failure == null) {
            done.complete(null);
        } else if (done != null) {
            done.completeExceptionally(notReady("could not fetch the pinset: " + failure));
        }
    }

    private static ClusterException notReady(String why) {
        return new ClusterException.NotReady(why, FIRST_PAUSE);
    }

    private void step() {
        try {
            former.load();
            PinsetRefetch running = refetch;
            if (running == null) {
                compare();
            } else if (isReached(due)) {
                attempt(running);
            }
        } catch (RuntimeException e) {
            LOG.debug("the pinset cannot be compared now", e);
            if (round != null && isReached(deadline)) {
                conclude(Outcome.notCompared(String.valueOf(e.getMessage())));
            }
        }
    }

    private boolean isReached(long time) {
        return nanoTime.getAsLong() - time >= 0;
    }

    private void compare() {
        beginIfDue();
        boolean hasComputed = !member.others().isEmpty() && own.refresh();
        if (hasComputed || !member.isMember()) {
            // the other members need about as long for their digests; a joining peer has no pinset yet
            deadline = nanoTime.getAsLong() + patience;
        }
        ComparisonRound running = round;
        if (running == null) {
            updateFormerPins();
        } else if (member.isMember()) {
            Optional<Outcome> outcome = running.attempt(isReached(deadline));
            outvoted = running.isOutvoted();
            outcome.ifPresent(this::conclude);
        }
    }

    private void beginIfDue() {
        Set<PeerId> reachable = member.isCaughtUp() ? member.connected() : Set.of();
        if (round == null && (isReached(due) || (!reachable.isEmpty() && !reachable.equals(reached)))) {
            round = new ComparisonRound(member, own, exchange::ask);
            deadline = nanoTime.getAsLong() + patience;
        }
        reached = reachable;
    }

    private void conclude(Outcome outcome) {
        round = null;
        if (outcome.result() == Result.DIFFERS) {
            suspend("this peer's pinset differs, so it is fetching the majority's", outcome.majority());
        } else {
            updateFormerPins();
            due = nanoTime.getAsLong() + (outcome.result() == Result.NO_MAJORITY ? ALARM_INTERVAL : INTERVAL).toNanos();
            pause = outcome.result() == Result.AGREES ? Duration.ZERO : pause;
        }
        if (!thread.isShutdown()) {
            status.compared(outcome.result(), outcome.detail(), member.others().isEmpty());
        }
        pending = false;
    }

    private void updateFormerPins() {
        if (member.isCaughtUp()) {
            former.update(state);
        }
    }

    /** Also slows a peer down whose pinset differs again after each refetch. */
    private void backOff() {
        due = nanoTime.getAsLong() + pause.toNanos();
        pause = pause.isZero() ? FIRST_PAUSE : Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
    }

    private void attempt(PinsetRefetch running) {
        if (member.leads()) {
            giveUpIfLate("no other member takes over as leader");
            return;
        }
        try {
            running.attempt();
        } catch (IOException | RuntimeException e) {
            if (!thread.isShutdown()) {
                LOG.warn("could not fetch the pinset again: {}", e.getMessage());
            }
            backOff();
            giveUpIfLate(String.valueOf(e.getMessage()));
            return;
        }
        status.refetched();
        resume();
        answerDemand(null);
    }

    /** A peer that differs from the majority never gives up. */
    private void giveUpIfLate(String why) {
        if (demand != null && isReached(deadline)) {
            resume();
            answerDemand(why);
        }
    }

    private void suspend(String why, List<PeerId> sources) {
        suspended = true;
        round = null;
        refetch = new PinsetRefetch(member, state, former, sources);
        backOff();
        member.suspend(why);
    }

    private void resume() {
        pending = true;
        outvoted = false;
        refetch = null;
        due = nanoTime.getAsLong();
        own.replaced();
        member.resume();
        suspended = false;
    }
}
