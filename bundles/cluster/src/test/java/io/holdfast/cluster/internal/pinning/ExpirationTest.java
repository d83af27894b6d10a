package io.holdfast.cluster.internal.pinning;

import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.internal.placement.Trust;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestPart;
import io.holdfast.testkit.state.memory.MemoryState;
import io.holdfast.testkit.tracker.TestTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pins that expire, on a time that stands still until it is moved. */
class ExpirationTest {
    private static final PeerId SELF = TestNode.PEER;
    private static final PeerId OTHER = PeerId.parse("12D3KooWM6CgA9iBFZmcYAHA6A2qvbAxqfkmrYiRQuz3XEsk4Ksv");

    private final TestTime time = new TestTime();
    private final ScheduledExecutorService timer = time.timer();
    private final LookedAtState state = new LookedAtState();
    private final TestPart<State> states = new TestPart<>();
    private final TestPart<Consensus> consensuses = new TestPart<>();
    private final FakeCluster cluster = new FakeCluster();
    private final Expiration expiration = new Expiration(SELF, (cid, now) -> cluster.unpin(cid), states, consensuses, time);
    private final Deciding consensus = new Deciding();

    @BeforeEach
    void start() {
        states.set(state);
        consensuses.set(consensus);
        expiration.schedule(timer, config(false));
    }

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    private static ClusterConfig config(boolean follower) {
        return new ClusterConfig(-1, -1, Duration.ofHours(1), Duration.ofMinutes(5), follower, Trust.ANY);
    }

    private Cid add(int n, Duration left) {
        Cid cid = Cid.ofRaw(("expiring " + n).getBytes(StandardCharsets.US_ASCII));
        Pin pin = Pin.of(cid, PinOptions.DEFAULT.withExpireAt(time.instant().plus(left)));
        List<PinChange> changes = List.of(PinChange.put(pin));
        state.apply(changes, state.position() + 1, true);
        cluster.pins.put(cid, state.get(cid).orElseThrow());
        expiration.applied(changes);
        return cid;
    }

    /** As the consensus applies an unpinning. */
    private void follow() {
        List<PinChange> gone = new ArrayList<>();
        try (State.Pins pins = state.list(null)) {
            while (pins.next()) {
                if (!cluster.pins.containsKey(pins.cid())) {
                    gone.add(PinChange.remove(pins.cid()));
                }
            }
        }
        state.apply(gone, state.position(), true);
    }

    @Test
    void eachIsUnpinnedWithinTheSecondInWhichItExpires() {
        Cid late = add(1, Duration.ofSeconds(100));
        Cid soon = add(2, Duration.ofSeconds(10));
        time.advance(Duration.ofSeconds(10));
        assertThat(cluster.pins).containsKeys(late, soon);
        time.advance(Duration.ofMillis(1));
        assertThat(cluster.pins).containsOnlyKeys(late);
        follow();
        Cid between = add(3, Duration.ofMillis(30_400));
        time.advance(Duration.ofSeconds(31));
        assertThat(cluster.pins).containsOnlyKeys(late).doesNotContainKey(between);
        follow();
        time.advance(Duration.ofSeconds(60));
        assertThat(cluster.pins).isEmpty();
    }

    @Test
    void nothingIsLookedAtWhileNothingIsDue() {
        add(1, Duration.ofSeconds(200));
        time.advance(Duration.ofSeconds(2));
        int looks = state.looks;
        time.advance(Duration.ofSeconds(190));
        assertThat(state.looks).isEqualTo(looks);
        time.advance(Duration.ofSeconds(10));
        assertThat(cluster.pins).isEmpty();
    }

    @Test
    void whatExpiredBeforeTheStartIsUnpinnedSoonHoweverMuchItIs() {
        for (int i = 0; i < 2500; i++) {
            add(i, Duration.ofSeconds(-1));
        }
        time.advance(Duration.ofSeconds(5));
        until("all are unpinned", cluster.pins::isEmpty);
    }

    @Test
    void onlyWhoDecidesUnpinsAndAnotherTakesOver() {
        consensus.leader = Optional.of(OTHER);
        Cid cid = add(1, Duration.ofSeconds(10));
        time.advance(Duration.ofSeconds(30));
        assertThat(cluster.pins).containsKey(cid);
        consensus.leader = Optional.empty();
        time.advance(Duration.ofSeconds(30));
        assertThat(cluster.pins).containsKey(cid);
        consensus.leader = Optional.of(SELF);
        time.advance(Duration.ofSeconds(2));
        assertThat(cluster.pins).isEmpty();
    }

    @Test
    void whoeverIsAloneUnpins() {
        consensus.leader = Optional.empty();
        consensus.peers = List.of(SELF);
        add(1, Duration.ofSeconds(10));
        time.advance(Duration.ofSeconds(11));
        assertThat(cluster.pins).isEmpty();
    }

    @Test
    void aFollowerUnpinsNothing() {
        expiration.schedule(timer, config(true));
        Cid cid = add(1, Duration.ofSeconds(10));
        time.advance(Duration.ofHours(1));
        assertThat(cluster.pins).containsKey(cid);
        expiration.schedule(timer, config(false));
        time.advance(Duration.ofSeconds(2));
        assertThat(cluster.pins).isEmpty();
    }

    @Test
    void whatCannotBeUnpinnedNowIsTriedAgainSoon() {
        Cid cid = add(1, Duration.ofSeconds(10));
        cluster.failure = new ClusterException.NotReady("there is no leader", Duration.ofSeconds(1));
        time.advance(Duration.ofSeconds(12));
        cluster.failure = null;
        assertThat(cluster.pins).containsKey(cid);
        time.advance(Duration.ofSeconds(2));
        assertThat(cluster.pins).isEmpty();
    }

    @Test
    void anotherPinsetIsLookedThrough() {
        add(1, Duration.ofMinutes(4));
        time.advance(Duration.ofSeconds(3));
        Cid cid = Cid.ofRaw(new byte[] {7});
        Pin pin = Pin.of(cid, PinOptions.DEFAULT.withExpireAt(time.instant().minusSeconds(5)));
        cluster.pins.put(cid, pin);
        state.apply(List.of(PinChange.put(pin)), state.position(), true);
        expiration.replaced();
        until("it is unpinned", () -> !cluster.pins.containsKey(cid));
        assertThat(cluster.pins).hasSize(1);
    }

    private static final class LookedAtState extends MemoryState {
        private int looks;

        @Override
        public List<Expiry> expiring(Expiry after, int max) {
            looks++;
            return super.expiring(after, max);
        }
    }

    /** Only says who decides. */
    private static final class Deciding implements Consensus {
        private Optional<PeerId> leader = Optional.of(SELF);
        private List<PeerId> peers = List.of(SELF, OTHER);

        @Override
        public Optional<PeerId> leader() {
            return leader;
        }

        @Override
        public List<PeerId> peers() {
            return peers;
        }

        @Override
        public CompletionStage<Void> pin(Pin pin) {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<Void> unpin(Cid cid) {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public boolean isReady() {
            return true;
        }
    }
}
