package io.holdfast.cluster.internal.census;

import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.census.Census;
import io.holdfast.spi.census.CopyCount;
import io.holdfast.spi.census.CopyQuery;
import io.holdfast.spi.census.PinCopies;
import io.holdfast.spi.census.PinReport;
import io.holdfast.spi.census.ReportPage;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.rpc.Rpc;
import io.holdfast.spi.rpc.RpcEndpoint;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** Counts the real copies. It calls the members only when a client or a scrape asks. */
@NullMarked
@Component(service = {Census.class, CensusService.class, RpcEndpoint.class, MetricSource.class}, immediate = true)
public final class CensusService implements Census, RpcEndpoint, MetricSource {
    private static final Duration WAIT = Duration.ofMillis(600);
    private static final int REST_FOR_CLIENTS = 3;
    /** Prometheus scrapes every member constantly, so its counts may use only a twentieth of a core. */
    private static final int REST_FOR_METRICS = 20;
    /** A plug-in that serves metrics may not know {@link #refresh}. Its scrapes then start a count this often. */
    private static final Duration METRICS_INTERVAL = Duration.ofSeconds(10);
    /** Older figures are left out: a wrong 0 is worse than a gap. */
    private static final Duration METRICS_LIFETIME = Duration.ofMinutes(15);
    /** A page ends after this many pins were examined, even if it is not full. */
    private static final int MAX_EXAMINED = 200_000;

    private final PeerId self;
    private final Part<State> state;
    private final Clock clock;
    private final Peers peers;
    private final DaemonProbe daemon;
    private final MemberProbe members;
    private final MemberRecords records;
    private final ShardIndex index;
    private final DeclaredSizes sizes;
    private final CopyCounter counter;
    private final ExecutorService counting = pool(1, 16);
    private final ExecutorService searches = pool(3, 64);
    /** A page of the pinning service asks for 1,000 statuses at once. */
    private final ExecutorService lookups = pool(4, 4096);

    @Activate
    public CensusService(@Reference Node node, @Reference Parts parts) {
        this(node.id(), parts, Clock.systemUTC());
    }

    public CensusService(PeerId self, Parts parts, Clock clock) {
        this.self = self;
        this.clock = clock;
        state = parts.part(State.class);
        peers = new Peers(self, parts.part(Consensus.class));
        daemon = new DaemonProbe(parts);
        members = new MemberProbe(self, peers, daemon);
        records = new MemberRecords(self, peers, parts, clock);
        index = new ShardIndex(parts);
        sizes = new DeclaredSizes(self, peers, parts.part(IpfsConnector.class));
        counter = new CopyCounter(() -> survey(FeedCursor.await(members.all()), Set.of()), state, counting, clock);
    }

    private static ExecutorService pool(int threads, int waiting) {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(threads, threads, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(waiting), work -> {
                    Thread thread = new Thread(null, work, "holdfast-census", 0, false);
                    thread.setDaemon(true);
                    return thread;
                }, (work, full) -> {
                    throw new ClusterException.NotReady("too many counts of copies are running: try again", Duration.ofSeconds(1));
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    public void addRpc(Rpc added) {
        peers.came(added);
    }

    public void removeRpc(Rpc removed) {
        peers.left(removed);
    }

    /** Waiting work runs on this thread while it is interrupted, so that it fails at once and its callers get an answer. */
    @Deactivate
    public void stop() {
        List<Runnable> waiting = Stream.of(counting, searches, lookups).flatMap(pool -> pool.shutdownNow().stream()).toList();
        boolean wasInterrupted = Thread.interrupted();
        for (Runnable work : waiting) {
            Thread.currentThread().interrupt();
            work.run();
        }
        if (!wasInterrupted) {
            Thread.interrupted();
        }
    }

    @Override
    public List<Handler<?, ?>> handlers() {
        return List.of(new UnaryHandler<>(MemberProbe.HEALTH, (caller, none) -> daemon.health().thenApply(CensusMember.Health::name)),
                new UnaryHandler<>(DeclaredSizes.SIZES, (caller, cids) -> sizes.read(cids)));
    }

    private Survey survey(List<CensusMember> now, Set<PeerId> inFull) {
        return new Survey(self, now, inFull, records, index);
    }

    /** The members that the last count had to read in full are read in full again. */
    private CompletionStage<Survey> survey() {
        return members.all().thenApply(now -> survey(now, counter.last().map(last -> last.tally().survey.inFull()).orElse(Set.of())));
    }

    private List<PinReport> report(Survey survey, List<PinCopies> pins) {
        return new PinReporter(survey, state, sizes, shard -> counter.last().flatMap(last -> last.tally().rootOf(shard))).report(pins);
    }

    @Override
    public CompletionStage<Optional<CopyCount>> count() {
        return counter.refresh(REST_FOR_CLIENTS, WAIT)
                .thenApply(last -> last.map(found -> found.tally().toCount(found.at(), found.isCurrent())));
    }

    @Override
    public CompletionStage<Optional<PinReport>> report(Cid cid) {
        return survey().thenApplyAsync(survey -> {
            FeedCursor.checkInterrupted();
            return index.pin(cid).map(pin -> report(survey, List.of(survey.judge(pin))).get(0));
        }, lookups);
    }

    /** The status of a pin on all members. If it is a sharded root, the result shows its worst shard. */
    public CompletionStage<GlobalPinInfo> withWorstShard(GlobalPinInfo info) {
        if (info.peerMap().values().stream().noneMatch(said -> said.status() == TrackerStatus.SHARDED)) {
            return CompletableFuture.completedFuture(info);
        }
        return survey().thenApplyAsync(survey -> {
            FeedCursor.checkInterrupted();
            return index.pin(info.cid()).map(root -> RootStatus.of(info, survey.judge(root))).orElse(info);
        }, lookups);
    }

    @Override
    public CompletionStage<ReportPage> search(CopyQuery query, int limit) {
        CompletableFuture<ReportPage> page = new CompletableFuture<>();
        counter.refresh(REST_FOR_CLIENTS, WAIT).thenCompose(last -> survey()).thenAcceptAsync(survey -> {
            FeedCursor.checkInterrupted();
            try (PinSearch search = open(survey, query)) {
                page.whenComplete((found, e) -> search.close());
                List<PinCopies> found = search.next(Math.min(limit, PinReporter.MAX_PINS), MAX_EXAMINED);
                page.complete(new ReportPage(report(survey, found), search.resumeAfter(found)));
            }
        }, searches).exceptionally(e -> {
            page.completeExceptionally(ClusterException.of(e));
            return null;
        });
        return page;
    }

    private PinSearch open(Survey survey, CopyQuery query) {
        boolean listsSuffice = counter.last().map(CopyCounter.Result::tally)
                .filter(tally -> tally.survey.members().equals(survey.members()) && tally.listsSuffice(query)).isPresent();
        return new PinSearch(survey, state, query, listsSuffice);
    }

    @Override
    public Feed<PinReport> list(CopyQuery query) {
        return list(query, this::report);
    }

    @Override
    public Feed<Pin> shortPins() {
        return list(CopyQuery.of(Safety.UNSAFE), (survey, found) -> found.stream().map(PinCopies::pin).toList());
    }

    private <T> Feed<T> list(CopyQuery query, BiFunction<Survey, List<PinCopies>, List<T>> mapper) {
        return Feeds.later(counter.current().thenApply(CopyCounter.Result::tally).thenApply(tally -> tally.pins(query.safety()) == 0
                ? Feeds.of(List.<T>of())
                : new SearchFeed<>(open(tally.survey, query), found -> mapper.apply(tally.survey, found), searches)));
    }

    @Override
    public CompletionStage<?> refresh() {
        return counter.refresh(REST_FOR_METRICS, WAIT);
    }

    @Override
    public void collect(MetricSink sink) {
        if (counter.last().filter(last -> last.checkedAt().plus(METRICS_INTERVAL).isAfter(clock.instant())).isEmpty()) {
            refresh();
        }
        counter.last().filter(last -> last.checkedAt().plus(METRICS_LIFETIME).isAfter(clock.instant())).ifPresent(last -> {
            sink.gauge("holdfast_pins_short", "Pins with fewer whole copies than they should have.", last.tally().pins(Safety.UNSAFE));
            for (Safety safety : Safety.WITHOUT_COPY) {
                sink.gauge("holdfast_pins_without_copy", "Pins without any whole copy that can be reached.",
                        last.tally().pins(Set.of(safety)),
                        "safety", safety.text());
            }
        });
    }
}
