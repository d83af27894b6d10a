package io.holdfast.simulation.world;

import io.holdfast.model.Metric;
import io.holdfast.model.PeerId;
import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.spi.monitor.Alert;
import io.holdfast.spi.monitor.Informer;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.monitor.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One peer's view of the members' metrics. Each peer reads its real informers and sends the readings every 15 s; they last 30 s. */
final class SimulatedMonitor implements Monitor {
    private static final long INTERVAL = 15_000;
    private static final long LIFETIME = 30_000;
    private static final long PATIENCE = 3_000;

    private final World world;
    private final EventLoop loop;
    private final Peer self;
    private final long begun;
    private final List<Informer> informers = new ArrayList<>();
    private final Map<PeerId, Report> reports = new TreeMap<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();

    private record Report(long at, Map<String, Metric> metrics) {}

    SimulatedMonitor(World world, Peer self) {
        this.world = world;
        this.loop = world.loop();
        this.self = self;
        this.begun = loop.now();
    }

    void start(List<Informer> sources) {
        informers.addAll(sources);
        self.process().after(PATIENCE, () -> ready.complete(null));
        // a new monitor asks the others for their metrics
        world.running().forEach(other -> other.process().after(1, () -> other.monitor().publish()));
        self.process().after(INTERVAL, this::round);
    }

    private void round() {
        publish();
        self.process().after(INTERVAL, this::round);
    }

    @Override
    public CompletionStage<Void> publish() {
        long at = loop.now();
        List<Reading> readings = new ArrayList<>(List.of(new Reading(PING, "{\"peer_name\":\"" + self + "\"}", 0, false),
                Reading.group("tag:region", world.region(self.id()))));
        return CompletableFuture.allOf(informers.stream()
                .map(informer -> informer.read().thenAccept(readings::addAll).toCompletableFuture()).toArray(CompletableFuture[]::new))
                .handle((read, e) -> {
                    send(at, readings);
                    return null;
                });
    }

    private void send(long at, List<Reading> readings) {
        Map<String, Metric> metrics = new TreeMap<>();
        readings.forEach(r -> metrics.put(r.name(),
                new Metric(r.name(), self.id(), r.value(), Long.MAX_VALUE, true, r.weight(), r.partitionable(), at + 1)));
        Report report = new Report(at, metrics);
        receive(self.id(), report);
        for (Peer other : world.running()) {
            if (self.isOnline() && other.isOnline()) {
                other.process().after(world.network().delay(self.machine(), other.machine()),
                        () -> other.monitor().receive(self.id(), report));
            }
        }
    }

    private void receive(PeerId from, Report report) {
        reports.merge(from, report, (old, arrived) -> arrived.at >= old.at ? arrived : old);
    }

    @Override
    public List<Metric> latest(String name) {
        List<Metric> found = new ArrayList<>();
        for (Report report : reports.values()) {
            Metric metric = report.metrics.get(name);
            if (metric != null && loop.now() - report.at <= LIFETIME) {
                found.add(metric);
            }
        }
        return found;
    }

    @Override
    public List<String> names() {
        return List.of("draining", "freespace", "numpin", PING, "reposize", "tag:region");
    }

    @Override
    public Optional<Duration> silence(PeerId peer) {
        Report report = reports.get(peer);
        long silent = loop.now() - (report == null ? begun : report.at + LIFETIME);
        return report != null && silent <= 0 ? Optional.empty() : Optional.of(Duration.ofMillis(silent));
    }

    @Override
    public List<Alert> alerts() {
        return List.of();
    }

    @Override
    public CompletionStage<Void> ready() {
        return ready;
    }
}
