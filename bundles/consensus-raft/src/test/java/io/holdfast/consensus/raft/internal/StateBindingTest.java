package io.holdfast.consensus.raft.internal;

import static io.holdfast.testkit.state.TestPins.cid;
import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.consensus.PinsetComparison;
import io.holdfast.spi.state.State;
import io.holdfast.testkit.host.FakeNetwork;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.state.memory.MemoryState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateBindingTest {
    @TempDir
    Path data;

    /** Passes for one with a folder. */
    private static State stored(long position) {
        State state = new MemoryState() {
            @Override
            public String kind() {
                return "files/1";
            }
        };
        state.apply(List.of(), position, true);
        return state;
    }

    @Test
    void refusesOnlyAnotherStoredPinsetForTheSameLog() throws IOException {
        StateBinding binding = new StateBinding(data, 1);
        State own = stored(5);
        State foreign = stored(5);
        binding.check(foreign);
        binding.bind(own);
        binding.check(own);
        binding.check(stored(0));
        new StateBinding(data, 2).check(foreign);
        assertThatThrownBy(() -> binding.check(foreign)).hasMessageContainingAll(own.history(), foreign.history());

        binding.bind(new MemoryState());
        binding.check(foreign);
    }

    @Test
    void aLonePeerWithAnotherStateTakesNoPartAndChangesNothing() throws Exception {
        TestNode node = TestNode.in(data);
        State own = stored(0);
        RaftConsensus first = start(node, own);
        RaftPeers.ready(first);
        stop(first);

        State foreign = stored(7);
        RaftConsensus refusing = start(node, foreign);
        assertThat(refusing.pinsetComparison().orElseThrow().result()).isEqualTo(PinsetComparison.Result.DIFFERS);
        assertThat(refusing.reasonToKeep(cid(1)).orElseThrow()).contains("does not belong to this peer's raft log");
        assertThat(LiveMember.failure(refusing.unpin(cid(1)))).isInstanceOf(ClusterException.NotReady.class);
        stop(refusing);
        assertThat(foreign.position()).isEqualTo(7);

        RaftConsensus again = start(node, own);
        RaftPeers.ready(again);
        assertThat(again.reasonToKeep(cid(1))).isEmpty();
        stop(again);
    }

    private static RaftConsensus start(TestNode node, State state) throws Exception {
        return RaftPeers.start(new TestParts().with(State.class, state), node, new FakeNetwork().host(node), RaftPeers.settings(List.of()),
                changes -> {});
    }

    private static void stop(RaftConsensus raft) {
        raft.stop();
        until("raft has ended", raft::hasEnded);
    }
}
