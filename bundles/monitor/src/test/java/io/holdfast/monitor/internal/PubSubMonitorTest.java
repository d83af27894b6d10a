package io.holdfast.monitor.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Metric;
import io.holdfast.model.PeerId;
import io.holdfast.model.msgpack.Msgpack;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.host.PubSub;
import io.holdfast.spi.monitor.Informer;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.monitor.Reading;
import io.holdfast.testkit.consensus.FakeConsensus;
import io.holdfast.testkit.parts.TestParts;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two monitors on one network, whose clocks differ by an hour. */
class PubSubMonitorTest {
    private static final PeerId A = PeerId.parse("12D3KooWA4Xop1JaT3MHxwYMkCepYsv4iPVopMXwCz5iHYdBfeSB");
    private static final PeerId B = PeerId.parse("12D3KooWCd3eX8r5ihRvzK7P1yPq5aakaBJhG5GNj18YTztPhoCa");
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    /** By the time since the machine's start, as Java has it on Linux. */
    private final AtomicLong nanos = new AtomicLong(Duration.ofDays(1).toNanos());
    private final List<Consumer<PubSub.Message>> subscribers = new CopyOnWriteArrayList<>();
    private final FakeConsensus consensus = new FakeConsensus(A, B);
    private final List<PubSubMonitor> open = new ArrayList<>();

    private final class Network implements PubSub {
        private final PeerId self;

        Network(PeerId self) {
            this.self = self;
        }

        @Override
        public AutoCloseable subscribe(String topic, Predicate<Message> validator, Consumer<Message> receiver) {
            assertThat(topic).isEqualTo("monitor.metrics");
            subscribers.add(receiver);
            return () -> subscribers.remove(receiver);
        }

        @Override
        public CompletionStage<Void> publish(String topic, byte[] data) {
            subscribers.forEach(s -> s.accept(new Message(self, data, 1, topic, self)));
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public List<String> topics() {
            return List.of();
        }

        @Override
        public List<PeerId> peers(String topic) {
            return List.of();
        }
    }

    private record Says(Reading reading) implements Informer {
        @Override
        public CompletionStage<List<Reading>> read() {
            return CompletableFuture.completedFuture(List.of(reading));
        }

        @Override
        public Duration lifetime() {
            return Duration.ofSeconds(30);
        }
    }

    private PubSubMonitor monitor(PeerId self, Instant clock) {
        TestParts parts = new TestParts().with(Consensus.class, consensus);
        PubSubMonitor monitor = new PubSubMonitor(self, parts, Duration.ofSeconds(1), Clock.fixed(clock, ZoneOffset.UTC), nanos::get);
        monitor.addPubSub(new Network(self));
        open.add(monitor);
        return monitor;
    }

    @AfterEach
    void stop() {
        open.forEach(PubSubMonitor::stop);
    }

    private static void publish(PubSubMonitor monitor) {
        monitor.publish().toCompletableFuture().join();
    }

    private static void until(Runnable assertion) {
        for (long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();; Thread.onSpinWait()) {
            try {
                assertion.run();
                return;
            } catch (AssertionError e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
            }
        }
    }

    @Test
    void eachKnowsWhatTheOtherSaysForAsLongAsThatCounts() {
        PubSubMonitor a = monitor(A, NOW);
        PubSubMonitor b = monitor(B, NOW.plus(Duration.ofHours(1)));
        a.addInformer(new Says(Reading.amount("freespace", 5)));
        a.addInformer(new Says(new Reading(Monitor.PING, "{}", 0, false)));
        a.start();
        b.start();
        until(() -> assertThat(b.latest("freespace")).extracting(Metric::value).containsExactly("5"));
        until(() -> assertThat(b.silence(A)).isEmpty());
        assertThat(a.latest("freespace")).extracting(Metric::peer).containsExactly(A);
        until(() -> assertThat(b.names()).containsExactly("freespace", "ping"));
        open.remove(a);
        a.stop();
        nanos.addAndGet(Duration.ofSeconds(31).toNanos());
        assertThat(b.latest("freespace")).isEmpty();
        assertThat(b.silence(A)).hasValueSatisfying(d -> assertThat(d).isLessThan(Duration.ofSeconds(2)));
        until(() -> assertThat(b.alerts()).extracting(alert -> alert.metric().name()).containsExactlyInAnyOrder("freespace", "ping"));
    }

    @Test
    void whatAPeerSaysNoMoreIsForgottenAtOnce() {
        PubSubMonitor a = monitor(A, NOW);
        PubSubMonitor b = monitor(B, NOW);
        b.start();
        List<Reading> readings = new ArrayList<>(List.of(Reading.amount("freespace", 5), Reading.amount("reposize", 1)));
        a.addInformer(new Informer() {
            @Override
            public CompletionStage<List<Reading>> read() {
                return CompletableFuture.completedFuture(List.copyOf(readings));
            }

            @Override
            public Duration lifetime() {
                return Duration.ofSeconds(30);
            }
        });
        until(() -> {
            publish(a);
            assertThat(b.latest("freespace")).hasSize(1);
        });
        readings.remove(0);
        publish(a);
        assertThat(b.latest("freespace")).isEmpty();
        assertThat(b.latest("reposize")).hasSize(1);
    }

    @Test
    void aMetricOfAGoPeerCountsUntilItsTime() {
        PubSubMonitor a = monitor(A, NOW);
        String sent = "86a16ea9667265657370616365a170da002600240801122003a107bff3ce10be1d70dd18e74bc09967e4d6309ba50d5f1ddc8664125531b8"
                + "a176a431303030a165d338eecfcf56a60000a164c3a177d103e8";
        a.start();
        new Network(B).publish("monitor.metrics", HexFormat.of().parseHex(sent));
        assertThat(a.latest("freespace")).as("said by another peer than the one it is of").isEmpty();
        PubSubMonitor b = monitor(B, NOW);
        b.start();
        new Network(A).publish("monitor.metrics", HexFormat.of().parseHex(sent));
        until(() -> assertThat(b.latest("freespace")).singleElement().satisfies(m -> {
            assertThat(m.value()).isEqualTo("1000");
            assertThat(m.weight()).isEqualTo(1000);
        }));
    }

    @Test
    void whatCannotBeReadOrDoesNotCountIsLeftOut() {
        PubSubMonitor b = monitor(B, NOW);
        b.start();
        say(A, "sound");
        until(() -> assertThat(b.names()).containsExactly("sound"));
        new Network(A).publish("monitor.metrics", new byte[] {1, 2, 3});
        long now = NOW.toEpochMilli() * 1_000_000;
        for (Metric bad : List.of(new Metric("x", A, "", now - 1, true, 0, false, 0),
                new Metric("x", A, "", now + 1_000_000_000, false, 0, false, 0))) {
            new Network(A).publish("monitor.metrics", Msgpack.METRIC.encode(bad));
        }
        assertThat(b.names()).containsExactly("sound");
    }

    @Test
    void itIsReadyWhenAllMembersHaveBeenHeardOrHadTimeToBe() {
        PubSubMonitor a = monitor(A, NOW);
        a.addInformer(new Says(new Reading(Monitor.PING, "{}", 0, false)));
        publish(a);
        CompletableFuture<Void> ready = a.ready().toCompletableFuture();
        assertThat(ready).isNotDone();
        a.start();
        PubSubMonitor b = monitor(B, NOW);
        b.addInformer(new Says(new Reading(Monitor.PING, "{}", 0, false)));
        publish(b);
        until(() -> assertThat(ready).isDone());
        assertThat(a.ready().toCompletableFuture()).isDone();
        PubSubMonitor alone = monitor(A, NOW);
        alone.start();
        CompletableFuture<Void> later = alone.ready().toCompletableFuture();
        until(() -> {
            nanos.addAndGet(Duration.ofSeconds(11).toNanos());
            assertThat(later).isDone();
        });
    }

    @Test
    void whoHasNeverBeenHeardIsSilentSinceTheStart() {
        PubSubMonitor a = monitor(A, NOW);
        nanos.addAndGet(Duration.ofMinutes(3).toNanos());
        assertThat(a.silence(B)).contains(Duration.ofMinutes(3));
        assertThat(a.silence(A)).isEmpty();
        publish(a);
    }

    private void say(PeerId peer, String name) {
        Metric metric = new Metric(name, peer, "1", Duration.ofMinutes(1).toNanos(), true, 0, false, 1);
        new Network(peer).publish("monitor.metrics", Msgpack.METRIC.encode(metric));
    }

    @Test
    void aLonePeerKeepsItsMetricsToItselfUntilAnotherJoins() {
        List<PubSub.Message> sent = new CopyOnWriteArrayList<>();
        subscribers.add(sent::add);
        consensus.rmPeer(B);
        PubSubMonitor a = monitor(A, NOW);
        a.addInformer(new Says(Reading.amount("freespace", 5)));
        publish(a);
        assertThat(a.latest("freespace")).hasSize(1);
        assertThat(sent).isEmpty();

        consensus.addPeer(B);
        a.start();
        until(() -> assertThat(sent).extracting(m -> Msgpack.METRIC.decode(m.data()).name()).contains("freespace"));
    }

    @Test
    void metricsOfANonMemberShowOnlyAfterItJoins() {
        consensus.rmPeer(B);
        PubSubMonitor a = monitor(A, NOW);
        say(B, "freespace");
        publish(a);
        assertThat(a.names()).isEmpty();
        assertThat(a.latest("freespace")).isEmpty();

        consensus.addPeer(B);
        publish(a);
        assertThat(a.names()).containsExactly("freespace");
        assertThat(a.latest("freespace")).hasSize(1);
    }

    @Test
    void aJoiningPeerKeepsItsOwnMetrics() {
        PubSubMonitor a = monitor(A, NOW);
        Informer once = new Says(Reading.amount("freespace", 5));
        a.addInformer(once);
        publish(a);
        a.removeInformer(once);
        consensus.rmPeer(A);
        publish(a);
        consensus.addPeer(A);
        publish(a);
        assertThat(a.latest("freespace")).extracting(Metric::peer).containsExactly(A);
    }
}
