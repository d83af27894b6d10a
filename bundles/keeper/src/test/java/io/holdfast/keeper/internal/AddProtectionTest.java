package io.holdfast.keeper.internal;

import static io.holdfast.keeper.internal.TestCluster.cid;
import static io.holdfast.keeper.internal.TestCluster.pin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.state.PinChange;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AddProtectionTest {

    private static final String X = "x";
    private static final Duration A_WHILE = Duration.ofSeconds(5);

    private final TestCluster cluster = new TestCluster();
    private final TestCluster.TestPeer adder = cluster.a;
    private final TestCluster.TestPeer holder = cluster.b;

    @AfterEach
    void stop() {
        cluster.close();
    }

    private CompletableFuture<Boolean> protect(long add) {
        return adder.keeper.protect(holder.id, pin(X), add).toCompletableFuture();
    }

    private void settle(long add, long position) {
        adder.keeper.settle(holder.id, cid(X), add, position).toCompletableFuture().join();
        cluster.pass(A_WHILE);
    }

    @Test
    void anEarlierUnpinWaitsUntilTheHolderHasAppliedTheCommit() {
        holder.put(X);
        assertThat(protect(1).join()).isTrue();
        holder.restart();
        holder.unpin(X);
        settle(1, cluster.position() + 1);
        assertThat(holder.keeper.forceRelease(holder.id, null).toCompletableFuture().join()).isZero();
        assertThat(holder.holds(X)).isTrue();

        cluster.commit(PinChange.put(pin(X, holder)));
        cluster.pass(A_WHILE);
        assertThat(holder.holds(X)).isTrue();
        assertThat(holder.record(X).keptFor()).isEmpty();
    }

    @Test
    void aFailedAddIsUnpinnedOnceNoOtherAddNeedsIt() {
        holder.put(X);
        protect(1).join();
        protect(2).join();
        settle(1, 0);
        assertThat(holder.holds(X)).isTrue();
        settle(2, 0);
        assertThat(holder.holds(X)).isFalse();
    }

    @Test
    void theAddOfAPeerThatHasDiedIsUnpinnedLater() {
        holder.put(X);
        protect(1).join();
        cluster.time.advance(CopyKeeper.PROTECTION.minus(A_WHILE));
        assertThat(holder.holds(X)).isTrue();
        cluster.pass(A_WHILE.multipliedBy(3));
        assertThat(holder.holds(X)).isFalse();
    }

    @Test
    void anAddThatOutlastsASwitchOfConnectorsFails() {
        holder.put(X);
        ((GuardedConnector) holder.guarded).retire();
        assertThatThrownBy(holder.keeper.protectLocally(holder.guarded, pin(X), 1).toCompletableFuture()::join)
                .hasMessageContaining("switched during the add");
    }

    @Test
    void aPositionOfAnotherPinsetDoesNotKeepTheCopyForEver() {
        holder.put(X);
        protect(1).join();
        settle(1, 1_000_000);
        cluster.pass(Duration.ofMinutes(2));
        assertThat(holder.holds(X)).isFalse();
    }

    @Test
    void failsWithoutTheBlocksOrWithoutItsRecordOrOnALeavingPeer() {
        assertThatThrownBy(protect(1)::join).hasMessageContaining(cid(X).toString());
        holder.put(X);
        holder.keeper.setLeaving(true);
        assertThatThrownBy(protect(2)::join).hasMessageContaining("leaving");
        holder.keeper.setLeaving(false);
        holder.stores.breakDown();
        assertThatThrownBy(protect(3)::join).hasMessageContaining("the store 'copies' failed");
        assertThat(holder.holds(X)).isFalse();
    }

    @Test
    void addingTheContentAgainHealsIt() {
        holder.hold(X);
        cluster.commit(PinChange.put(pin(X, holder)));
        holder.daemon.faults().alter(cid(X));
        assertThat(adder.keeper.verify(holder.id, cid(X)).toCompletableFuture().join().damage()).isNotEmpty();
        holder.put(X);
        protect(1).join();
        assertThat(holder.record(X).damage()).isEmpty();
    }
}
