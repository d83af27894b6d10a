package io.holdfast.cluster.internal.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.EmptiestFirst;
import io.holdfast.cluster.internal.placement.HolderProbe.Presence;
import io.holdfast.cluster.internal.placement.Members;
import io.holdfast.cluster.internal.placement.TestAllocations;
import io.holdfast.cluster.internal.placement.Trust;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.placement.Allocator;
import io.holdfast.spi.placement.Balance;
import io.holdfast.spi.placement.PeerStanding.Condition;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.AllocatorContract;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.state.TestPins;
import io.holdfast.testkit.state.memory.MemoryState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pins move between five peers, of which this one leads. */
class MoverTest {
    private static final List<PeerId> PEERS = IntStream.range(1, 6).mapToObj(AllocatorContract::peer).toList();
    private static final MoveConfig CONFIG = new MoveConfig(Duration.ofMinutes(10), true, 10, Trust.ANY, PinOptions.DEFAULT);

    private final List<PeerId> members = new ArrayList<>(PEERS);
    private final FakeMonitor monitor = new FakeMonitor();
    private final State state = new MemoryState();
    private final TestParts parts = new TestParts();
    /** Peers that get the content of no pin, or fail. */
    private final Set<PeerId> slow = new HashSet<>();
    private final Set<PeerId> failing = new HashSet<>();
    private MoveConfig config = CONFIG;
    private Allocations allocations;
    private PinPages pages;
    private Mover mover;

    /** Applies at once. */
    private final class Leader implements Consensus {
        @Override
        public CompletionStage<Void> pin(Pin pin) {
            state.apply(List.of(PinChange.put(pin)), state.position() + 1, false);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<Void> unpin(Cid cid) {
            state.apply(List.of(PinChange.remove(cid)), state.position() + 1, false);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<Void> reallocate(Reallocation change) {
            return state.get(change.cid()).flatMap(change::of).map(this::pin).orElse(CompletableFuture.completedFuture(null));
        }

        @Override
        public CompletionStage<Void> rmPeer(PeerId peer) {
            members.remove(peer);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public List<PeerId> peers() {
            return List.copyOf(members);
        }

        @Override
        public boolean isReady() {
            return true;
        }
    }

    @BeforeEach
    void start() {
        parts.with(Consensus.class, new Leader()).with(Monitor.class, monitor).with(Allocator.class, new EmptiestFirst()).with(State.class,
                state);
        PEERS.forEach(p -> monitor.free(p, 1L << 40));
        lead();
    }

    /** Another peer leads from now on: nothing is known but the pinset. */
    private void lead() {
        allocations = TestAllocations.of(PEERS.get(0), parts);
        pages = new PinPages(parts.part(State.class));
        mover = new Mover(pages, allocations, (peer, cid) -> CompletableFuture.completedFuture(
                failing.contains(peer) ? Presence.FAILED : slow.contains(peer) ? Presence.FETCHING : Presence.PRESENT), new Failures(),
                parts.part(Consensus.class), () -> config);
    }

    private boolean step() {
        // what was seen lately is used for a moment
        allocations = TestAllocations.of(PEERS.get(0), parts);
        Members now = allocations.members();
        return mover.step(now, Departures.conditions(pages.holders(), now, config));
    }

    private void run() {
        for (int i = 0; i < 1_000 && step(); i++) {
            state.list(null).close();
        }
    }

    private static PeerId peer(int number) {
        return PEERS.get(number - 1);
    }

    private void pin(int number, int min, int max, PeerId... on) {
        Pin pin = Pin.of(TestPins.cid(number),
                PinOptions.DEFAULT.withReplication(min, max).withName("n").withMetadata(Map.of("owner", "ann")));
        parts.part(Consensus.class).get(c -> c.pin(pin.withAllocations(List.of(on))));
    }

    private List<PeerId> holders(int number) {
        return state.get(TestPins.cid(number)).orElseThrow().allocations();
    }

    @Test
    void theOldPeerKeepsAPinUntilTheNewOneHasIt() {
        pin(1, 2, 2, peer(1), peer(2));
        monitor.says(peer(2), "draining", "staying", 0, false);
        slow.addAll(PEERS);
        step();
        PeerId next = holders(1).get(2);
        assertThat(holders(1)).containsExactly(peer(1), peer(2), next);
        step();
        assertThat(holders(1)).hasSize(3);
        lead();
        slow.clear();
        run();
        assertThat(holders(1)).containsExactly(peer(1), next);
        assertThat(state.get(TestPins.cid(1)).orElseThrow().options().metadata()).containsExactly(Map.entry("owner", "ann"));
    }

    @Test
    void whoIsAwayForAMomentKeepsItsPinsAndWhoStaysAwayIsReplaced() {
        pin(1, 2, 2, peer(1), peer(2));
        monitor.silent(peer(2), Duration.ofMinutes(9));
        run();
        assertThat(holders(1)).containsExactly(peer(1), peer(2));
        monitor.silent(peer(2), Duration.ofMinutes(10));
        run();
        assertThat(holders(1)).hasSize(2).contains(peer(1)).doesNotContain(peer(2));
        config = new MoveConfig(Duration.ofMinutes(10), false, 10, Trust.ANY, PinOptions.DEFAULT);
        monitor.silent(peer(1), Duration.ofDays(1));
        run();
        assertThat(holders(1)).contains(peer(1));
    }

    @Test
    void whoReturnsBeforeTheNewCopyIsThereKeepsThePin() {
        pin(1, 1, 1, peer(2));
        monitor.silent(peer(2), Duration.ofHours(1));
        slow.addAll(PEERS);
        step();
        assertThat(holders(1)).hasSize(2);
        monitor.back(peer(2));
        run();
        assertThat(holders(1)).containsExactly(peer(2));
    }

    @Test
    void aMoveWaitsForANewPeerThatIsAwayForAMoment() {
        pin(1, 1, 1, peer(2));
        monitor.says(peer(2), "draining", "staying", 0, false);
        step();
        List<PeerId> moving = holders(1);
        monitor.silent(moving.get(1), Duration.ofMinutes(9));
        step();
        assertThat(holders(1)).isEqualTo(moving);
        monitor.silent(moving.get(1), Duration.ofMinutes(10));
        run();
        assertThat(holders(1)).hasSize(1).doesNotContainAnyElementsOf(moving);
    }

    @Test
    void aPinWhoseRuleCannotBeReadMovesLikeOthers() {
        Pin pin = Pin.of(TestPins.cid(1), PinOptions.DEFAULT.withReplication(1, 1).withMetadata(Map.of("holdfast/place", "eu")));
        parts.part(Consensus.class).get(c -> c.pin(pin.withAllocations(List.of(peer(2)))));
        monitor.says(peer(2), "draining", "staying", 0, false);
        run();
        assertThat(holders(1)).hasSize(1).doesNotContain(peer(2));
    }

    @Test
    void aPeerThatCannotGetAPinIsNotAskedAgain() {
        pin(1, 1, 1, peer(2));
        monitor.says(peer(2), "draining", "staying", 0, false);
        failing.addAll(List.of(peer(1), peer(3), peer(4)));
        run();
        assertThat(holders(1)).containsExactly(peer(5));
    }

    @Test
    void aPeerThatLeavesIsRemovedWhenItHoldsNothingThatOthersCanTake() {
        for (int i = 0; i < 50; i++) {
            pin(i, 1, 2, peer(2), peer(1 + i % 2 * 2));
        }
        pin(50, 5, 5, PEERS.toArray(PeerId[]::new));
        monitor.says(peer(2), "draining", "leaving", 0, false);
        run();
        assertThat(members).doesNotContain(peer(2));
        for (int i = 0; i < 50; i++) {
            assertThat(holders(i)).hasSize(2).doesNotContain(peer(2)).doesNotHaveDuplicates();
        }
        assertThat(holders(50)).as("nobody can take it, and a former member holds nothing").containsExactlyElementsOf(members);
    }

    @Test
    void aPeerStaysAsLongAsItAloneHoldsSomethingThatOthersMayTakeLater() {
        pin(1, 1, 1, peer(2));
        monitor.says(peer(2), "draining", "leaving", 0, false);
        List.of(1, 3, 4, 5).forEach(i -> monitor.saysNo(peer(i), "freespace"));
        run();
        assertThat(members).contains(peer(2));
        assertThat(holders(1)).containsExactly(peer(2));
        assertThat(mover.waiting(peer(2))).isEqualTo(1);
    }

    @Test
    void aMoveToAPeerThatBecomesFullGoesToAnotherOne() {
        pin(1, 1, 1, peer(2));
        monitor.says(peer(2), "draining", "staying", 0, false);
        slow.addAll(PEERS);
        step();
        PeerId full = holders(1).get(1);

        monitor.saysNo(full, "freespace").says(full, "reposize", "1", -1, false);
        slow.retainAll(Set.of(full));
        run();

        assertThat(holders(1)).hasSize(1).doesNotContain(peer(2), full);
    }

    @Test
    void aPinThatReachesADrainedPeerLateMovesToo() {
        monitor.says(peer(2), "draining", "staying", 0, false);
        run();

        pin(1, 1, 1, peer(2));
        mover.applied(state.get(TestPins.cid(1)).orElseThrow());
        run();

        assertThat(holders(1)).hasSize(1).doesNotContain(peer(2));
    }

    @Test
    void anUnpinEndsAMove() {
        pin(1, 1, 1, peer(2));
        monitor.says(peer(2), "draining", "staying", 0, false);
        slow.addAll(PEERS);
        step();
        Pin moving = state.get(TestPins.cid(1)).orElseThrow();
        parts.part(Consensus.class).get(c -> c.unpin(TestPins.cid(1)));
        mover.change(MoveMark.end(moving, peer(2))).join();
        run();
        assertThat(state.get(TestPins.cid(1))).isEmpty();
    }

    @Test
    void aRemovedPeerIsReplacedAndMissingCopiesAreMadeUpFor() {
        pin(1, 2, 2, peer(1), peer(2));
        pin(2, 3, 3, peer(1));
        members.remove(peer(2));
        run();
        assertThat(holders(1)).hasSize(2).doesNotContain(peer(2));
        new Replicator(pages, allocations, mover::change).step(allocations.members(), 10);

        assertThat(holders(2)).hasSize(3).startsWith(peer(1)).doesNotHaveDuplicates();
    }

    @Test
    void rebalancingMovesWhatIsTooMuchAndNoMore() {
        for (int i = 0; i < 100; i++) {
            pin(i, 1, 1, peer(1));
        }
        PEERS.forEach(p -> says(p, p.equals(peer(1)) ? 100 : 0));
        Balance balance = Levels.of(allocations.members());
        assertThat(balance.pins()).isEqualTo(80);
        assertThat(balance.bytes()).isEqualTo(80 << 20);
        Rebalancing rebalancing = new Rebalancing(pages, allocations, mover::change);
        rebalancing.begin(balance);
        for (int i = 0; i < 100; i++) {
            rebalancing.step(allocations.members(), 10);
            step();
        }
        assertThat(PEERS).allSatisfy(p -> assertThat(pages.read(PinPages.on(p), null, 1_000).pins()).hasSize(20));
    }

    private void says(PeerId peer, long pins) {
        long used = pins << 20;
        long free = (1_000L << 20) - used;
        monitor.says(peer, "reposize", Long.toString(used), -used, false).says(peer, "numpin", Long.toString(pins), -pins, false)
                .says(peer, "freespace", Long.toString(free), free, false);
    }

    @Test
    void conditionsFollowWhatIsHeard() {
        monitor.silent(peer(1), Duration.ofMinutes(1)).silent(peer(2), Duration.ofHours(1)).says(peer(3), "draining", "leaving", 0, false)
                .says(peer(4), "draining", "staying", 0, false);
        PeerId former = AllocatorContract.peer(99);
        assertThat(Departures.conditions(List.of(former), allocations.members(), config)).containsOnly(Map.entry(peer(1), Condition.QUIET),
                Map.entry(peer(2), Condition.GONE), Map.entry(peer(3), Condition.LEAVING), Map.entry(peer(4), Condition.DRAINING),
                Map.entry(peer(5), Condition.UP), Map.entry(former, Condition.REMOVED));
    }
}
