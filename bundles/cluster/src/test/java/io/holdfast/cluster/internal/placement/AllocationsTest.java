package io.holdfast.cluster.internal.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cluster.internal.StateConsensus;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.placement.Allocator;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.AllocatorContract;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.state.TestPins;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Where pins go in a cluster of five; the expectations are those of IPFS Cluster's tests. */
class AllocationsTest {
    private static final List<PeerId> PEERS = IntStream.range(1, 6).mapToObj(AllocatorContract::peer).toList();

    private final FakeMonitor monitor = new FakeMonitor();
    private final TestParts parts = new TestParts();

    @BeforeEach
    void start() {
        parts.with(Consensus.class, new StateConsensus(null, null, PEERS)).with(Monitor.class, monitor).with(Allocator.class,
                new EmptiestFirst());
        for (int i = 0; i < 5; i++) {
            monitor.free(PEERS.get(i), (5L - i) << 40);
        }
    }

    // a new one each time: what it has seen lately would count
    private List<PeerId> place(Pin pin, Pin existing) {
        Allocations allocations = TestAllocations.of(PEERS.get(0), parts);
        return allocations.trim(allocations.allocate(pin, existing), pin.cid()).toCompletableFuture().join().allocations();
    }

    private static Pin pin(int min, int max, PeerId... wanted) {
        return Pin.of(TestPins.cid(1), new PinOptions(min, max, "", io.holdfast.model.PinMode.RECURSIVE, 0, Arrays.asList(wanted),
                io.holdfast.model.Times.ZERO, null, null, null));
    }

    private static PeerId peer(int number) {
        return PEERS.get(number - 1);
    }

    private static Pin on(PeerId... peers) {
        return pin(1, 5).withAllocations(List.of(peers));
    }

    @Test
    void asManyAsThePinMayHaveGetIt() {
        assertThat(place(pin(1, 4), null)).containsExactly(peer(1), peer(2), peer(3), peer(4));
        monitor.silent(peer(1), Duration.ZERO).silent(peer(2), Duration.ofHours(1));
        assertThat(place(pin(1, 5), null)).containsExactly(peer(3), peer(4), peer(5));
        assertThat(place(pin(-1, -1), null)).isEmpty();
    }

    @Test
    void aPinThatIsPinnedAgainWhileItMovesStaysWhereItsContentIs() {
        Pin pin = pin(1, 1);
        Pin moving = pin.withOptions(pin.options().withMetadata(Map.of("holdfast/move", peer(1).toString())))
                .withAllocations(List.of(peer(1), peer(2)));
        monitor.says(peer(1), "draining", "staying", 0, false);
        assertThat(place(pin, moving)).containsExactly(peer(1));
        monitor.silent(peer(1), Duration.ofMinutes(1));
        assertThat(place(pin, moving)).as("the new peer has its copy").containsExactly(peer(2));
    }

    @Test
    void whoWasAskedForComesFirst() {
        assertThat(place(pin(1, 1, peer(4)), null)).containsExactly(peer(4));
        assertThat(place(pin(2, 2, peer(4)), null)).containsExactly(peer(4), peer(1));
        monitor.silent(peer(4), Duration.ZERO);
        assertThat(place(pin(1, 1, peer(4)), null)).containsExactly(peer(1));
    }

    @Test
    void whoIsFullDrainedOrAwayGetsNothingNewAndTheRefusalSaysSo() {
        monitor.saysNo(peer(1), "freespace").says(peer(2), "draining", "staying", 0, false).silent(peer(3), Duration.ofSeconds(40));
        assertThat(place(pin(1, 5), null)).containsExactly(peer(4), peer(5));
        assertThatThrownBy(() -> place(pin(3, 4), null)).isInstanceOf(ClusterException.Refused.class)
                .hasMessageStartingWith("not enough peers to allocate CID. Needed at least: 3. Wanted at most: 4. Available candidates: 2.")
                .hasMessageContaining(peer(1) + ": its IPFS daemon does not answer").hasMessageContaining(peer(2) + ": it is being drained")
                .hasMessageContaining(peer(3) + ": it has not been heard for 40 s");
    }

    @Test
    void aPinThatIsThereStaysWhereItIsAsFarAsItMay() {
        assertThat(place(pin(1, 2), on(peer(5), peer(4), peer(3)))).containsExactly(peer(5), peer(4));
        assertThat(place(pin(2, 4), on(peer(5), peer(4)))).containsExactly(peer(5), peer(4));
        assertThat(place(pin(3, 4), on(peer(5), peer(4)))).containsExactly(peer(5), peer(4), peer(1), peer(2));
        monitor.silent(peer(5), Duration.ofMinutes(10));
        // enough are left: nothing changes, also for the one that is away
        assertThat(place(pin(1, 3), on(peer(5), peer(4)))).containsExactly(peer(5), peer(4));
        assertThat(place(pin(2, 2), on(peer(5), peer(4)))).containsExactly(peer(4), peer(1));
    }

    @Test
    void anExclusionThatFitsNobodyIsRefusedAsMisspelt() {
        monitor.says(peer(2), "tag:region", "eu", 0, true);
        for (String unknown : List.of("!peer:ams-l", "!regoin:eu")) {
            assertThatThrownBy(() -> place(ruled(unknown), null)).isInstanceOf(ClusterException.Invalid.class)
                    .hasMessageContaining("found " + unknown + ", expected the name or ID of a member, or a tag that one has");
        }
        assertThat(place(ruled("!region:eu"), null)).containsExactly(peer(1), peer(3), peer(4), peer(5));
        assertThat(place(ruled("!peer:" + peer(1)), null)).containsExactly(peer(2), peer(3), peer(4), peer(5));
    }

    private static Pin ruled(String rule) {
        Pin pin = pin(1, 5);
        return pin.withOptions(pin.options().withMetadata(Map.of("holdfast/place", rule)));
    }

    @Test
    void peersAreNamedAsTheySay() {
        monitor.says(peer(1), "ping", "{\"ipfs_addresses\":[\"/ip4/10.0.0.1/tcp/4001\"],\"peer_name\":\"ams-1\",\"ipfs_id\":\"x\"}", 0,
                false)
                .says(peer(2), "ping", "{}", 0, false).says(peer(3), "ping", "no JSON", 0, false);
        Members members = TestAllocations.of(PEERS.get(0), parts).members();
        assertThat(members.all()).extracting(PeerView::name).startsWith("ams-1", peer(2).toString(), peer(3).toString());
    }

    @Test
    void aFullPeerKeepsWhatItHas() {
        monitor.saysNo(peer(5), "freespace");
        assertThat(place(pin(2, 2), on(peer(5)))).containsExactly(peer(5), peer(1));
    }

    @Test
    void aRuleIsFollowed() {
        monitor.says(peer(2), "tag:region", "eu", 0, true).says(peer(5), "tag:region", "eu", 0, true);
        Pin ruled = pin(1, 3);
        ruled = ruled.withOptions(ruled.options().withMetadata(Map.of("holdfast/place", "region:eu")));
        assertThat(place(ruled, null)).containsExactly(peer(2), peer(5));
        assertThat(place(ruled, on(peer(1), peer(2), peer(3)))).containsExactly(peer(2));
    }

    @Test
    void pinsOfOneMomentDoNotAllGoToTheSamePeer() {
        PEERS.forEach(p -> monitor.free(p, 1L << 40));
        Allocations allocations = TestAllocations.of(PEERS.get(0), parts);
        Map<PeerId, Integer> pins = new java.util.HashMap<>();
        for (int i = 0; i < 100; i++) {
            allocations.allocate(pin(1, 1).withCid(TestPins.cid(i)), null).allocations().forEach(p -> pins.merge(p, 1, Integer::sum));
        }
        assertThat(pins.values()).hasSize(5).allMatch(n -> n == 20);
    }

    @Test
    void anImportedPinIsPlacedOnThoseThereAre() {
        Allocations allocations = TestAllocations.of(PEERS.get(0), parts);
        assertThat(allocations.allocateMost(pin(7, 9), null).allocations()).hasSize(5);
        PEERS.forEach(p -> monitor.silent(p, Duration.ZERO));
        assertThat(allocations.allocateMost(pin(2, 2), null).allocations()).hasSizeLessThanOrEqualTo(5).isNotEmpty();
    }

    @Test
    void aPeerAloneNeedsNobodyToSayHowItIs() {
        parts.with(Consensus.class, new StateConsensus(null, null, PEERS.subList(0, 1))).with(Monitor.class, null).with(Allocator.class,
                null);
        assertThat(place(pin(1, 3), null)).containsExactly(peer(1));
        assertThatThrownBy(() -> place(pin(2, 3), null)).hasMessageStartingWith("not enough peers to allocate CID");
    }
}
