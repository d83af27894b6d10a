package io.holdfast.consensus.raft.internal.compare;

import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.consensus.raft.internal.former.FormerPinsets;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.PinsetComparison;
import io.holdfast.spi.consensus.PinsetComparison.Result;
import io.holdfast.spi.host.PeerStore;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.testkit.host.FakeHost;
import io.holdfast.testkit.host.FakeNetwork;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.state.memory.MemoryState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The timing of comparisons, with a clock that the test moves. The other member is of an older version: it knows no such protocol. */
class PinsetComparerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    @TempDir
    Path data;
    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger steps = new AtomicInteger();
    private final ComparisonStatus status = new ComparisonStatus(event -> {}, Clock.systemUTC());
    private volatile boolean isMember = true;
    private volatile boolean isCaughtUp;
    private PinsetComparer comparer;
    private PeerId otherId;

    private final class Member implements ComparedMember {
        private final PeerId other;
        private final DigestSamples samples;

        Member(PeerId other, DigestSamples samples) {
            this.other = other;
            this.samples = samples;
        }

        @Override
        public List<PeerId> others() {
            return List.of(other);
        }

        @Override
        public Set<PeerId> connected() {
            return Set.of(other);
        }

        @Override
        public boolean isMember() {
            return isMember;
        }

        @Override
        public boolean leads() {
            return false;
        }

        @Override
        public boolean isCaughtUp() {
            steps.incrementAndGet();
            return isCaughtUp;
        }

        @Override
        public void sample(boolean alone) {
            samples.add(PinsetDigest.EMPTY);
        }

        @Override
        public void suspend(String why) {}

        @Override
        public void replaceState(PeerId source) throws IOException {
            throw new IOException("it has none to give");
        }

        @Override
        public void resume() {}
    }

    @BeforeEach
    void start() {
        FakeNetwork network = new FakeNetwork();
        FakeHost self = network.host(TestNode.generate(data, new byte[32]));
        FakeHost other = network.host(TestNode.generate(data, new byte[32]));
        self.peerStore().add(other.id(), other.addresses(), PeerStore.PERMANENT);
        otherId = other.id();
        DigestSamples samples = new DigestSamples();
        comparer = new PinsetComparer(new Member(other.id(), samples), new MemoryState(), samples, new FormerPinsets(data, self.id(), 1),
                status, self, PATIENCE, now::get);
        comparer.start();
        pass(Duration.ZERO);
    }

    @AfterEach
    void stop() {
        comparer.stop();
    }

    /** Returns when a whole step has seen the new time. A step asks three times at most. */
    private void pass(Duration time) {
        now.addAndGet(time.toNanos());
        int before = steps.get();
        until("the comparer has looked", () -> steps.get() > before + 6);
    }

    @Test
    void unpinsWaitForALeaderOnlyForALimitedTime() {
        pass(PATIENCE.minusSeconds(1));
        assertThat(comparer.reasonToKeep()).isPresent();
        pass(Duration.ofSeconds(1));
        assertThat(comparer.reasonToKeep()).isEmpty();
        assertThat(status.last().orElseThrow().result()).isEqualTo(Result.COULD_NOT_COMPARE);
    }

    @Test
    void aJoiningPeerUnpinsNothingHoweverLongItTakes() {
        isMember = false;
        pass(Duration.ofHours(1));
        assertThat(comparer.reasonToKeep()).isPresent();
    }

    @Test
    void comparesEachMinute() {
        isCaughtUp = true;
        until("it has compared", () -> comparer.reasonToKeep().isEmpty());
        pass(Duration.ZERO);
        PinsetComparison first = status.last().orElseThrow();
        assertThat(first.detail()).contains("runs an older version");
        pass(Duration.ofSeconds(59));
        assertThat(status.last()).containsSame(first);
        now.addAndGet(Duration.ofSeconds(1).toNanos());
        until("it has compared again", () -> status.last().orElseThrow() != first);
    }

    @Test
    void aRefetchOnDemandGivesUp() {
        isCaughtUp = true;
        CompletableFuture<Void> refetch = comparer.refetch(otherId).toCompletableFuture();
        until("it has given up", () -> now.addAndGet(Duration.ofSeconds(1).toNanos()) > 0 && refetch.isDone());
        assertThatThrownBy(refetch::join).hasMessageContaining("it has none to give");
        until("it goes on as before", () -> comparer.reasonToKeep().isEmpty());
    }
}
