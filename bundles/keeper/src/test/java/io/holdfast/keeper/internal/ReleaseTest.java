package io.holdfast.keeper.internal;

import static io.holdfast.keeper.internal.TestCluster.cid;
import static io.holdfast.keeper.internal.TestCluster.pin;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.exchange.BlockSource;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.state.PinChange;
import io.holdfast.testkit.exchange.MapBlocks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReleaseTest {

    private static final String X = "x";
    private static final Duration A_WHILE = Duration.ofSeconds(10);

    private final TestCluster cluster = new TestCluster();
    private final TestCluster.TestPeer a = cluster.a;
    private final TestCluster.TestPeer b = cluster.b;
    private final TestCluster.TestPeer c = cluster.c;

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void moveFromA(TestCluster.TestPeer... to) {
        a.hold(X);
        cluster.commit(PinChange.put(pin(X, to)));
        a.unpin(X);
        cluster.pass(A_WHILE);
    }

    @Test
    void aKeptCopyIsPinnedAgainIfTheDaemonLosesOnlyItsPin() {
        moveFromA(b);
        a.daemon.unpin(cid(X)).join();
        cluster.pass(A_WHILE.multipliedBy(3));
        assertThat(a.holds(X)).isTrue();
        b.hold(X);
        cluster.pass(A_WHILE.multipliedBy(6));
        assertThat(a.holds(X)).isFalse();
    }

    @Test
    void aRemovedPinReachesTheDaemonAtOnce() {
        a.hold(X);
        a.unpin(X);
        assertThat(a.holds(X)).isFalse();
    }

    @Test
    void theTrackerMayForgetAKeptCopyOnlyWhenItsRecordIsDurable() {
        a.hold(X);
        cluster.commit(PinChange.put(pin(X, b)));
        a.stores.breakSyncs();
        assertThatThrownBy(() -> a.unpin(X)).hasMessageContaining("no space left on device");
        assertThat(a.holds(X)).isTrue();
    }

    @Test
    void aLateUnpinOfAnAllocatedCopyIsIgnored() {
        moveFromA(a);
        assertThat(a.holds(X)).isTrue();
        assertThat(a.record(X).keptFor()).isEmpty();
    }

    @Test
    void aCopyStaysOverARestartUntilAllNeededPeersHaveVerifiedTheirs() {
        b.hold(X);
        moveFromA(b, c);
        assertThat(a.record(X).keptFor()).contains("2 confirmed copies", c.id + ": its status is pinning");
        assertThat(b.daemon.verifyCalls()).as("nobody reads while a peer still fetches").isZero();
        a.restart();
        cluster.pass(A_WHILE);
        assertThat(a.holds(X)).isTrue();

        c.hold(X);
        cluster.pass(A_WHILE);
        assertThat(a.holds(X)).isFalse();
        assertThat(a.record(X).keptFor()).isEmpty();
        assertThat(List.of(b.daemon.verifyCalls(), c.daemon.verifyCalls())).containsExactly(1, 1);
    }

    @Test
    void aKeptCopyIsFoundDamagedWhenItsNewHolderFailsToFetchIt() {
        moveFromA(b);
        a.daemon.faults().alter(cid(X));
        cluster.pass(A_WHILE);
        assertThat(a.daemon.verifyCalls()).isZero();
        b.statusWithoutCopy = TrackerStatus.PIN_ERROR;
        cluster.pass(A_WHILE);
        assertThat(a.record(X).damage()).isNotEmpty();
        assertThat(a.holds(X)).isTrue();
    }

    @Test
    void aKeptCopyIsReadOnlyOnceWhileItsNewHolderKeepsFailing() {
        b.statusWithoutCopy = TrackerStatus.PIN_ERROR;
        moveFromA(b);
        cluster.pass(A_WHILE);
        assertThat(a.daemon.verifyCalls()).isOne();
    }

    @Test
    void aDamagedCopyIsNoProof() {
        b.hold(X);
        b.daemon.faults().alter(cid(X));
        moveFromA(b);
        assertThat(a.holds(X)).isTrue();
        assertThat(a.record(X).keptFor()).contains("its copy is damaged");
        assertThat(b.recovered).contains(cid(X));
    }

    @Test
    void aPeerThatLagsBehindIsNoProof() {
        a.hold(X);
        b.hold(X);
        cluster.commit(PinChange.put(pin(X, b)));
        cluster.commit((writer, at) -> writer.add(PinChange.put(pin("other", c)), at), List.of(a));
        a.unpin(X);
        cluster.pass(A_WHILE);
        assertThat(a.record(X).keptFor()).contains("has not applied");
    }

    @Test
    void aProofIsVoidAfterThePinHasMovedBackAndForth() {
        b.hold(X);
        CompletableFuture<Void> oldProof = new CompletableFuture<>();
        cluster.proofsArrive = oldProof;
        moveFromA(b);
        cluster.proofsArrive = completedFuture(null);
        cluster.commit(PinChange.put(pin(X, a)));
        b.unpin(X);
        cluster.pass(Duration.ZERO);
        assertThat(b.holds(X)).isFalse();

        cluster.commit(PinChange.put(pin(X, b)));
        oldProof.complete(null);
        cluster.pass(A_WHILE);
        assertThat(a.holds(X)).isTrue();
    }

    @Test
    void aPeerWhoseUnpinHasFailedIsNoProofForTwoMinutes() {
        b.hold(X);
        b.daemon.away(true);
        assertThat(b.guarded.unpin(cid(X))).isCompletedExceptionally();
        b.daemon.away(false);
        moveFromA(b);
        assertThat(a.record(X).keptFor()).contains("an earlier unpin");
        cluster.pass(Duration.ofMinutes(3));
        assertThat(a.holds(X)).isFalse();
    }

    @Test
    void aRestartDoesNotEndTheDoubtAboutAFailedUnpin() {
        b.hold(X);
        b.daemon.away(true);
        assertThat(b.guarded.unpin(cid(X))).isCompletedExceptionally();
        b.daemon.away(false);
        cluster.pass(Duration.ofSeconds(2));
        b.restart();
        moveFromA(b);
        assertThat(a.record(X).keptFor()).contains("an earlier unpin");
        cluster.pass(Duration.ofMinutes(3));
        assertThat(a.holds(X)).isFalse();
    }

    @Test
    void aPeerOfAnOlderVersionConfirmsWithItsStatus() {
        b.isOld = true;
        moveFromA(b);
        assertThat(a.holds(X)).isTrue();
        b.hold(X);
        cluster.pass(A_WHILE);
        assertThat(a.holds(X)).isFalse();
    }

    @Test
    void nothingIsUnpinnedWhileThePinsetIsOldOrDoubted() {
        a.hold(X);
        a.sync = new CompletableFuture<>();
        a.restart();
        a.unpin(X);
        cluster.pass(A_WHILE);
        assertThat(a.record(X).keptFor()).contains("has not caught up");

        a.reasonToKeep = "the pinset differs";
        a.sync.complete(null);
        cluster.pass(A_WHILE);
        assertThat(a.record(X).keptFor()).isEqualTo("the pinset differs");

        a.reasonToKeep = null;
        cluster.pass(A_WHILE);
        assertThat(a.holds(X)).isFalse();
    }

    @Test
    void aReplayedDirectPinDoesNotReplaceARecursiveOne() {
        a.hold(X);
        cluster.commit(PinChange.put(pin(X, a)));
        Pin direct = Pin.of(cid(X), PinOptions.DEFAULT.withMode(PinMode.DIRECT));
        assertThat(a.guarded.pin(direct, blocks -> {})).isCompletedExceptionally();
        assertThat(a.daemon.pinned()).containsEntry(cid(X), PinMode.RECURSIVE);
    }

    @Test
    void anOperatorListsAndForcesKeptCopiesFromAnotherPeer() {
        b.isDown = true;
        moveFromA(b);
        assertThat(c.keeper.kept(a.id, null, 10).toCompletableFuture().join()).singleElement()
                .satisfies(copy -> assertThat(copy.keptFor()).contains("it is down"));
        assertThat(c.keeper.purge(a.id).toCompletableFuture().join()).isZero();
        assertThat(c.keeper.forceRelease(a.id, null).toCompletableFuture().join()).isEqualTo(1);
        assertThat(a.holds(X)).isFalse();
        assertThat(c.keeper.status(a.id).toCompletableFuture().join().kept()).isZero();
    }

    @Test
    void aFullDiskStopsNeitherUnpinsNorReleases() {
        moveFromA(b);
        a.hold("removed");
        a.stores.breakDown();
        a.unpin("removed");
        b.hold(X);
        cluster.pass(A_WHILE);
        assertThat(a.daemon.pinned()).isEmpty();
    }

    @Test
    void manyCopiesAreReleased() {
        for (int i = 0; i < 300; i++) {
            a.hold("block " + i);
            b.hold("block " + i);
            cluster.commit(PinChange.put(pin("block " + i, b)));
            a.unpin("block " + i);
        }
        cluster.pass(A_WHILE);
        assertThat(a.daemon.pinned()).isEmpty();
    }

    @Test
    void twoLeavingPeersDoNotConfirmEachOther() {
        a.hold(X);
        b.hold(X);
        cluster.commit(PinChange.put(pin(X)));
        a.keeper.setLeaving(true);
        b.keeper.setLeaving(true);
        assertThat(handOver(a)).startsWith("1 of its copies");
        assertThat(a.record(X).keptFor()).contains(b.id + ": it is leaving");

        c.hold(X);
        assertThat(handOver(a)).isEmpty();
        assertThat(a.holds(X)).isTrue();
    }

    @Test
    void aLeavingPeerWaitsForTheContentOfItsOldStore() {
        cluster.commit(PinChange.put(pin(X)));
        a.keeper.setLeaving(true);
        assertThat(handOver(a)).isEmpty();
        AtomicReference<BlockSource> oldStore = new AtomicReference<>(new MapBlocks());
        a.parts.with(IpfsConnector.class,
                new GuardedConnector(a.daemon, a.parts.part(CopyKeeper.class), () -> Optional.ofNullable(oldStore.get())));
        assertThat(handOver(a)).contains("old IPFS connector");

        a.hold(X);
        oldStore.set(null);

        assertThat(handOver(a)).startsWith("1 of its copies");
    }

    private String handOver(TestCluster.TestPeer peer) {
        peer.keeper.checkHandOver().toCompletableFuture().join();
        cluster.pass(A_WHILE);
        return peer.keeper.checkHandOver().toCompletableFuture().join();
    }
}
