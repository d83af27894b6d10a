package io.holdfast.monitor.internal;

import io.holdfast.model.GoDuration;
import io.holdfast.model.Metric;
import io.holdfast.model.PeerId;
import io.holdfast.model.msgpack.Msgpack;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.host.Connection;
import io.holdfast.spi.host.ConnectionListener;
import io.holdfast.spi.host.PubSub;
import io.holdfast.spi.host.PubSub.Message;
import io.holdfast.spi.monitor.Alert;
import io.holdfast.spi.monitor.Informer;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.monitor.Reading;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.rpc.Rpc;
import io.holdfast.spi.rpc.RpcEndpoint;
import io.holdfast.spi.rpc.RpcMethods;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.component.propertytypes.ServiceRanking;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the members by messages to all, as IPFS Cluster's peers do, and understands theirs. Whom it has not heard it asks. Source: IPFS
 * Cluster 1.1.6, monitor/pubsubmon.
 */
@Component(service = {Monitor.class, RpcEndpoint.class, ConnectionListener.class}, configurationPid = "io.holdfast.monitor.pubsubmon",
        property = Parts.VARIANT + "=pubsub")
@ServiceRanking(100)
public final class PubSubMonitor implements Monitor, RpcEndpoint, ConnectionListener {
    /** IPFS Cluster's name. */
    static final String TOPIC = "monitor.metrics";
    private static final Duration TICK = Duration.ofMillis(250);
    /** For a member to be heard for the first time. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(PubSubMonitor.class);

    private final PeerId self;
    private final Part<Consensus> consensus;
    private final Clock clock;
    private final MetricTable metrics;
    private final Alerts alerts;
    private final InformerRounds informers;
    private final Inquiries inquiries;
    /** Members that have not been heard yet, with when they were first seen, by the nano time. */
    private final Map<PeerId, Long> awaited = new ConcurrentHashMap<>();
    /** Members that could not be reached when their connection had ended, since when, by the nano time. */
    private final Map<PeerId, Long> gone = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, r -> {
        Thread t = new Thread(null, r, "holdfast-monitor", 0, false);
        t.setDaemon(true);
        return t;
    });
    private volatile List<PeerId> members;
    private volatile Duration checkInterval;
    /** When alerts were last looked for, by the nano time. */
    private long checked;
    // guarded by this
    private CompletableFuture<Void> ready = new CompletableFuture<>();
    private @Nullable PubSub pubSub;
    private @Nullable AutoCloseable subscription;

    @Activate
    public PubSubMonitor(@Reference Node node, @Reference Parts parts, MonitorConfig config) {
        this(node.id(), parts, GoDuration.parse(config.check__interval()), Clock.systemUTC(), System::nanoTime);
    }

    PubSubMonitor(PeerId self, Parts parts, Duration checkInterval, Clock clock, LongSupplier nanoTime) {
        this.self = self;
        this.consensus = parts.part(Consensus.class);
        this.checkInterval = checkInterval;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.members = List.of(self);
        this.metrics = new MetricTable(self, clock, nanoTime);
        this.alerts = new Alerts(metrics, clock);
        this.informers = new InformerRounds(nanoTime, this::tell, this::withdraw);
        this.inquiries = new Inquiries(metrics, nanoTime);
        this.checked = nanoTime.getAsLong();
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addInformer(Informer added) {
        informers.add(added);
    }

    void removeInformer(Informer removed) {
        informers.remove(removed);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addRpc(Rpc added) {
        inquiries.came(added);
    }

    void removeRpc(Rpc removed) {
        inquiries.left(removed);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    synchronized void addPubSub(PubSub added) {
        unsubscribe();
        pubSub = added;
        subscription = added.subscribe(TOPIC, message -> true, this::received);
    }

    synchronized void removePubSub(PubSub removed) {
        if (pubSub == removed) {
            unsubscribe();
            pubSub = null;
        }
    }

    private void unsubscribe() {
        AutoCloseable old = subscription;
        subscription = null;
        if (old != null) {
            try {
                old.close();
            } catch (Exception e) {
                LOG.debug("{} is not listened to any more: {}", TOPIC, e.toString());
            }
        }
    }

    @Activate
    void start() {
        timer.scheduleWithFixedDelay(this::tick, 0, TICK.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Modified
    void configure(MonitorConfig config) {
        checkInterval = GoDuration.parse(config.check__interval());
    }

    @Deactivate
    void stop() {
        timer.shutdownNow();
        waiting().complete(null);
        synchronized (this) {
            unsubscribe();
        }
    }

    private void tick() {
        try {
            refreshMembers();
            informers.read(false);
            inquiries.ask(members.stream().filter(p -> !p.equals(self)).toList());
            if (areHeard(members)) {
                waiting().complete(null);
            }
            long time = nanoTime.getAsLong();
            if (time - checked >= checkInterval.toNanos()) {
                checked = time;
                alerts.check(members);
            }
        } catch (RuntimeException e) {
            LOG.warn("could not look after the members: {}", e.toString());
        }
    }

    private void refreshMembers() {
        consensus.call(c -> CompletableFuture.completedFuture(follow(c)));
    }

    private List<PeerId> follow(Consensus serving) {
        // under a lock, because an older list would make the table forget a new member
        synchronized (metrics) {
            boolean wasAlone = isAlone();
            List<PeerId> now = serving.peers();
            metrics.follow(now);
            members = now;
            gone.keySet().retainAll(now);
            if (wasAlone && !isAlone()) {
                own().forEach(this::broadcast);
            }
            return now;
        }
    }

    private boolean isAlone() {
        return members.stream().allMatch(self::equals);
    }

    private void received(Message message) {
        try {
            Metric metric = Msgpack.METRIC.decode(message.data());
            // IPFS Cluster takes what one peer says of another; no peer of it says such a thing
            if (message.from().equals(metric.peer()) && !message.from().equals(self)) {
                gone.remove(metric.peer());
                metrics.heard(metric);
            }
        } catch (IllegalArgumentException e) {
            LOG.debug("{} sent a metric that cannot be read: {}", message.from(), e.getMessage());
        }
    }

    private void tell(Reading reading, Duration lifetime) {
        long now = TimeUnit.MILLISECONDS.toNanos(clock.millis());
        publish(new Metric(reading.name(), self, reading.value(), now + lifetime.toNanos(), true, reading.weight(),
                reading.partitionable(), now));
    }

    /** Nobody is to wait until its time is over. */
    private void withdraw(String name) {
        long now = TimeUnit.MILLISECONDS.toNanos(clock.millis());
        publish(new Metric(name, self, "", now, false, 0, false, now));
    }

    private void publish(Metric metric) {
        metrics.heard(metric);
        // with crdt, IPFS Cluster treats every publisher as a member and allocates pins to it
        if (!isAlone()) {
            broadcast(metric);
        }
    }

    private void broadcast(Metric metric) {
        PubSub to;
        synchronized (this) {
            to = pubSub;
        }
        if (to != null) {
            to.publish(TOPIC, Msgpack.METRIC.encode(metric)).exceptionally(e -> {
                LOG.debug("{} was not published: {}", metric.name(), e.toString());
                return null;
            });
        }
    }

    @Override
    public List<Handler<?, ?>> handlers() {
        return List.of(
                new UnaryHandler<>(RpcMethods.MONITOR_OWN_METRICS, (caller, none) -> CompletableFuture.completedFuture(own())),
                new UnaryHandler<>(RpcMethods.MONITOR_LATEST_METRICS, (caller, name) -> CompletableFuture.completedFuture(latest(name))),
                new UnaryHandler<>(RpcMethods.MONITOR_METRIC_NAMES, (caller, none) -> CompletableFuture.completedFuture(names())));
    }

    /** As if it were sent now: whoever gets it knows how much of its time is left. */
    private List<Metric> own() {
        long now = TimeUnit.MILLISECONDS.toNanos(clock.millis());
        // the ping goes last, because the receiver stops waiting when it arrives
        return metrics.names().stream().sorted(Comparator.comparing(PING::equals))
                .map(name -> metrics.valid(self, name)).flatMap(Optional::stream)
                .map(m -> new Metric(m.name(), m.peer(), m.value(), m.expire(), true, m.weight(), m.partitionable(), now)).toList();
    }

    @Override
    public void opened(Connection connection) {
        gone.remove(connection.peer());
        inquiries.soon(connection.peer());
    }

    /** A peer that has died cannot say so: whom nobody can reach any more is silent from now on. */
    @Override
    public void closed(Connection connection) {
        PeerId peer = connection.peer();
        if (members.contains(peer)) {
            inquiries.isThere(peer).thenAccept(isThere -> {
                if (!isThere) {
                    gone.put(peer, nanoTime.getAsLong());
                }
            });
        }
    }

    @Override
    public List<Metric> latest(String name) {
        return metrics.latest(name, members);
    }

    @Override
    public List<String> names() {
        return metrics.names();
    }

    @Override
    public List<Alert> alerts() {
        return alerts.all();
    }

    @Override
    public Optional<Duration> silence(PeerId peer) {
        Long since = gone.get(peer);
        return peer.equals(self) ? Optional.empty() : metrics.missing(peer, PING)
                .or(() -> Optional.ofNullable(since).map(at -> Duration.ofNanos(Math.max(0, nanoTime.getAsLong() - at))));
    }

    @Override
    public CompletionStage<Void> ready() {
        CompletionStage<List<PeerId>> current =
                consensus.call(c -> CompletableFuture.completedFuture(c.peers().equals(members) ? members : follow(c)));
        return current.exceptionally(e -> members).thenCompose(now -> {
            CompletableFuture<Void> next = waiting();
            if (areHeard(now)) {
                next.complete(null);
            }
            // also when this monitor is stopped meanwhile
            return next.copy().completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        });
    }

    /** Done when all have been heard that are members now. */
    private synchronized CompletableFuture<Void> waiting() {
        if (ready.isDone()) {
            ready = new CompletableFuture<>();
        }
        return ready;
    }

    /** Whether each of these has said something, ever, or has had time to. */
    private boolean areHeard(List<PeerId> peers) {
        awaited.keySet().retainAll(peers);
        boolean all = true;
        for (PeerId peer : peers) {
            if (metrics.knows(peer)) {
                awaited.remove(peer);
            } else {
                long now = nanoTime.getAsLong();
                all &= now - awaited.computeIfAbsent(peer, p -> now) > PATIENCE.toNanos();
            }
        }
        return all;
    }

    @Override
    public CompletionStage<Void> publish() {
        refreshMembers();
        return informers.read(true).minimalCompletionStage();
    }
}
