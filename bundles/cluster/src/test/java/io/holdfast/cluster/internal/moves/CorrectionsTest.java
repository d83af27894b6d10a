package io.holdfast.cluster.internal.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.internal.StateConsensus;
import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.EmptiestFirst;
import io.holdfast.cluster.internal.placement.HolderProbe;
import io.holdfast.cluster.internal.placement.HolderProbe.Presence;
import io.holdfast.cluster.internal.placement.Members;
import io.holdfast.cluster.internal.placement.TestAllocations;
import io.holdfast.cluster.internal.placement.Trust;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.PinOptions;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.placement.Allocator;
import io.holdfast.spi.placement.PeerStanding.Condition;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.AllocatorContract;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.state.TestPins;
import io.holdfast.testkit.state.memory.MemoryState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader of three peers corrects pins that have the wrong number of copies, or that a holder cannot get. */
class CorrectionsTest {
    private static final PeerId A = AllocatorContract.peer(1);
    private static final PeerId B = AllocatorContract.peer(2);
    private static final PeerId C = AllocatorContract.peer(3);
    private static final MoveConfig CONFIG = new MoveConfig(Duration.ofMinutes(10), true, 100, Trust.ANY, PinOptions.DEFAULT);

    private final FakeMonitor monitor = new FakeMonitor();
    private final State state = new MemoryState();
    private final TestParts parts = new TestParts();
    private final Set<PeerId> lacking = new HashSet<>();
    private final HolderProbe copies = (peer, cid) -> CompletableFuture.completedFuture(lacking.contains(peer) ? Presence.FETCHING
            : Presence.PRESENT);
    private final Allocations allocations = TestAllocations.of(A, parts, copies);
    private final PinPages pages = new PinPages(parts.part(State.class));
    private final Replicator replicator = new Replicator(pages, allocations, this::change);
    private final Failures failures = new Failures();
    private final List<PinInfo> statuses = new ArrayList<>();
    private boolean isRefusing;

    @BeforeEach
    void start() {
        parts.with(Consensus.class, new StateConsensus(null, null, List.of(A, B, C))).with(Monitor.class, monitor)
                .with(Allocator.class, new EmptiestFirst()).with(State.class, state);
        monitor.free(A, 3L << 40).free(B, 2L << 40).free(C, 1L << 40);
        replicate();
    }

    private CompletableFuture<Boolean> change(Reallocation move) {
        if (!isRefusing) {
            state.get(move.cid()).flatMap(move::of).ifPresent(this::put);
        }
        return CompletableFuture.completedFuture(!isRefusing);
    }

    private Pin put(Pin pin) {
        state.apply(List.of(PinChange.put(pin)), state.position() + 1, false);
        return pin;
    }

    private Pin put(int number, int factor, PeerId... on) {
        return put(Pin.of(TestPins.cid(number), PinOptions.DEFAULT.withReplication(factor, factor)).withAllocations(List.of(on))
                .withTimestamp(Instant.parse("2020-01-01T00:00:00Z")));
    }

    private List<PeerId> holders(int number) {
        return state.get(TestPins.cid(number)).orElseThrow().allocations();
    }

    /** Not the cached view. */
    private Members members() {
        return TestAllocations.of(A, parts).members();
    }

    private void replicate() {
        boolean more = true;
        while (more) {
            more = replicator.step(members(), CONFIG.most());
        }
    }

    @Test
    void aChangedPinGetsItsNumberOfCopiesWithoutAScan() {
        lacking.add(A);
        replicator.applied(put(1, 2, C));
        replicator.applied(put(2, 1, A, B));
        replicator.applied(put(3, 1));
        put(4, 2, C);
        replicate();

        assertThat(List.of(holders(1), holders(2), holders(3))).containsExactly(List.of(C, A), List.of(B), List.of(A));
        assertThat(holders(4)).as("only a scan finds a change that was not reported").containsExactly(C);
        replicator.reset();
        replicate();
        assertThat(holders(4)).containsExactly(C, A);
    }

    @Test
    void aShortPinIsCompletedWhenAPeerGetsRoom() {
        monitor.saysNo(B, "freespace");
        replicator.applied(put(1, 3, C));
        replicate();
        assertThat(holders(1)).containsExactly(C, A);

        monitor.free(B, 1L << 40);
        replicate();
        assertThat(holders(1)).containsExactly(C, A, B);
    }

    @Test
    void aRefusedCorrectionIsRetried() {
        isRefusing = true;
        replicator.applied(put(1, 2, C));
        replicate();
        isRefusing = false;
        replicate();

        assertThat(holders(1)).containsExactly(C, A);
    }

    @Test
    void pinsBeyondTheQueueAreFoundByAScan() {
        IntStream.range(0, 10_100).forEach(i -> replicator.applied(put(i, 2, C)));
        replicate();

        assertThat(IntStream.range(0, 10_100).filter(i -> holders(i).size() != 2)).isEmpty();
    }

    private void reports(Pin pin, PeerId peer, TrackerStatus status, int attempts) {
        statuses.add(PinInfo.of(pin, peer, new PinInfoShort("", null, null, status, Instant.EPOCH, "", attempts, false)));
    }

    private void moveStuck() {
        new StuckPins((peer, query, most) -> CompletableFuture
                .completedFuture(statuses.stream().filter(info -> info.peer().equals(peer) && query.matches(info)).limit(most).toList()),
                pages, allocations, copies, failures, this::change).step(members(), CONFIG);
    }

    @Test
    void aPinThatWaitsOnAFullPeerMoves() {
        monitor.saysNo(C, "freespace").says(C, "reposize", "1", -1, false);
        reports(put(1, 1, C), C, TrackerStatus.PIN_QUEUED, 0);
        reports(put(2, 1, B), B, TrackerStatus.PIN_QUEUED, 0);
        moveStuck();

        assertThat(holders(1)).containsExactly(C, A);
        assertThat(holders(2)).containsExactly(B);
    }

    @Test
    void aPinMovesIfItHasFailedForLongAndMayBeAvailable() {
        lacking.add(A);
        reports(put(1, 2, B, C), C, TrackerStatus.PIN_ERROR, 3);
        reports(put(2, 2, A, C), C, TrackerStatus.PIN_ERROR, 3);
        reports(put(3, 2, B, C), C, TrackerStatus.PIN_ERROR, 1);
        reports(put(put(4, 2, B, C).withTimestamp(Instant.now())), C, TrackerStatus.PIN_ERROR, 3);
        moveStuck();

        assertThat(holders(1)).containsExactly(B, C, A);
        assertThat(List.of(holders(2), holders(3), holders(4))).allMatch(peers -> peers.size() == 2);
    }

    @Test
    void unavailablePinsTakeATenthOfTheMovesAndTryEachPeerOnce() {
        IntStream.range(0, 30).forEach(i -> reports(put(i, 1, C), C, TrackerStatus.PIN_ERROR, 3));
        failures.add(TestPins.cid(0), A);
        failures.add(TestPins.cid(0), B);
        moveStuck();
        moveStuck();

        assertThat(holders(0)).containsExactly(C);
        assertThat(IntStream.range(0, 30).filter(i -> holders(i).size() == 2)).hasSize(10);
    }

    @Test
    void aPeerIsGoneWhenItsDaemonHasBeenAwayForTheDelay() {
        DaemonOutages outages = new DaemonOutages(allocations);
        monitor.saysNo(B, "freespace").saysNo(C, "freespace").says(C, "reposize", "1", -1, false);
        Map<PeerId, Condition> up = Departures.conditions(List.of(), members(), CONFIG);

        assertThat(outages.apply(up, members(), Duration.ofMinutes(10))).isEqualTo(up);
        assertThat(outages.apply(up, members(), Duration.ZERO)).isEqualTo(Map.of(A, Condition.UP, B, Condition.GONE, C, Condition.UP));
    }
}
