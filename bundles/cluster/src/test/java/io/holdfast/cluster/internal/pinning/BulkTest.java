package io.holdfast.cluster.internal.pinning;

import static io.holdfast.testkit.state.TestPins.cid;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.internal.placement.EmptiestFirst;
import io.holdfast.cluster.internal.placement.TestAllocations;
import io.holdfast.cluster.internal.placement.Trust;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.placement.Allocator;
import io.holdfast.spi.state.State;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.tracker.MapState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Changes by the thousand. */
class BulkTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final Instant THEN = Instant.parse("2020-01-01T00:00:00Z");
    private static final PeerId OTHER = PeerId.parse("12D3KooWCKq9ZvccjmCqhBbPsrgpAKBHWQpgB61ruM19CyAvH1Cp");
    private static final PeerId STRANGER = PeerId.parse("12D3KooWCd3eX8r5ihRvzK7P1yPq5aakaBJhG5GNj18YTztPhoCa");

    private final MapState state = new MapState();
    private final TestParts parts = new TestParts().with(State.class, state);
    private final Slow consensus = new Slow();
    private Bulk bulk = open(false, Duration.ofSeconds(10));

    /** Takes so many, and applies them when it is told to. */
    private final class Slow implements Consensus {
        private final Deque<Runnable> taken = new ArrayDeque<>();
        private final List<Cid> order = new ArrayList<>();
        private int most = Integer.MAX_VALUE;
        private int largest;
        private boolean ready = true;
        private boolean atOnce = true;
        private ClusterException failure;

        @Override
        public CompletionStage<Void> pin(Pin pin) {
            return take(pin.cid(), () -> state.put(pin));
        }

        @Override
        public CompletionStage<Void> unpin(Cid cid) {
            return take(cid, () -> state.remove(cid));
        }

        private CompletionStage<Void> take(Cid cid, Runnable change) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            synchronized (this) {
                if (taken.size() >= most) {
                    return CompletableFuture.failedFuture(new ClusterException.NotReady("too many", Duration.ofSeconds(1)));
                }
                order.add(cid);
                taken.add(() -> {
                    if (failure != null) {
                        done.completeExceptionally(failure);
                    } else {
                        change.run();
                        done.complete(null);
                    }
                });
                largest = Math.max(largest, taken.size());
            }
            if (atOnce) {
                next();
            }
            return done;
        }

        boolean next() {
            Runnable next;
            synchronized (this) {
                next = taken.poll();
            }
            if (next != null) {
                next.run();
            }
            return next != null;
        }

        synchronized boolean isFull() {
            return taken.size() >= most;
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public List<PeerId> peers() {
            return List.of(TestNode.PEER, OTHER);
        }
    }

    private Bulk open(boolean follower, Duration patience) {
        ClusterConfig config = new ClusterConfig(-1, -1, Duration.ofHours(1), Duration.ofHours(1), follower, Trust.ANY);
        parts.with(Consensus.class, consensus).with(Monitor.class, new FakeMonitor().free(TestNode.PEER, 1))
                .with(Allocator.class, new EmptiestFirst());
        Pinning pinning = new Pinning(TestNode.PEER, parts.part(Consensus.class), parts.part(State.class),
                TestAllocations.of(TestNode.PEER, parts), null, () -> config, Clock.fixed(NOW, ZoneOffset.UTC));
        return new Bulk(pinning, parts.part(Consensus.class), parts.part(State.class), patience);
    }

    @AfterEach
    void stop() {
        bulk.stop();
    }

    private static List<Optional<ClusterException>> get(CompletionStage<List<Optional<ClusterException>>> stage) {
        return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
    }

    private static List<String> texts(List<Optional<ClusterException>> outcomes) {
        return outcomes.stream().map(o -> o.map(Throwable::getMessage).orElse("")).toList();
    }

    private static Pin pin(int i) {
        return Pin.of(cid(i));
    }

    @Test
    void whatALineSaysIsKept() {
        Pin everywhere = pin(1).withTimestamp(THEN).withOptions(PinOptions.DEFAULT.withName("n").withPinUpdate(cid(9)));
        Pin placed = pin(2).withOptions(PinOptions.DEFAULT.withReplication(1, 1)).withAllocations(List.of(OTHER));
        Pin direct = new Pin(cid(3), PinOptions.DEFAULT.withMode(PinMode.DIRECT), PinType.DATA, null, 0, null, THEN);
        Pin meta = new Pin(cid(4), PinOptions.DEFAULT, PinType.META, null, 0, cid(5), THEN);
        assertThat(get(bulk.pin(List.of(everywhere, placed, direct, meta)))).containsOnly(Optional.empty());
        assertThat(state.get(cid(1)).orElseThrow()).satisfies(p -> {
            assertThat(p.timestamp()).isEqualTo(THEN);
            assertThat(p.options().name()).isEqualTo("n");
            assertThat(p.options().pinUpdate()).isEqualTo(cid(9));
            assertThat(p.everywhere()).isTrue();
        });
        assertThat(state.get(cid(2)).orElseThrow().allocations()).containsExactly(OTHER);
        assertThat(state.get(cid(2)).orElseThrow().timestamp()).isEqualTo(NOW);
        assertThat(state.get(cid(3)).orElseThrow().maxDepth()).isZero();
        assertThat(state.get(cid(4)).orElseThrow().type()).isEqualTo(PinType.META);
    }

    @Test
    void whatNoMemberHoldsIsPlacedAnew() {
        Pin elsewhere = pin(1).withOptions(PinOptions.DEFAULT.withReplication(1, 1)).withAllocations(List.of(STRANGER));
        assertThat(get(bulk.pin(List.of(elsewhere)))).containsOnly(Optional.empty());
        assertThat(state.get(cid(1)).orElseThrow().allocations()).containsExactly(TestNode.PEER);
    }

    @Test
    void oneThatIsRefusedDoesNotStopTheOthers() {
        Pin wrong = pin(2).withOptions(PinOptions.DEFAULT.withReplication(3, 2));
        Pin late = pin(3).withOptions(PinOptions.DEFAULT.withExpireAt(THEN));
        Pin bad = new Pin(cid(4), PinOptions.DEFAULT, PinType.BAD, null, -1, null, THEN);
        assertThat(texts(get(bulk.pin(List.of(pin(1), wrong, late, bad, pin(5)))))).containsExactly("",
                "cluster.replication_factor_min is larger than max: found 3 and 2", "pin.ExpireAt set before current time",
                "unrecognized pin type", "");
        assertThat(state.count()).isEqualTo(2);
        assertThat(texts(get(bulk.unpin(List.of(cid(1), cid(7), cid(5)))))).containsExactly("", "pin is not part of the pinset", "");
        assertThat(state.count()).isZero();
    }

    @Test
    void aLaterLineOfTheSameCidIsJudgedByTheEarlierOne() {
        Pin direct = new Pin(cid(1), PinOptions.DEFAULT.withMode(PinMode.DIRECT), PinType.DATA, null, 0, null, THEN);
        assertThat(texts(get(bulk.pin(List.of(pin(1), direct)))).get(1))
                .startsWith("cannot repin a CID which is already pinned in recursive mode");
        assertThat(texts(get(bulk.unpin(List.of(cid(1), cid(1)))))).containsExactly("", "pin is not part of the pinset");
    }

    @Test
    void theOrderIsKeptAndNoMoreThanTheBoundIsWithTheConsensus() throws Exception {
        consensus.atOnce = false;
        List<CompletionStage<List<Optional<ClusterException>>>> batches = new ArrayList<>();
        for (int b = 0; b < 12; b++) {
            batches.add(bulk.pin(IntStream.range(b * 1000, b * 1000 + 1000).mapToObj(BulkTest::pin).toList()));
        }
        while (!batches.stream().allMatch(b -> b.toCompletableFuture().isDone())) {
            if (!consensus.next()) {
                Thread.onSpinWait();
            }
        }
        assertThat(consensus.largest).isLessThanOrEqualTo(Bulk.MOST);
        assertThat(consensus.order).isEqualTo(IntStream.range(0, 12_000).mapToObj(i -> cid(i)).toList());
        assertThat(state.count()).isEqualTo(12_000);
    }

    @Test
    void whatTheConsensusHasNoRoomForWaits() {
        consensus.atOnce = false;
        consensus.most = 10;
        CompletableFuture<List<Optional<ClusterException>>> all = bulk.pin(IntStream.range(0, 500).mapToObj(BulkTest::pin).toList())
                .toCompletableFuture();
        while (!consensus.isFull()) {
            Thread.onSpinWait();
        }
        while (!all.isDone()) {
            if (!consensus.next()) {
                Thread.onSpinWait();
            }
        }
        assertThat(get(all)).containsOnly(Optional.empty());
        assertThat(consensus.largest).isEqualTo(10);
    }

    @Test
    void aConsensusThatStaysFullIsNotWaitedForForEver() {
        bulk.stop();
        bulk = open(false, Duration.ofMillis(100));
        consensus.most = 0;
        assertThat(get(bulk.pin(List.of(pin(1), pin(2))))).hasSize(2)
                .allSatisfy(o -> assertThat(o.orElseThrow()).isInstanceOf(ClusterException.NotReady.class).hasMessage("too many"));
    }

    @Test
    void oneThatIsNotReadyIsNotWaitedFor() {
        consensus.most = 0;
        consensus.ready = false;
        assertThat(texts(get(bulk.pin(List.of(pin(1), pin(2)))))).containsExactly("too many", "too many");
    }

    @Test
    void whatFailsOnTheWayIsToldForEachLine() {
        consensus.failure = new ClusterException.Indeterminate("who knows", null);
        assertThat(texts(get(bulk.pin(List.of(pin(1), pin(2)))))).containsExactly("who knows", "who knows");
        consensus.failure = null;
        parts.with(Consensus.class, null);
        assertThat(texts(get(bulk.pin(List.of(pin(1)))))).containsExactly("nothing serves this part");
        parts.with(Consensus.class, consensus).with(State.class, null);
        assertThat(texts(get(bulk.unpin(List.of(cid(1)))))).containsExactly("nothing serves this part");
        parts.with(State.class, state);
        assertThat(get(bulk.pin(List.of(pin(1))))).containsOnly(Optional.empty());
        assertThat(get(bulk.pin(List.of()))).isEmpty();
    }

    @Test
    void aFollowerChangesNothing() {
        bulk.stop();
        bulk = open(true, Duration.ofSeconds(1));
        assertThat(texts(get(bulk.pin(List.of(pin(1)))))).containsExactly(
                "this peer is configured to be in follower mode. Write operations are disabled");
        assertThat(state.count()).isZero();
    }

    /** The other peers may join later. */
    @Test
    void aPinThatNeedsMorePeersThanThereAreIsKept() {
        Pin two = pin(1).withOptions(PinOptions.DEFAULT.withReplication(2, 3));
        assertThat(bulk.pin(List.of(two)).toCompletableFuture().join()).containsExactly(Optional.empty());
        Pin kept = state.get(cid(1)).orElseThrow();
        assertThat(kept.options().replicationMin()).isEqualTo(2);
        assertThat(kept.allocations()).containsExactly(TestNode.PEER);
    }

    @Test
    void whatIsNotHandedOverWhenItStopsIsNotReady() throws Exception {
        consensus.most = 0;
        CompletionStage<List<Optional<ClusterException>>> first = bulk.pin(List.of(pin(1)));
        bulk.stop();
        assertThat(texts(get(first))).containsExactly("the cluster is being stopped");
        assertThat(texts(get(bulk.pin(List.of(pin(2)))))).containsExactly("the cluster is being stopped");
    }
}
