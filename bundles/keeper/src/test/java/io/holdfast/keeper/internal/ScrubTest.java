package io.holdfast.keeper.internal;

import static io.holdfast.keeper.internal.TestCluster.cid;
import static io.holdfast.keeper.internal.TestCluster.pin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.ClusterException;
import io.holdfast.model.IpfsPin;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.PinMode;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.copy.KeeperStatus;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.stream.Feeds;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ScrubTest {

    private static final String X = "x";
    private static final Duration A_WHILE = Duration.ofSeconds(5);

    private final TestCluster cluster = new TestCluster();
    private final TestCluster.TestPeer a = cluster.a;

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void pinOnA(String text) {
        a.hold(text);
        cluster.commit(PinChange.put(pin(text, a)));
    }

    private KeeperStatus status() {
        return cluster.b.keeper.status(a.id).toCompletableFuture().join();
    }

    @Test
    void damageRevokesThePinUntilItIsRepaired() {
        pinOnA(X);
        pinOnA("intact");
        a.daemon.faults().alter(cid(X));
        cluster.b.keeper.startScrub(a.id).toCompletableFuture().join();
        cluster.pass(A_WHILE);
        assertThat(status().scrub().ended()).isNotNull();
        assertThat(List.of(status().scrub().visited(), status().scrub().damaged(), status().damaged())).containsExactly(2L, 1L, 1L);
        assertThat(a.record("intact").size()).isEqualTo(6);
        assertThat(a.guarded.pinStatus(cid(X), PinMode.RECURSIVE).join()).isEqualTo(IpfsPinStatus.UNPINNED);
        assertThat(Feeds.toList(a.guarded.pins(Set.of(PinMode.RECURSIVE))).toCompletableFuture().join()).extracting(IpfsPin::cid)
                .containsExactly(cid("intact"));
        assertThat(a.recovered).containsExactly(cid(X));
        assertThatThrownBy(a.guarded.pin(pin(X, a), blocks -> {})::join).hasMessageContaining("the copy is damaged");

        a.daemon.faults().offerElsewhere(cid(X), X.getBytes(StandardCharsets.UTF_8));
        a.guarded.pin(pin(X, a), blocks -> {}).join();
        assertThat(a.guarded.pinStatus(cid(X), PinMode.RECURSIVE).join()).isEqualTo(IpfsPinStatus.RECURSIVE);
        assertThat(a.events).extracting(Event::kind).containsExactly(EventKind.DAMAGE, EventKind.REPAIR);
    }

    @Test
    void unpinningAndPinningAgainDoesNotHideDamage() {
        pinOnA(X);
        a.daemon.faults().alter(cid(X));
        a.keeper.verify(a.id, cid(X)).toCompletableFuture().join();
        cluster.commit(PinChange.remove(cid(X)));
        a.unpin(X);
        cluster.pass(Duration.ZERO);
        assertThat(status().damaged()).isZero();
        assertThatThrownBy(a.guarded.pin(pin(X, a), blocks -> {})::join).hasCauseInstanceOf(ClusterException.class);
    }

    @Test
    void aPinThatVanishedFromTheDaemonIsDamage() {
        a.keeper.happened(Event.status(cluster.time.instant(), cid(X), TrackerStatus.UNEXPECTEDLY_UNPINNED, ""));
        assertThat(a.record(X).damage()).contains("no longer pins");
    }

    @Test
    void aPinThatHasNotArrivedFromAnOldConnectorIsNoDamage() {
        a.parts.with(IpfsConnector.class, new GuardedConnector(a.daemon, a.parts.part(CopyKeeper.class),
                () -> Optional.of(block -> CompletableFuture.completedFuture(Optional.empty()))));
        a.keeper.happened(Event.status(cluster.time.instant(), cid(X), TrackerStatus.UNEXPECTEDLY_UNPINNED, ""));
        assertThat(a.record(X).damage()).isEmpty();
        assertThat(a.events).isEmpty();
    }

    @Test
    void theBackgroundPassKeepsItsRateResumesAfterARestartAndRepeats() {
        IntStream.range(0, 40).forEach(i -> pinOnA("block " + i));
        cluster.config = new KeeperConfig(Duration.ofMinutes(1), 32 << 10, Duration.ZERO);
        cluster.time.advance(Duration.ofSeconds(58));
        assertThat(a.daemon.verifyCalls()).isZero();
        cluster.pass(Duration.ofSeconds(11));
        assertThat(a.daemon.verifyCalls()).as("two small blocks a second, and four that wait").isBetween(18, 26);

        a.restart();
        cluster.pass(Duration.ofSeconds(20));
        assertThat(status().scrub().ended()).isNotNull();
        assertThat(a.daemon.verifyCalls()).isBetween(40, 44);
        cluster.pass(Duration.ofSeconds(70));
        assertThat(a.daemon.verifyCalls()).isBetween(80, 84);
    }

    @Test
    void theScrubFindsACopyThatShouldHaveGone() {
        a.hold(X);
        cluster.b.hold(X);
        cluster.commit(PinChange.put(pin(X, cluster.b)));
        a.keeper.startScrub(a.id).toCompletableFuture().join();
        cluster.pass(Duration.ofSeconds(15));
        assertThat(a.holds(X)).isFalse();
        assertThat(status().scrub().ended()).isNotNull();
    }
}
