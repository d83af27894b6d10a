package io.holdfast.cluster.internal;

import io.holdfast.cluster.internal.add.Additions;
import io.holdfast.cluster.internal.add.FirstCopy;
import io.holdfast.cluster.internal.census.CensusService;
import io.holdfast.cluster.internal.listing.MemberListing;
import io.holdfast.cluster.internal.listing.PinsetFeed;
import io.holdfast.cluster.internal.listing.StatusListing;
import io.holdfast.cluster.internal.members.Bootstrap;
import io.holdfast.cluster.internal.members.Daemon;
import io.holdfast.cluster.internal.members.Identities;
import io.holdfast.cluster.internal.members.Insistence;
import io.holdfast.cluster.internal.members.MemberAddresses;
import io.holdfast.cluster.internal.members.MemberCounts;
import io.holdfast.cluster.internal.members.MemberGc;
import io.holdfast.cluster.internal.members.MemberGraph;
import io.holdfast.cluster.internal.members.MemberStatus;
import io.holdfast.cluster.internal.members.PeerChanges;
import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.cluster.internal.members.Statuses;
import io.holdfast.cluster.internal.members.VerifyingRecovery;
import io.holdfast.cluster.internal.pinning.Bulk;
import io.holdfast.cluster.internal.pinning.ClusterConfig;
import io.holdfast.cluster.internal.pinning.Expiration;
import io.holdfast.cluster.internal.pinning.PinPatcher;
import io.holdfast.cluster.internal.pinning.Pinning;
import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.TrackerHolderProbe;
import io.holdfast.cluster.internal.requests.Requests;
import io.holdfast.cluster.internal.rpc.CoreHandlers;
import io.holdfast.model.AddedOutput;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.ConnectGraph;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.Id;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.PeerRepoGc;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.RepoStat;
import io.holdfast.model.StatusCounts;
import io.holdfast.model.StatusQuery;
import io.holdfast.spi.census.Census;
import io.holdfast.spi.claim.PinPatch;
import io.holdfast.spi.claim.TrashService;
import io.holdfast.spi.cluster.AddParams;
import io.holdfast.spi.cluster.Adder;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.FormerPins;
import io.holdfast.spi.consensus.PinsetComparison;
import io.holdfast.spi.consensus.PinsetListener;
import io.holdfast.spi.host.Host;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.placement.Placement;
import io.holdfast.spi.request.PinRequestService;
import io.holdfast.spi.rpc.Rpc;
import io.holdfast.spi.rpc.RpcEndpoint;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.tracker.HeldUnpins;
import io.holdfast.spi.tracker.PinTracker;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The core: rules, then consensus; who the members are and the status of a CID from all of them; content to the daemon beside this peer.
 */
@Component(service = {Cluster.class, PinsetListener.class, RpcEndpoint.class, MetricSource.class}, immediate = true,
        configurationPid = {"io.holdfast.cluster", "io.holdfast.placement"})
public final class ClusterCore implements Cluster, PinsetListener, RpcEndpoint, MetricSource {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterCore.class);
    private static final Duration DAEMON_INTERVAL = Duration.ofSeconds(15);
    private static final Duration ADDRESSES_INTERVAL = Duration.ofSeconds(2);
    /** By then the State has what was agreed before this peer was stopped. */
    private static final Duration UPLOADS_DELAY = Duration.ofSeconds(10);

    private final Node node;
    private final Parts parts;
    private final Part<Consensus> consensus;
    private final Part<State> state;
    private final Part<PinTracker> tracker;
    private final Part<IpfsConnector> ipfs;
    private final Daemon daemon;
    private final Statuses statuses;
    private final Peers peers;
    private final Identities identities;
    private final VerifyingRecovery recovery;
    private final MemberStatus members;
    private final MemberListing lists;
    private final MemberCounts counts;
    private final Paths paths;
    private final Pinning pinning;
    private final PinPatcher patcher;
    private final Bulk bulk;
    private final Requests requests;
    private final MemberGraph graph;
    private final MemberGc gc;
    private final Maintenance maintenance;
    private final Expiration expiration;
    private final PeerChanges peerChanges;
    private final MemberAddresses addresses;
    private final Bootstrap bootstrap;
    private final Obstacles obstacles;
    private volatile ClusterConfig config;
    private volatile Placement placement;
    private volatile CensusService census;
    private ScheduledThreadPoolExecutor timer;
    private TrackerDispatch dispatch;
    private Insistence otherDaemon;
    private Insistence comparison;
    private final List<AutoCloseable> subscriptions = new ArrayList<>();

    @Activate
    public ClusterCore(@Reference Node node, @Reference Parts parts, ClusterConfig.Keys keys) {
        this(node, parts, ClusterConfig.of(keys), Clock.systemUTC());
    }

    public ClusterCore(Node node, Parts parts, ClusterConfig config, Clock clock) {
        this.node = node;
        this.parts = parts;
        this.consensus = parts.part(Consensus.class);
        this.state = parts.part(State.class);
        this.tracker = parts.part(PinTracker.class);
        this.ipfs = parts.part(IpfsConnector.class);
        this.daemon = new Daemon(ipfs, () -> otherDaemon.begin());
        this.statuses = new Statuses(node, daemon, clock);
        this.peers = new Peers(node.id(), consensus);
        this.identities = new Identities(node, daemon, peers);
        this.recovery = new VerifyingRecovery(node.id(), parts);
        this.members = new MemberStatus(node.id(), peers, state, tracker, statuses, recovery, clock);
        this.lists = new MemberListing(node.id(), peers, clock);
        this.counts = new MemberCounts(node.id(), peers, state, tracker);
        this.paths = new Paths(node.id(), parts, clock);
        Allocations allocations = new Allocations(node.id(), parts, new TrackerHolderProbe(node.id(), peers, tracker),
                () -> this.config.trust(), () -> this.config.repinDelay());
        this.pinning = new Pinning(node.id(), consensus, state, allocations,
                new Additions(node.id(), peers, ipfs, allocations, new FirstCopy(parts, peers, clock)), () -> this.config, clock);
        this.patcher = new PinPatcher(pinning, allocations, clock);
        this.bulk = new Bulk(pinning, consensus, state);
        this.requests = new Requests(state, pinning, this);
        this.graph = new MemberGraph(node.id(), peers, consensus, ipfs, identities::all);
        this.gc = new MemberGc(node, peers, ipfs);
        this.maintenance = new Maintenance(this, tracker);
        this.expiration = new Expiration(node.id(), pinning::expire, state, consensus, clock);
        this.addresses = new MemberAddresses(node.id(), peers);
        this.peerChanges = new PeerChanges(node.id(), peers, consensus, this::id, this::takePins);
        this.bootstrap = new Bootstrap(node, peers, () -> joined(peerChanges.joinOneOf(node.bootstrap())));
        this.obstacles = new Obstacles(parts, bootstrap);
        this.config = config;
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    public void addRpc(Rpc added) {
        peers.came(added);
    }

    public void removeRpc(Rpc removed) {
        peers.left(removed);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    public void addHost(Host added) {
        peers.came(added);
    }

    void removeHost(Host removed) {
        peers.left(removed);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addPlacement(Placement added) {
        placement = added;
    }

    void removePlacement(Placement removed) {
        if (placement == removed) {
            placement = null;
        }
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    public void addCensus(CensusService added) {
        census = added;
    }

    void removeCensus(CensusService removed) {
        if (census == removed) {
            census = null;
        }
    }

    @Activate
    public void start() {
        timer = new ScheduledThreadPoolExecutor(2, r -> {
            Thread t = new Thread(null, r, "holdfast-cluster", 0, false);
            t.setDaemon(true);
            return t;
        });
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        otherDaemon = new Insistence(timer, "could not compare the new daemon with the pinset", this::compareWithDaemon);
        // without a lease: a comparison may take long, and its end says nothing of a tracker that no longer serves
        comparison = new Insistence(timer, "the tracker could not compare itself with the state", () -> tracker.get(PinTracker::reconcile));
        dispatch = new TrackerDispatch(tracker, timer, comparison::begin);
        maintenance.schedule(timer, config);
        expiration.schedule(timer, config);
        timer.scheduleWithFixedDelay(daemon::ask, 0, DAEMON_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(addresses::look, ADDRESSES_INTERVAL.toMillis(), ADDRESSES_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        Insistence uploads = new Insistence(timer, "could not unpin the shards of uploads that were never finished", pinning.uploads()::unpin);
        timer.schedule(uploads::begin, UPLOADS_DELAY.toMillis(), TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(this::lookAfterClaims, 1, 1, TimeUnit.SECONDS);
        bootstrap.start(timer);
        subscriptions.add(tracker.onServing(t -> comparison.begin()));
        subscriptions.add(ipfs.onServing(c -> daemon.ask()));
    }

    private void lookAfterClaims() {
        pinning.upkeep().look(() -> !config.followerMode() && expiration.decides());
    }

    @Modified
    void configure(ClusterConfig.Keys keys) {
        config = ClusterConfig.of(keys);
        maintenance.schedule(timer, config);
        expiration.schedule(timer, config);
    }

    @Deactivate
    public void stop() throws Exception {
        for (AutoCloseable s : subscriptions) {
            s.close();
        }
        bulk.stop();
        requests.stop();
        pinning.upkeep().stop();
        pinning.trash().stop();
        timer.shutdownNow();
        if (!timer.awaitTermination(2, TimeUnit.SECONDS)) {
            LOG.warn("a task of the core did not end in time");
        }
    }

    @Override
    public void applied(List<PinChange> changes) {
        dispatch.applied(changes);
        expiration.applied(changes);
        pinning.upkeep().applied(changes);
    }

    @Override
    public void replaced() {
        dispatch.replaced();
        expiration.replaced();
        pinning.upkeep().replaced();
    }

    @Override
    public List<Handler<?, ?>> handlers() {
        return new CoreHandlers(this, pinning, gc, node, parts, statuses, daemon).all();
    }

    private CompletionStage<Void> compareWithDaemon() {
        return Maintenance.drain(syncAll(true)).thenCompose(v -> Maintenance.drain(recoverAll(true)));
    }

    @Override
    public void collect(MetricSink sink) {
        pinning.collect(sink);
        sink.gauge("holdfast_ready", "1 while this peer takes pins.", obstacles.now().isEmpty() ? 1 : 0);
    }

    @Override
    public List<String> obstacles() {
        return obstacles.now();
    }

    @Override
    public CompletionStage<HeldUnpins> heldUnpins() {
        return tracker.call(t -> CompletableFuture.completedFuture(t.heldUnpins()));
    }

    @Override
    public CompletionStage<HeldUnpins> releaseUnpins() {
        CompletionStage<Void> former = formerPins().isEmpty() ? CompletableFuture.completedFuture(null)
                : consensus.call(Consensus::releaseFormerPins);
        return former.thenCompose(released -> tracker.call(t -> {
            HeldUnpins held = t.heldUnpins();
            return held.isEmpty() ? CompletableFuture.completedFuture(held) : t.releaseUnpins().thenApply(v -> held);
        }));
    }

    @Override
    public List<FormerPins> formerPins() {
        return obstacles.formerPins();
    }

    @Override
    public Optional<PinsetComparison> pinsetComparison() {
        return obstacles.pinsetComparison();
    }

    private <T> CompletionStage<T> readPin(Supplier<CompletionStage<T>> read) {
        return obstacles.wrongPinset().<CompletionStage<T>>map(CompletableFuture::failedFuture).orElseGet(read);
    }

    private <T> Feed<T> readPins(Supplier<Feed<T>> read) {
        return obstacles.wrongPinset().<Feed<T>>map(Feeds::failed).orElseGet(read);
    }

    @Override
    public CompletionStage<Id> id() {
        return identities.own();
    }

    @Override
    public Feed<Id> peers() {
        return identities.all();
    }

    @Override
    public CompletionStage<Id> peerAdd(PeerId peer) {
        return peerChanges.add(peer);
    }

    @Override
    public CompletionStage<Void> peerRemove(PeerId peer) {
        Placement pins = placement;
        return pins != null ? pins.leave(peer) : peerChanges.remove(peer);
    }

    @Override
    public CompletionStage<Void> join(Multiaddr address) {
        return joined(peerChanges.join(address));
    }

    /** Whoever joins is not being drained, whatever it was where it was a member before. */
    private CompletionStage<Void> takePins() {
        Placement pins = placement;
        return pins == null ? CompletableFuture.completedFuture(null) : pins.drain(node.id(), false);
    }

    /** The pinset may be another one now, of which the tracker has heard only what is new. */
    private CompletionStage<Void> joined(CompletionStage<Void> joining) {
        return joining.thenRun(() -> {
            addresses.look();
            comparison.begin();
        });
    }

    @Override
    public CompletionStage<Pin> pin(Pin pin) {
        return pinning.pin(pin);
    }

    @Override
    public CompletionStage<Pin> pinPath(String path, PinOptions options) {
        return paths.resolve(path).thenCompose(cid -> pin(Pin.of(cid, options)));
    }

    @Override
    public CompletionStage<Pin> unpin(Cid cid) {
        return pinning.unpin(cid);
    }

    @Override
    public CompletionStage<Pin> unpinReplaced(Cid cid, Cid by) {
        return pinning.unpinReplaced(cid, by);
    }

    @Override
    public CompletionStage<Pin> patch(Cid cid, PinPatch patch, List<PeerId> preferred) {
        return patcher.patch(cid, patch, preferred);
    }

    @Override
    public Optional<TrashService> trash() {
        return Optional.of(pinning.trash());
    }

    @Override
    public CompletionStage<Pin> unpinPath(String path) {
        return paths.resolve(path).thenCompose(this::unpin);
    }

    @Override
    public CompletionStage<List<Optional<ClusterException>>> pinAll(List<Pin> pins) {
        return bulk.pin(pins);
    }

    @Override
    public CompletionStage<List<Optional<ClusterException>>> unpinAll(List<Cid> cids) {
        return bulk.unpin(cids);
    }

    @Override
    public CompletionStage<GlobalPinInfo> status(Cid cid, boolean local) {
        return readPin(() -> local ? tracker.call(t -> t.status(cid)).thenApply(i -> statuses.single(cid, i, true))
                : members.status(cid, config.followerMode()).thenCompose(this::withWorstShard));
    }

    private CompletionStage<GlobalPinInfo> withWorstShard(GlobalPinInfo info) {
        CensusService copies = census;
        return copies == null || config.followerMode() ? CompletableFuture.completedFuture(info) : copies.withWorstShard(info);
    }

    @Override
    public Feed<GlobalPinInfo> statusAll(StatusQuery query, boolean local) {
        return readPins(() -> local || config.followerMode() ? Feeds.map(own(query), GlobalPinInfo::of)
                : lists.status(query, () -> own(query)));
    }

    @Override
    public CompletionStage<StatusCounts> counts(boolean local) {
        return local || config.followerMode() ? counts.own() : counts.all();
    }

    @Override
    public CompletionStage<GlobalPinInfo> sync(Cid cid, boolean local) {
        return local ? tracker.call(t -> t.sync(cid)).thenApply(i -> statuses.single(cid, i, true)) : members.sync(cid, config.followerMode());
    }

    @Override
    public Feed<GlobalPinInfo> syncAll(boolean local) {
        return local || config.followerMode() ? Feeds.map(own(PinTracker::syncAll), GlobalPinInfo::of) : lists.sync(() -> own(PinTracker::syncAll));
    }

    @Override
    public CompletionStage<GlobalPinInfo> recover(Cid cid, boolean local) {
        if (!local) {
            return members.recover(cid, config.followerMode());
        }
        return pinning.get(cid).thenCompose(there -> tracker.call(t -> recovery.recover(t, cid)))
                .thenApply(i -> statuses.single(cid, i, true));
    }

    @Override
    public Feed<GlobalPinInfo> recoverAll(boolean local) {
        return local || config.followerMode() ? Feeds.map(own(PinTracker::recoverAll), GlobalPinInfo::of)
                : lists.recover(() -> own(PinTracker::recoverAll));
    }

    private Feed<PinInfo> own(StatusQuery query) {
        return Feeds.map(StatusListing.of(tracker, query), statuses::named);
    }

    private Feed<PinInfo> own(java.util.function.Function<PinTracker, Feed<PinInfo>> listing) {
        return Feeds.map(StatusListing.of(tracker, listing), statuses::named);
    }

    @Override
    public CompletionStage<Void> waitForSync() {
        return consensus.call(Consensus::waitForSync);
    }

    @Override
    public CompletionStage<Pin> allocation(Cid cid) {
        return readPin(() -> pinning.get(cid));
    }

    @Override
    public Feed<Pin> allocations(Set<PinType> types, PinFilter filter, Cid after) {
        return readPins(() -> new PinsetFeed(state, types, filter, after));
    }

    @Override
    public Adder add(AddParams params, Consumer<AddedOutput> output) {
        return pinning.add(params, output);
    }

    @Override
    public CompletionStage<ConnectGraph> connectGraph() {
        return graph.draw();
    }

    @Override
    public CompletionStage<Map<PeerId, PeerRepoGc>> repoGc(boolean local) {
        return local ? gc.own().thenApply(own -> Map.of(own.peer(), own)) : gc.all();
    }

    @Override
    public CompletionStage<RepoStat> repoStat() {
        return gc.sizes();
    }

    @Override
    public CompletionStage<Cid> resolve(String path) {
        return paths.resolve(path);
    }

    @Override
    public Optional<Map<String, Host.Bandwidth>> bandwidth() {
        return peers.bandwidth();
    }

    @Override
    public Optional<Placement> placement() {
        return Optional.ofNullable(placement);
    }

    @Override
    public Optional<Census> census() {
        return Optional.ofNullable(census);
    }

    @Override
    public Optional<PinRequestService> requests() {
        return Optional.of(requests);
    }

    @Override
    public Feed<ByteBuffer> cat(String path) {
        return paths.cat(path);
    }
}
