package io.holdfast.simulation.world;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinProto;
import io.holdfast.simulation.Rule;
import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.PinsetListener;
import io.holdfast.spi.consensus.PinsetWriter;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * One member's part in the {@link ReplicatedLog}. It applies entries with the real {@link PinsetWriter}, in batches of random size, and
 * without a sync. After a restart it replays the log from its State's position.
 */
final class SimulatedConsensus implements Consensus {
    /** After this time a change has been committed, or never will be. */
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int STALLED_MILLIS = 500;
    private static final double LOST_ANSWER = 0.2;

    private final World world;
    private final EventLoop loop;
    private final ReplicatedLog log;
    private final Peer self;
    private final State state;
    private final List<PinsetListener> listeners = new ArrayList<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private boolean isReplicating;

    private record Waiter(long position, CompletableFuture<Void> applied) {}

    SimulatedConsensus(World world, Peer self, State state) {
        this.world = world;
        this.loop = world.loop();
        this.log = world.log();
        this.self = self;
        this.state = state;
    }

    void listen(PinsetListener listener) {
        listeners.add(listener);
    }

    /** Applies the committed entries soon. */
    void replicate() {
        if (!isReplicating && state.position() < log.last()) {
            isReplicating = true;
            self.process().after(canApply() ? log.applyDelay(self.machine()) : STALLED_MILLIS, () -> {
                isReplicating = false;
                if (canApply()) {
                    apply(Math.min(log.last(), state.position() + loop.pick(List.of(1, 1, 3, 1_000))));
                }
                replicate();
            });
        }
    }

    private boolean canApply() {
        return isReady() && !self.machine().isLagging();
    }

    private void apply(long last) {
        loop.trace().detail(self + " applies #" + last);
        try (PinsetWriter writer = new PinsetWriter(state, changes -> listeners.forEach(listener -> listener.applied(changes)))) {
            for (long at = state.position() + 1; at <= last; at++) {
                log.entry(at).command().apply(writer, at);
            }
            writer.end(last, false);
        }
        answer();
    }

    private void answer() {
        List<Waiter> done = waiters.stream().filter(waiter -> waiter.position <= state.position()).toList();
        waiters.removeAll(done);
        done.forEach(waiter -> waiter.applied.complete(null));
    }

    /** Has the leader do this, and completes when this member has applied all that was committed by then. */
    private CompletionStage<Void> onLeader(Runnable commit, Supplier<ClusterException> timeout) {
        if (!isReady()) {
            return failedFuture(notReady());
        }
        CompletableFuture<Void> applied = new CompletableFuture<>();
        self.process().after(TIMEOUT_MILLIS, () -> applied.completeExceptionally(timeout.get()));
        loop.after(world.network().delay(self.machine(), log.leader()), () -> {
            if (log.leader() != null) {
                commit.run();
                if (!self.machine().isSlow() || !loop.chance(LOST_ANSWER)) {
                    waiters.add(new Waiter(log.last(), applied));
                    self.process().after(1, this::answer);
                }
            }
        });
        return applied;
    }

    private CompletionStage<Void> change(Runnable commit) {
        return onLeader(commit, () -> new ClusterException.Indeterminate("the leader has not answered", null));
    }

    private CompletionStage<Void> propose(ReplicatedLog.Command command) {
        return change(() -> log.commit(command));
    }

    private static ClusterException notReady() {
        return new ClusterException.NotReady("there is no leader", Duration.ofSeconds(1));
    }

    @Override
    public CompletionStage<Void> pin(Pin pin) {
        Pin stored = PinProto.decode(PinProto.encode(pin), pin.cid());
        return propose((writer, at) -> writer.add(PinChange.put(stored), at));
    }

    @Override
    public CompletionStage<Void> unpin(Cid cid) {
        return propose((writer, at) -> writer.add(PinChange.remove(cid), at));
    }

    @Override
    public CompletionStage<Void> reallocate(Reallocation move) {
        return propose((writer, at) -> writer.add(move, at));
    }

    @Override
    public CompletionStage<Void> request(RequestChange change) {
        return propose((writer, at) -> writer.add(change, at));
    }

    @Override
    public boolean supportsClaims() {
        return world.follows(Rule.CLAIMS);
    }

    @Override
    public CompletionStage<Void> claim(ClaimChange change) {
        ClaimChange stored = ClaimChange.decode(ByteBuffer.wrap(change.encode()));
        return propose((writer, at) -> writer.add(stored, at));
    }

    @Override
    public CompletionStage<Void> waitForSync() {
        return onLeader(() -> {}, SimulatedConsensus::notReady);
    }

    @Override
    public CompletionStage<Void> addPeer(PeerId peer) {
        return change(() -> log.add(world.machine(peer)));
    }

    @Override
    public CompletionStage<Void> rmPeer(PeerId peer) {
        return change(() -> log.remove(world.machine(peer)));
    }

    @Override
    public List<PeerId> peers() {
        List<Machine> members = log.membersAt(state.position());
        return members.contains(self.machine()) ? members.stream().map(Machine::id).toList() : List.of(self.id());
    }

    @Override
    public Optional<PeerId> leader() {
        return isReady() ? Optional.of(log.leader().id()) : Optional.empty();
    }

    @Override
    public boolean isReady() {
        return self.isOnline() && log.leader() != null && log.members().contains(self.machine());
    }
}
