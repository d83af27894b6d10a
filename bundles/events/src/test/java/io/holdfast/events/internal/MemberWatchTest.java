package io.holdfast.events.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.state.State;
import io.holdfast.testkit.consensus.FakeConsensus;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.placement.FakePlacement;
import io.holdfast.testkit.state.TestPins;
import io.holdfast.testkit.tracker.MapState;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemberWatchTest {
    private static final PeerId A = FakePlacement.FIRST;
    private static final PeerId B = FakePlacement.SECOND;
    private static final Pin PIN = Pin.of(TestPins.cid(1), PinOptions.DEFAULT.withReplication(1, 1));

    private final MapState state = new MapState();
    private final FakeMonitor monitor = new FakeMonitor();
    private final List<CopyRecord> kept = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final TestParts parts = new TestParts();
    private final Ticks clock = new Ticks();
    private final MemberWatch watch = new MemberWatch(parts, clock);

    private static final class Ticks extends Clock {
        Instant now = Instant.EPOCH;

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }

    @BeforeEach
    void start() {
        CopyKeeper keeper = (CopyKeeper) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {CopyKeeper.class},
                (self, method, args) -> CompletableFuture.completedFuture(args[1] == null ? kept : List.of()));
        parts.with(State.class, state).with(Monitor.class, monitor).with(Consensus.class, new FakeConsensus(A, B)).with(CopyKeeper.class,
                keeper);
        watch.addListener(event -> events.add(event.about().getOrDefault("phase", event.kind().text()) + " " + event.about().get("peer")));
        state.put(PIN.withAllocations(List.of(B)));
        monitor.says(B, "draining", "staying", 0, false);
        assertThat(look()).containsExactly("begun " + B);
    }

    private List<String> look() {
        events.clear();
        clock.now = clock.now.plusSeconds(1);
        watch.look();
        return events;
    }

    @Test
    void aDrainIsDoneWhenNoAllocationAndNoKeptCopyIsLeft() {
        assertThat(look()).isEmpty();
        state.put(PIN.withAllocations(List.of(A)));
        kept.add(new CopyRecord(PIN.cid(), -1, null, "", "waits for proof", Instant.EPOCH));
        assertThat(look()).isEmpty();
        kept.clear();
        assertThat(look()).containsExactly("done " + B);
        assertThat(look()).isEmpty();
        monitor.saysNo(B, "draining");
        assertThat(look()).containsExactly("stopped " + B);
    }

    @Test
    void aMetricThatExpiresStopsNoDrain() {
        clock.now = Instant.EPOCH.plusNanos(Long.MAX_VALUE);
        monitor.saysNo(B, "draining");
        assertThat(look()).isEmpty();
    }

    @Test
    void aPeerThatHasHandedItsPinsOverIsDoneAndThenRemoved() {
        state.put(PIN.withAllocations(List.of(A)));
        parts.with(Consensus.class, new FakeConsensus(A));
        assertThat(look()).containsExactly("done " + B, "peer_removed " + B);
        assertThat(look()).isEmpty();
    }

    @Test
    void aPeerThatIsRemovedWithItsPinsIsNotDone() {
        parts.with(Consensus.class, new FakeConsensus(A));
        assertThat(look()).containsExactly("peer_removed " + B);
    }
}
