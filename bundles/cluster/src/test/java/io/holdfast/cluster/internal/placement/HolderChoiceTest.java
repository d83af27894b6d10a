package io.holdfast.cluster.internal.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.internal.StateConsensus;
import io.holdfast.cluster.internal.placement.HolderProbe.Presence;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.placement.Allocator;
import io.holdfast.spi.placement.Candidate;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.AllocatorContract;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.state.TestPins;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which peers keep or get a pin that is written again. There are two peers in each of two regions, and the eu peers are emptier. */
class HolderChoiceTest {
    private static final PeerId EU1 = AllocatorContract.peer(1);
    private static final PeerId EU2 = AllocatorContract.peer(2);
    private static final PeerId US1 = AllocatorContract.peer(3);
    private static final PeerId US2 = AllocatorContract.peer(4);
    private static final List<PeerId> PEERS = List.of(EU1, EU2, US1, US2);

    private final FakeMonitor monitor = new FakeMonitor();
    private final TestParts parts = new TestParts();
    private final Map<PeerId, Presence> copies = new HashMap<>();
    private final List<PeerId> asked = new ArrayList<>();
    private final Allocations allocations = TestAllocations.of(EU1, parts, (peer, cid) -> {
        asked.add(peer);
        return CompletableFuture.completedFuture(copies.getOrDefault(peer, Presence.PRESENT));
    });

    /** A plug-in that names the region as a metric, and ranks by free space alone. */
    private static final class PlugIn implements Allocator {
        @Override
        public List<String> metrics() {
            return List.of("tag:region", "freespace");
        }

        @Override
        public List<PeerId> order(Cid cid, Collection<Candidate> candidates) {
            return new EmptiestFirst().order(cid, candidates);
        }
    }

    @BeforeEach
    void start() {
        parts.with(Consensus.class, new StateConsensus(null, null, PEERS)).with(Monitor.class, monitor).with(Allocator.class, new PlugIn());
        for (int i = 0; i < PEERS.size(); i++) {
            monitor.free(PEERS.get(i), (5L - i) << 40).says(PEERS.get(i), "tag:region", i < 2 ? "eu" : "us", 0, true);
        }
    }

    private static Pin pin(int factor, PeerId... on) {
        return Pin.of(TestPins.cid(1), PinOptions.DEFAULT.withReplication(factor, factor)).withAllocations(List.of(on));
    }

    private static Pin ruled(Pin pin, String rule) {
        return pin.withOptions(pin.options().withMetadata(Map.of(PlaceRule.KEY, rule)));
    }

    private List<PeerId> place(Pin pin, Pin existing) {
        return allocations.place(pin, existing).toCompletableFuture().join().allocations();
    }

    /** The peer goes silent after it was heard. A changed list of members ends the cached view at once. */
    private void reboot(PeerId peer) {
        allocations.members();
        monitor.silent(peer, Duration.ofMinutes(9));
        parts.with(Consensus.class, new StateConsensus(null, null, List.of(US2, US1, EU2, EU1)));
    }

    @Test
    void aRebootingHolderKeepsItsAllocationAndNobodyIsAsked() {
        reboot(US2);

        assertThat(place(pin(1), pin(1, US2))).containsExactly(US2);
        assertThat(place(pin(2), pin(2, EU2, US2))).containsExactly(EU2, US2);
        assertThat(allocations.allocateMost(pin(1), pin(1, US2)).allocations()).containsExactly(US2);
        assertThat(asked).isEmpty();
    }

    @Test
    void aRebootingHolderKeepsItsRegion() {
        reboot(EU2);

        assertThat(place(pin(2), pin(1, EU2))).containsExactly(EU2, US1);
        assertThat(place(ruled(pin(1), "region:eu"), pin(1, EU2))).containsExactly(EU2);
        assertThat(place(ruled(pin(1), "region:us"), pin(1, EU2))).containsExactly(US1);
    }

    @Test
    void aHolderWithUnknownTagsStaysOnlyUnderTheOldRule() {
        monitor.silent(US2, Duration.ofMinutes(1));

        assertThat(place(ruled(pin(1), "region:us"), ruled(pin(1, US2), "region:us"))).containsExactly(US2);
        assertThat(place(ruled(pin(1), "region:eu"), ruled(pin(1, US2), "region:us"))).containsExactly(EU1);
    }

    @Test
    void fewerCopiesStayOnThePeersThatHaveThem() {
        PEERS.forEach(peer -> copies.put(peer, peer.equals(US2) ? Presence.PRESENT : Presence.FETCHING));

        assertThat(place(pin(1), pin(2, EU1, US2))).containsExactly(US2);
        assertThat(place(pin(1), pin(-1))).containsExactly(US2);
        assertThat(place(pin(2), pin(-1))).containsExactly(EU1, US2);
    }

    @Test
    void aRebootingHolderRanksBetweenAGoodCopyAndAMissingOne() {
        reboot(US2);
        assertThat(place(pin(1), pin(2, US2, EU1))).containsExactly(EU1);

        copies.put(EU1, Presence.FETCHING);
        assertThat(place(pin(1), pin(2, EU1, US2))).containsExactly(US2);
        assertThat(asked).containsOnly(EU1);
    }

    @Test
    void anImportLeavesTheChoiceAmongCopiesToTheLeader() {
        assertThat(allocations.allocateMost(pin(1), pin(2, EU1, US2)).allocations()).containsExactly(EU1, US2);
        assertThat(allocations.allocateMost(pin(1), pin(-1)).allocations()).containsExactlyInAnyOrderElementsOf(PEERS);
    }

    @Test
    void fewerCopiesStayInDistinctRegions() {
        assertThat(place(pin(2), pin(3, EU1, EU2, US2))).containsExactly(EU1, US2);
    }

    @Test
    void newCopiesAvoidTheRegionsOfTheRemainingOnes() {
        Pin pin = pin(2, EU1, US1);

        assertThat(allocations.replacement(pin, US1, pin.allocations(), allocations.members())).isEqualTo(US2);
        assertThat(allocations.additional(pin(2, EU1), allocations.members())).containsExactly(US1);
        assertThat(place(pin(3), pin(1, EU1))).containsExactly(EU1, US1, EU2);
    }

    private List<PeerId> addAgain(Pin sent, Pin existing) {
        return allocations.keepHolders(sent, existing).toCompletableFuture().join().allocations();
    }

    @Test
    void contentThatIsAddedAgainStaysOnItsHolders() {
        reboot(US1);

        assertThat(addAgain(pin(2, EU1, US2), pin(2, EU2, US1))).containsExactly(EU2, US1);
        assertThat(addAgain(pin(2, EU1, US2), pin(1, EU2))).containsExactly(EU2, US2);
        assertThat(addAgain(pin(1, EU1), pin(2, US1, EU2))).containsExactly(EU2);
    }

    @Test
    void aHolderWithoutItsCopyGivesWayToThePeerThatGotTheBlocks() {
        copies.put(US1, Presence.FETCHING);

        assertThat(addAgain(pin(2, EU1, US2), pin(2, EU2, US1))).containsExactly(EU2, US2);
        assertThat(addAgain(pin(1, US1), pin(1, US1))).containsExactly(US1);
    }

    @Test
    void aLocalAddTakesThePlaceOfThePeerInItsRegion() {
        assertThat(allocations.including(pin(2, EU2, US1), EU1).allocations()).containsExactly(US1, EU1);
        assertThat(allocations.including(pin(2, US2, US1), EU1).allocations()).containsExactly(US2, EU1);
    }

    @Test
    void aMoveIntoTheRegionOfAnotherCopyIsRecognised() {
        boolean toOtherRegion = allocations.judge(allocations.members(), placer -> placer.crowds(pin(2, EU1, US1), US1, EU2));
        boolean withinRegion = allocations.judge(allocations.members(), placer -> placer.crowds(pin(2, EU1, US1), US1, US2));

        assertThat(toOtherRegion).isTrue();
        assertThat(withinRegion).isFalse();
    }
}
