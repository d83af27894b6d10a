package io.holdfast.consensus.raft.internal;

import static io.holdfast.testkit.state.TestPins.cid;
import static io.holdfast.testkit.state.TestPins.pin;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.consensus.raft.internal.log.RaftLog;
import io.holdfast.consensus.raft.internal.snapshot.SnapshotRecord;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.testkit.state.memory.MemoryState;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member whose pinset is wrong, message by message. A leads, B is suspended, and C hears only what B misses. */
class SuspensionTest {
    @TempDir
    Path data;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void takesAnotherStateWhetherOrNotItsLogHasThoseEntries(boolean hasEntries) throws Exception {
        TestCluster.Kind kind = name -> new TestCluster.PumpedRaft(RaftLog.open(data.resolve(name)));
        try (TestCluster cluster = new TestCluster(kind, "A", "B", "C")) {
            GuardedRaft a = cluster.node("A").ours();
            GuardedRaft b = cluster.node("B").ours();
            State right = new MemoryState();
            State wrong = new MemoryState();
            wrong.apply(List.of(PinChange.put(pin(99))), 0, true);
            a.stateMachine(new PinsetMachine(right, changes -> {}));
            b.stateMachine(new PinsetMachine(wrong, changes -> {}));
            cluster.elect("A", 1, "B", "C");
            write(cluster, 1, "B");

            b.suspend("it differs");
            long frozen = wrong.position();
            write(cluster, 2, hasEntries ? "B" : "C");
            assertThat(right.get(cid(2))).as("committed, by B's vote if it has the entry").isPresent();
            assertThat(wrong.position()).isEqualTo(frozen);
            assertThat(b.myVote().behind()).isTrue();

            SnapshotRecord snapshot = a.describe(right.checkpoint(data.resolve("checkpoint"), true).position());
            write(cluster, 3, hasEntries ? "B" : "C");
            wrong.stage(data.resolve("checkpoint"));
            assertThat(b.install(snapshot)).as("an ordinary snapshot would lose the old pinset").isFalse();
            assertThat(b.replace(snapshot)).isTrue();
            assertThat(b.lastAppended()).isEqualTo(hasEntries ? a.lastAppended() : snapshot.index());

            b.resume();
            write(cluster, 4, "B");
            assertThat(wrong.count()).isEqualTo(4);
            assertThat(wrong.digest()).isEqualTo(right.digest());
        }
    }

    /** Commits a pin with this follower alone, and tells it so. */
    private static void write(TestCluster cluster, int number, String follower) {
        byte[] command = Command.encode(PinChange.put(pin(number)));
        TestCluster.Node leader = cluster.node("A");
        leader.raft.setAsync(command, 0, command.length, null);
        leader.pumped.pump();
        for (int round = 0; round < 8; round++) {
            cluster.deliver(e -> e.to().equals("A") || e.to().equals(follower) ? e : null);
            leader.tick();
        }
        cluster.loseAll();
    }
}
