package io.holdfast.consensus.raft.internal;

import static io.holdfast.testkit.state.TestPins.pin;
import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.State;
import io.holdfast.state.internal.LiveStates;
import io.holdfast.testkit.host.FakeNetwork;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.state.FaultyState;
import io.holdfast.testkit.state.memory.MemoryState;
import io.holdfast.testkit.store.Damage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that stops in order, but not in time: the next start finds a log and a State that belong together. */
@Timeout(300)
class SlowStopTest {
    private static final int PINS = 3;

    @TempDir
    Path data;

    private static RaftConsensus start(Path folder, Parts parts) throws Exception {
        TestNode node = TestNode.in(folder);
        return RaftPeers.start(parts, node, new FakeNetwork().host(node), RaftPeers.settings(List.of()), c -> {});
    }

    private static void write(RaftConsensus by, int number) throws Exception {
        by.pin(pin(number)).toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private static void stop(RaftConsensus consensus) {
        consensus.stop();
        until("raft has ended", consensus::hasEnded);
    }

    /** Raft has ended, and the process is killed before the State has. */
    @ParameterizedTest
    @ValueSource(strings = {"mvstore", "rocksdb"})
    void aStateThatWasNotClosedLosesNothing(String kind) throws Exception {
        Path stopped = Files.createDirectories(data.resolve("stopped"));
        Path left = data.resolve("left");
        try (LiveStates states = new LiveStates(stopped, kind)) {
            RaftConsensus consensus = start(stopped, states.parts());
            RaftPeers.ready(consensus);
            for (int i = 0; i < PINS; i++) {
                write(consensus, i);
            }
            stop(consensus);
            Damage.copy(stopped, left);
        }
        try (LiveStates states = new LiveStates(left, kind)) {
            RaftConsensus consensus = start(left, states.parts());
            RaftPeers.ready(consensus);
            assertThat(states.state().get(State::count)).isEqualTo(PINS);
            assertThat(left.resolve("raft.old.0")).as("a log that was put aside").doesNotExist();
            stop(consensus);
        }
    }

    /** Its last change is still being applied when the next raft is to begin in the same folder. */
    @Test
    @Tag("slow")
    void theNextOneWaitsForTheEndOfTheLast() throws Exception {
        FaultyState state = new FaultyState(new MemoryState());
        TestParts parts = new TestParts().with(State.class, state);
        RaftConsensus slow = start(data, parts);
        RaftPeers.ready(slow);
        write(slow, 1);
        CountDownLatch applying = state.hold();
        slow.pin(pin(2));
        applying.await();
        slow.stop();
        AtomicBoolean hadEnded = new AtomicBoolean();
        FutureTask<RaftConsensus> starting = new FutureTask<>(() -> {
            RaftConsensus next = start(data, parts);
            hadEnded.set(slow.hasEnded());
            return next;
        });
        Thread thread = new Thread(starting);
        thread.start();
        until("it waits, or has begun", () -> starting.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
        state.letGo();
        RaftConsensus next = starting.get(60, TimeUnit.SECONDS);
        assertThat(hadEnded).as("whether the last one had ended").isTrue();
        RaftPeers.ready(next);
        write(next, 3);
        stop(next);
        RaftConsensus last = start(data, parts);
        RaftPeers.ready(last);
        assertThat(state.count()).isEqualTo(PINS);
        assertThat(data.resolve("raft.old.0")).as("a log that was put aside").doesNotExist();
        stop(last);
    }
}
