package io.holdfast.cluster.internal.census;

import static io.holdfast.cluster.internal.census.TestMembers.A;
import static io.holdfast.cluster.internal.census.TestMembers.B;
import static io.holdfast.cluster.internal.census.TestMembers.C;
import static io.holdfast.cluster.internal.census.TestMembers.get;
import static io.holdfast.model.TrackerStatus.PINNED;
import static io.holdfast.model.TrackerStatus.PINNING;
import static io.holdfast.model.TrackerStatus.PIN_ERROR;
import static io.holdfast.model.TrackerStatus.PIN_QUEUED;
import static io.holdfast.model.TrackerStatus.REMOTE;
import static io.holdfast.model.TrackerStatus.UNEXPECTEDLY_UNPINNED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.census.CopyCount;
import io.holdfast.spi.census.CopyQuery;
import io.holdfast.spi.census.CopyStatus;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.PinReport;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.testkit.placement.AllocatorContract;
import io.holdfast.testkit.state.TestPins;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CensusTest {
    private final TestMembers cluster = new TestMembers();

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Cid everywhere(TrackerStatus... statuses) {
        return cluster.pin(-1, List.of(), statuses);
    }

    private List<Cid> lacking(CopyStatus reason, PeerId peer) {
        return cluster.search(new CopyQuery(PinFilter.ALL, Safety.UNSAFE, reason, peer, null), 300);
    }

    @Test
    void aLoneNodeWithoutTheContentHasNoCopy() {
        cluster.members(A);
        cluster.parts.part(CopyKeeper.class).set(null);
        Cid there = everywhere(PINNED);
        Cid failed = everywhere(PIN_ERROR);
        Cid fetching = everywhere(PINNING);
        assertThat(cluster.unsafe()).isEqualTo(Map.of(failed, Safety.NEVER_ARRIVED, fetching, Safety.NEVER_ARRIVED));
        cluster.daemon.away(true);
        assertThat(cluster.unsafe()).containsEntry(there, Safety.UNREACHABLE);
    }

    @Test
    void aPinCountsOnceForEachOfItsReasons() {
        everywhere(PINNED, PINNED, PINNED);
        Cid twice = everywhere(PIN_ERROR, PIN_ERROR, PINNED);
        Cid mixed = everywhere(PIN_ERROR, PIN_QUEUED, PINNED);
        assertThat(cluster.reasons()).containsExactly("2 failed", "1 pinning");
        assertThat(lacking(CopyStatus.FAILED, B)).containsExactly(twice);
        cluster.peer(B).health = CensusMember.Health.FULL;
        assertThat(lacking(CopyStatus.FULL, null)).containsExactly(mixed);
    }

    @Test
    void copiesThatCannotBeReachedDoNotCount() {
        Cid all = everywhere(PINNED, PINNED, PINNED);
        cluster.pin(1, List.of(A), PINNED);
        Cid onB = cluster.pin(1, List.of(B), null, PINNED);
        assertThat(cluster.unsafe()).isEmpty();
        cluster.peer(B).health = CensusMember.Health.DAEMON_DOWN;
        assertThat(cluster.reasons()).containsExactly("2 daemon");
        cluster.peer(B).health = CensusMember.Health.AWAY;
        assertThat(cluster.reasons()).containsExactly("2 away");
        assertThat(cluster.unsafe()).isEqualTo(Map.of(all, Safety.SHORT, onB, Safety.UNREACHABLE));
    }

    @Test
    void aListThatBreaksOffConfirmsNothing() {
        Cid onB = cluster.pin(1, List.of(B), null, PINNED);
        cluster.peer(B).breaksLists = true;
        assertThat(get(Feeds.toList(cluster.census.shortPins()))).extracting(Pin::cid).containsExactly(onB);
        cluster.peer(B).breaksLists = false;
        assertThat(cluster.unsafe()).isEmpty();
        cluster.peer(B).breaksLists = true;
        assertThatThrownBy(() -> lacking(null, null)).hasMessageContaining(B + " stopped answering");
    }

    @Test
    void aPeerThatHasNotHeardOfAPinHasNoCopy() {
        everywhere(PINNED, PINNED, PINNED);
        Cid unheard = everywhere(PINNED, null, PINNED);
        Cid moved = cluster.pin(1, List.of(B), REMOTE, REMOTE);
        assertThat(cluster.unsafe()).isEqualTo(Map.of(unheard, Safety.SHORT, moved, Safety.NEVER_ARRIVED));
        assertThat(lacking(CopyStatus.BEHIND, B)).hasSize(2);
    }

    @Test
    void damageOverridesTheTrackerAndTellsLostFromNeverArrived() {
        Cid one = everywhere(PINNED, PINNED, PINNED);
        Cid rotten = cluster.pin(1, List.of(B), null, PINNING);
        Cid vanished = cluster.pin(1, List.of(B), null, UNEXPECTEDLY_UNPINNED);
        Cid never = cluster.pin(1, List.of(B), null, PIN_ERROR);
        Cid onRemoved = cluster.pin(1, List.of(AllocatorContract.peer(4)));
        cluster.record(B, one, "a block is altered", "");
        cluster.record(B, rotten, "a block is missing", "");
        assertThat(cluster.unsafe()).isEqualTo(
                Map.of(one, Safety.SHORT, rotten, Safety.LOST, vanished, Safety.LOST, never, Safety.NEVER_ARRIVED, onRemoved, Safety.LOST));
        assertThat(cluster.report(one).copies().shortages()).containsExactly(new MemberCopy(B, CopyStatus.DAMAGED, "a block is altered"));
        assertThat(lacking(CopyStatus.DAMAGED, null)).containsExactlyInAnyOrder(one, rotten);
    }

    @Test
    void aKeptCopyCountsUnlessItIsDamaged() {
        Cid cid = cluster.pin(1, List.of(B), REMOTE, PIN_ERROR);
        cluster.record(A, cid, "", "B has not confirmed its copy");
        assertThat(cluster.unsafe()).isEmpty();
        assertThat(cluster.report(cid).copies().holders()).containsExactly(A);
        cluster.record(A, cid, "a block is altered", "B has not confirmed its copy");
        assertThat(cluster.unsafe()).isEqualTo(Map.of(cid, Safety.LOST));
    }

    @Test
    void aMoveIsNoShortageButTooFewPeersAre() {
        cluster.members(A, B);
        Pin moving = cluster.state.get(cluster.pin(1, List.of(A, B), PINNED, PIN_QUEUED)).orElseThrow();
        cluster.put(moving.withOptions(moving.options().withMetadata(Map.of(Reallocation.MARK, A.toString()))));
        cluster.pin(3, List.of(A, B), PINNED, PINNED);
        assertThat(cluster.reasons()).containsExactly("1 unallocated");
        assertThat(get(cluster.census.count()).orElseThrow().byPeer()).containsEntry(A, new CopyCount.PeerTotals(2, 1, 1));
    }

    @Test
    void aPeerOfIpfsClusterIsAskedByItsOwnMethods() {
        cluster.peer(B).isGo = true;
        Map<Cid, Safety> expected = new HashMap<>();
        for (int i = 0; i < 5; i++) {
            everywhere(PINNED, PINNED, PINNED);
            expected.put(everywhere(PINNED, PIN_ERROR, PINNED), Safety.SHORT);
        }
        assertThat(cluster.unsafe()).isEqualTo(expected);
        cluster.peer(B).health = CensusMember.Health.DAEMON_DOWN;
        assertThat(cluster.reasons()).containsExactly("10 daemon");
    }

    @Test
    void healthyPinsDoNotCrossTheNetworkAndPagesGiveEachPinOnce() {
        for (int i = 0; i < 1400; i++) {
            everywhere(PINNED, i % 2 == 0 ? PINNED : PIN_ERROR, PINNED);
        }
        assertThat(get(Feeds.toList(cluster.census.shortPins()))).hasSize(700);
        assertThat(cluster.search(CopyQuery.of(EnumSet.allOf(Safety.class)), 300)).hasSize(1400).doesNotHaveDuplicates();
        assertThat(lacking(CopyStatus.FAILED, null)).hasSize(700).isEqualTo(lacking(null, null));
        assertThat(cluster.peer(C).listed).hasValue(0);
    }

    @Test
    void theSizeIsVerifiedOrElseDeclared() {
        Cid own = cluster.pin(1, List.of(A), PINNED);
        Cid remote = cluster.pin(1, List.of(B), null, PINNED);
        get(cluster.daemon.putBlock(own, ByteBuffer.allocate(5)));
        assertThat(cluster.report(own)).extracting(PinReport::size, PinReport::verifiedAt).containsExactly(5L, null);
        assertThat(cluster.report(remote).size()).isEqualTo(77);
        Instant at = Instant.parse("2026-01-02T03:04:05Z");
        cluster.peer(B).records.put(remote, new CopyRecord(remote, 80, at, "", "", null));
        assertThat(cluster.report(remote)).extracting(PinReport::size, PinReport::verifiedAt).containsExactly(80L, at);
        assertThat(get(cluster.census.report(TestPins.cid(99)))).isEmpty();
    }
}
