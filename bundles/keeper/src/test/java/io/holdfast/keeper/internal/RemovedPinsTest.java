package io.holdfast.keeper.internal;

import static io.holdfast.keeper.internal.TestCluster.cid;
import static io.holdfast.keeper.internal.TestCluster.pin;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.ShardSet;
import io.holdfast.spi.claim.ShardTask;
import io.holdfast.spi.state.PinChange;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RemovedPinsTest {

    private static final Duration A_WHILE = Duration.ofSeconds(10);

    private final TestCluster cluster = new TestCluster();
    private final TestCluster.TestPeer a = cluster.a;
    private final TestCluster.TestPeer b = cluster.b;

    @BeforeEach
    void pinX() {
        commit(new ClaimChange.Enable());
        commit(new ClaimChange.Put(pin("x", a)));
        a.hold("x");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void commit(ClaimChange change) {
        cluster.commit((writer, at) -> writer.add(change, at), cluster.all);
    }

    private void replace(String old, String next) {
        commit(new ClaimChange.Replace(cid(old), cid(next), cluster.time.instant()));
        a.unpin(old);
        cluster.pass(A_WHILE);
    }

    @Test
    void theHoldPassesToTheNextSuccessor() {
        commit(new ClaimChange.Put(pin("y", b)));
        replace("x", "y");
        commit(new ClaimChange.Put(pin("z", b)));
        replace("y", "z");
        assertThat(a.record("x").keptFor()).contains("replaced by " + cid("z"));
        b.hold("z");
        cluster.pass(A_WHILE);
        assertThat(a.holds("x")).isFalse();
    }

    @Test
    void theHoldEndsWhenTheSuccessorIsRemoved() {
        commit(new ClaimChange.Put(pin("y", b)));
        replace("x", "y");
        assertThat(a.holds("x")).isTrue();
        commit(new ClaimChange.Remove(cid("y"), cluster.time.instant()));
        cluster.pass(A_WHILE);
        assertThat(a.holds("x")).isFalse();
    }

    @Test
    void aShardedSuccessorNeedsAllItsShardsAndVerifiesThem() {
        Pin root = new Pin(cid("root"), pin("root", b).options(), PinType.META, List.of(), 0, cid("dag"), Times.ZERO);
        for (String shard : List.of("first", "second")) {
            commit(new ClaimChange.Put(new Pin(cid(shard), root.options(), PinType.SHARD, List.of(b.id), -1, null, Times.ZERO)));
        }
        commit(new ClaimChange.Put(new Pin(cid("dag"), root.options(), PinType.CLUSTER_DAG, List.of(b.id), 0, root.cid(), Times.ZERO)));
        commit(new ClaimChange.LinkParts(ShardSet.of(root).orElseThrow(), List.of(cid("first"), cid("second"))));
        commit(new ClaimChange.CompleteUpload(root));
        b.hold("first");
        replace("x", "root");
        assertThat(a.record("x").keptFor()).contains("shard " + cid("second"));
        b.hold("second");
        cluster.pass(A_WHILE);
        assertThat(a.holds("x")).isFalse();

        assertThat(a.keeper.verify(b.id, root.cid()).toCompletableFuture().join().size()).isEqualTo("firstsecond".length());
        b.daemon.faults().delete(cid("first"));
        assertThat(a.keeper.verify(b.id, root.cid()).toCompletableFuture().join().damage()).startsWith("shard " + cid("first"));
    }

    @Test
    void anImportedRootProvesNothingUntilItsShardsAreKnownAndPinned() {
        Pin root = new Pin(cid("root"), pin("root", b).options(), PinType.META, List.of(), 0, cid("dag"), Times.ZERO);
        ShardSet set = ShardSet.of(root).orElseThrow();
        commit(new ClaimChange.Put(root));
        replace("x", "root");
        assertThat(a.holds("x")).as("while the cluster DAG is unread").isTrue();

        commit(new ClaimChange.LinkParts(set, List.of(cid("shard"))));
        commit(new ClaimChange.FinishTask(set, ShardTask.find(a.state, set).orElseThrow().generation()));
        cluster.pass(A_WHILE);
        assertThat(a.record("x").keptFor()).contains("shard " + cid("shard") + ": it is not in the pinset");

        commit(new ClaimChange.Put(new Pin(cid("shard"), root.options(), PinType.SHARD, List.of(b.id), -1, null, Times.ZERO)));
        b.hold("shard");
        cluster.pass(A_WHILE);
        assertThat(a.holds("x")).isFalse();
    }

    @Test
    void aRootOfAnOlderVersionGetsLinkedWhenItReplacesAPin() {
        Pin root = new Pin(cid("root"), pin("root", b).options(), PinType.META, List.of(), 0, cid("dag"), Times.ZERO);
        cluster.commit(PinChange.put(root));
        replace("x", "root");
        assertThat(a.holds("x")).isTrue();
        assertThat(ShardTask.find(a.state, ShardSet.of(root).orElseThrow())).isPresent();
    }

    @Test
    void theRetentionTimeKeepsBlocksUntilItEndsOrIsPurged() {
        cluster.config = new KeeperConfig(Duration.ZERO, 0, Duration.ofMinutes(1));
        remove("x");
        cluster.pass(Duration.ofSeconds(55));
        commit(new ClaimChange.Put(pin("y", a)));
        a.hold("y");
        remove("y");
        assertThat(a.holds("x")).isTrue();
        cluster.pass(A_WHILE);
        assertThat(a.daemon.pinned()).containsOnlyKeys(cid("y"));
        assertThat(b.keeper.purge(a.id).toCompletableFuture().join()).isEqualTo(1);
        assertThat(a.daemon.pinned()).isEmpty();
    }

    @Test
    void aRetainedCopyIsPinnedAgainIfTheDaemonLosesOnlyItsPin() {
        cluster.config = new KeeperConfig(Duration.ZERO, 0, Duration.ofDays(1));
        remove("x");
        cluster.pass(A_WHILE);
        a.daemon.unpin(cid("x")).join();
        cluster.pass(Duration.ofMinutes(61));
        assertThat(a.holds("x")).isTrue();
    }

    private void remove(String text) {
        commit(new ClaimChange.Remove(cid(text), cluster.time.instant()));
        a.unpin(text);
    }
}
