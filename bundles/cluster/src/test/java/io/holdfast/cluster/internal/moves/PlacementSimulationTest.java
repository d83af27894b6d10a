package io.holdfast.cluster.internal.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.allocator.balanced.internal.BalancedAllocator;
import io.holdfast.allocator.spread.internal.SpreadAllocator;
import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.HolderProbe.Presence;
import io.holdfast.cluster.internal.placement.Members;
import io.holdfast.cluster.internal.placement.TestAllocations;
import io.holdfast.cluster.internal.placement.Trust;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.placement.Allocator;
import io.holdfast.spi.placement.Balance;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.AllocatorContract;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.state.TestPins;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fifty peers hold pins of factor 3; five more join, five are drained, three die. {@code -Dholdfast.placement.pins=1000000} for a pinset
 * as operators have it, which takes 4 GB.
 */
class PlacementSimulationTest {
    private static final int PINS = Integer.getInteger("holdfast.placement.pins", 5_000);
    private static final long SIZE = 1 << 20;
    private static final long CAPACITY = 2L * PINS * 3 / 50 * SIZE;
    private static final ThreadMXBean CPU = ManagementFactory.getThreadMXBean();
    private static final int NEWS = 10_000;
    private static final MoveConfig CONFIG = new MoveConfig(Duration.ofMinutes(10), true, 10_000, Trust.ANY, PinOptions.DEFAULT);

    private final List<PeerId> members = new ArrayList<>(peers(0, 50));
    private final Map<PeerId, Long> load = new HashMap<>();
    private final FakeMonitor monitor = new FakeMonitor();
    private final State state = new IndexedState();
    private final TestParts parts = new TestParts();
    private long moves;

    private static List<PeerId> peers(int from, int to) {
        return IntStream.range(from, to).mapToObj(AllocatorContract::peer).toList();
    }

    private final class Leader implements Consensus {
        @Override
        public CompletionStage<Void> pin(Pin pin) {
            state.get(pin.cid()).ifPresent(before -> before.allocations().forEach(p -> load.merge(p, -1L, Long::sum)));
            pin.allocations().forEach(p -> load.merge(p, 1L, Long::sum));
            state.apply(List.of(PinChange.put(pin)), state.position() + 1, false);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<Void> unpin(Cid cid) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Void> reallocate(Reallocation change) {
            moves += change.marks().isEmpty() ? 0 : 1;
            return state.get(change.cid()).flatMap(change::of).map(this::pin).orElse(CompletableFuture.completedFuture(null));
        }

        @Override
        public List<PeerId> peers() {
            return List.copyOf(members);
        }

        @Override
        public boolean isReady() {
            return true;
        }
    }

    /** Each says how full it is. */
    private void news() {
        for (PeerId peer : members) {
            long pins = load(peer);
            monitor.free(peer, CAPACITY - pins * SIZE).says(peer, "reposize", Long.toString(pins * SIZE), -pins * SIZE, false)
                    .says(peer, "numpin", Long.toString(pins), -pins, false);
        }
    }

    private double spread(List<PeerId> of) {
        return (double) of.stream().mapToLong(this::load).max().orElseThrow() / of.stream().mapToLong(this::load).min().orElseThrow();
    }

    private long load(PeerId peer) {
        return load.getOrDefault(peer, 0L);
    }

    /** @return the moves that it took */
    private long until(BooleanSupplier step) {
        long before = moves;
        for (int idle = 0; idle < 3;) {
            news();
            idle = step.getAsBoolean() ? 0 : idle + 1;
        }
        return moves - before;
    }

    private static void report(String what, Object... values) {
        System.out.println(String.format(Locale.ROOT, what, values));
    }

    @ParameterizedTest
    @ValueSource(strings = {"balanced", "spread"})
    @Tag("slow")
    void theLoadStaysEvenWithFewMoves(String variant) {
        Allocator allocator = variant.equals("balanced") ? new BalancedAllocator(List.of("tag:group", "freespace")) : new SpreadAllocator();
        Leader leader = new Leader();
        parts.with(Consensus.class, leader).with(Monitor.class, monitor).with(State.class, state).with(Allocator.class, allocator);
        Allocations allocations = TestAllocations.of(members.get(0), parts);
        PinPages pages = new PinPages(parts.part(State.class));
        long nanos = 0;
        for (int i = 0; i < PINS; i++) {
            if (i % NEWS == 0) {
                news();
            }
            Pin pin = Pin.of(TestPins.cid(i), PinOptions.DEFAULT.withReplication(3, 3));
            long begin = CPU.getCurrentThreadCpuTime();
            Pin placed = allocations.allocate(pin, null);
            nanos += CPU.getCurrentThreadCpuTime() - begin;
            leader.pin(placed);
        }
        report("%s: %d pins, %.1f us of the processor for each, spread %.3f", variant, PINS, nanos / 1e3 / PINS, spread(members));
        double even = spread(members);

        members.addAll(peers(50, 55));
        news();
        Mover mover = new Mover(pages, allocations,
                (peer, cid) -> CompletableFuture.completedFuture(Presence.PRESENT), new Failures(), parts.part(Consensus.class),
                () -> CONFIG);
        Rebalancing rebalancing = new Rebalancing(pages, allocations, mover::change);
        Balance balance = Levels.of(fresh());
        rebalancing.begin(balance);
        long joined = until(() -> rebalancing.step(fresh(), 10_000) | step(mover, pages));
        report("%s: 5 joined: %d moves, %d needed, spread %.3f", variant, joined, balance.pins(), spread(members));
        assertThat(joined).isLessThanOrEqualTo(balance.pins());
        double afterJoin = spread(members);

        List<PeerId> drained = peers(10, 15);
        long held = drained.stream().mapToLong(this::load).sum();
        drained.forEach(p -> monitor.says(p, "draining", "staying", 0, false));
        long emptied = until(() -> step(mover, pages));
        List<PeerId> rest = members.stream().filter(p -> !drained.contains(p)).toList();
        report("%s: 5 drained: %d moves, %d needed, spread %.3f", variant, emptied, held, spread(rest));
        assertThat(drained).allSatisfy(p -> assertThat(load(p)).isZero());
        assertThat(emptied).isEqualTo(held);

        List<PeerId> dead = peers(20, 23);
        long lost = dead.stream().mapToLong(this::load).sum();
        dead.forEach(p -> monitor.silent(p, Duration.ofHours(1)));
        long replaced = until(() -> step(mover, pages));
        List<PeerId> living = rest.stream().filter(p -> !dead.contains(p)).toList();
        report("%s: 3 died: %d moves, %d needed, spread %.3f", variant, replaced, lost, spread(living));
        assertThat(replaced).isEqualTo(lost);
        assertThat(living.stream().mapToLong(this::load).sum()).isEqualTo(3L * PINS);
        if (PINS >= 1_000_000) {
            assertThat(List.of(even, afterJoin, spread(rest), spread(living))).allMatch(s -> s <= 1.1);
            assertThat(nanos / PINS).isLessThan(50_000);
        }
    }

    /** As they are now, whatever was seen lately. */
    private Members fresh() {
        return TestAllocations.of(members.get(0), parts).members();
    }

    private boolean step(Mover mover, PinPages pages) {
        Members now = fresh();
        return mover.step(now, Departures.conditions(pages.holders(), now, CONFIG));
    }
}
