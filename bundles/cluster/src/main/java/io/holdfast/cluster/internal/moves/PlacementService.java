package io.holdfast.cluster.internal.moves;

import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.HolderProbe;
import io.holdfast.cluster.internal.placement.Members;
import io.holdfast.cluster.internal.placement.PeerView;
import io.holdfast.cluster.internal.placement.TrackerHolderProbe;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.spi.census.Census;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.PinsetListener;
import io.holdfast.spi.monitor.Informer;
import io.holdfast.spi.monitor.Reading;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.placement.Balance;
import io.holdfast.spi.placement.Explanation;
import io.holdfast.spi.placement.PeerStanding;
import io.holdfast.spi.placement.Placement;
import io.holdfast.spi.rpc.Rpc;
import io.holdfast.spi.rpc.RpcEndpoint;
import io.holdfast.spi.rpc.RpcException;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.tracker.PinTracker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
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

/** Keeps each pin on as many peers as it needs. All members could; the one that leads does. */
@NullMarked
@Component(service = {Placement.class, Informer.class, PinsetListener.class, RpcEndpoint.class}, immediate = true,
        configurationPid = {"io.holdfast.placement", "io.holdfast.cluster"})
public final class PlacementService implements Placement, Informer, PinsetListener, RpcEndpoint {
    private static final Logger LOG = LoggerFactory.getLogger(PlacementService.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(250);
    /** 20 seconds: a peer repeats its metrics within that time, so one lost message does not look like a cancellation. */
    private static final int LOOKS_UNTIL_CANCELLED = 80;
    private static final Duration LIFETIME = Duration.ofSeconds(30);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final Node node;
    private final Part<Consensus> consensus;
    private final Part<State> state;
    private final Peers peers;
    private final Allocations allocations;
    private final PinPages pins;
    private final Upkeep upkeep;
    private final Departure departure;
    /** For those who wait until a peer has left. */
    private final Set<CompletableFuture<Void>> leaving = ConcurrentHashMap.newKeySet();
    private volatile MoveConfig config;
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable Census census;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, r -> {
        Thread t = new Thread(null, r, "holdfast-placement", 0, false);
        t.setDaemon(true);
        return t;
    });

    @Activate
    public PlacementService(@Reference Node node, @Reference Parts parts, MoveConfig.Keys keys) {
        this.node = node;
        this.config = MoveConfig.of(keys);
        consensus = parts.part(Consensus.class);
        state = parts.part(State.class);
        peers = new Peers(node.id(), consensus);
        HolderProbe copies = new TrackerHolderProbe(node.id(), peers, parts.part(PinTracker.class));
        allocations = new Allocations(node.id(), parts, copies, () -> config.trust(), () -> config.repinDelay());
        pins = new PinPages(state);
        upkeep = new Upkeep(node.id(), parts, peers, allocations, copies, pins, () -> config);
        departure = new Departure(node.id(), new DrainFlag(node.data()), parts, allocations, pins);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addRpc(Rpc added) {
        peers.came(added);
    }

    void removeRpc(Rpc removed) {
        peers.left(removed);
    }

    @Activate
    void start() {
        node.started().thenRun(() -> timer.schedule(this::round, PAUSE.toMillis(), TimeUnit.MILLISECONDS));
    }

    @Modified
    void configure(MoveConfig.Keys keys) {
        config = MoveConfig.of(keys);
    }

    @Deactivate
    void stop() {
        timer.shutdownNow();
        leaving.forEach(gone -> gone.completeExceptionally(new ClusterException.NotReady(
                "the part that moves pins stopped here; the peer goes on leaving", RETRY_AFTER)));
    }

    /** Looks after pins half of the time at most: where the pinset has no index, looking takes long. */
    private void round() {
        long begun = System.nanoTime();
        boolean goesOn = false;
        try {
            departure.step();
            goesOn = upkeep.step();
        } catch (RuntimeException e) {
            LOG.debug("pins are looked after later: {}", ClusterException.of(e).getMessage());
        }
        if (!timer.isShutdown()) {
            long pause = Math.max(System.nanoTime() - begun, goesOn ? 0 : PAUSE.toNanos());
            timer.schedule(this::round, pause, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void applied(List<PinChange> changes) {
        upkeep.applied(changes);
    }

    @Override
    public void replaced() {
        upkeep.replaced();
    }

    @Override
    public Duration lifetime() {
        return LIFETIME;
    }

    @Override
    public CompletionStage<List<Reading>> read() {
        String value = departure.metric();
        return CompletableFuture.completedFuture(value.isEmpty() ? List.of() : List.of(new Reading(PeerView.DRAINING, value, 0, false)));
    }

    @Override
    public List<Handler<?, ?>> handlers() {
        return List.of(new UnaryHandler<>(RpcMethods.CLUSTER_DRAIN, (caller, how) -> departure.set(how)),
                new UnaryHandler<>(RpcMethods.CLUSTER_REBALANCE, (caller, none) -> rebalanceHere()));
    }

    private CompletionStage<Void> rebalanceHere() {
        if (!upkeep.leads()) {
            return CompletableFuture.failedFuture(new ClusterException.NotReady("this peer does not lead any more", RETRY_AFTER));
        }
        upkeep.rebalance();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> drain(PeerId peer, boolean isDraining) {
        return tell(peer, isDraining ? DrainFlag.STAYING : DrainFlag.NONE);
    }

    private CompletionStage<Void> tell(PeerId peer, String how) {
        return peers.members().thenCompose(members -> {
            if (!members.contains(peer)) {
                throw new ClusterException.NotFound(peer + " is no member, expected one of " + members);
            }
            return peer.equals(node.id()) ? departure.set(how) : peers.call(peer, RpcMethods.CLUSTER_DRAIN, how).exceptionally(e -> {
                throw Peers.failure(e).toClusterException();
            });
        });
    }

    @Override
    public CompletionStage<Void> leave(PeerId peer) {
        // a peer that lags or has just joined does not know all members yet, and must not treat the other one as a non-member
        return allocations.members().get(peer) != null && allocations.members().all().size() > 1 ? leaveNow(peer)
                : consensus.call(Consensus::waitForSync).thenCompose(synced -> leaveNow(peer));
    }

    private CompletionStage<Void> leaveNow(PeerId peer) {
        Members members = allocations.members();
        PeerView view = members.get(peer);
        if (members.all().size() == 1 || view == null) {
            return remove(peer);
        }
        // also asked if it seems away: this peer may have started too recently to have heard it
        CompletionStage<Void> told = peer.equals(node.id()) ? departure.set(DrainFlag.LEAVING)
                : peers.call(peer, RpcMethods.CLUSTER_DRAIN, DrainFlag.LEAVING);
        return told.handle((v, e) -> e == null ? gone(peer) : afterRefusal(view, Peers.failure(e))).thenCompose(Function.identity());
    }

    /** A peer that is dead cannot hand anything over. Nor can one of a version without placement. */
    private CompletionStage<Void> afterRefusal(PeerView view, RpcException failure) {
        boolean goesAtOnce = switch (failure.reason()) {
            case UNREACHABLE -> true;
            case TIMED_OUT, BROKEN, NOT_AUTHORIZED -> view.isAway();
            case NOT_SUPPORTED -> pins.read(PinPages.on(view.peer()), null, 1).pins().isEmpty();
            case METHOD, VIOLATION, CANCELLED -> false;
        };
        return goesAtOnce ? remove(view.peer()) : CompletableFuture.failedFuture(failure.toClusterException());
    }

    @Override
    public CompletionStage<Void> remove(PeerId peer) {
        return consensus.call(c -> c.rmPeer(peer));
    }

    /** Completes when it is no longer a member. Fails if the removal is cancelled, or if this part stops first. */
    private CompletionStage<Void> gone(PeerId peer) {
        CompletableFuture<Void> gone = new CompletableFuture<>();
        leaving.add(gone);
        AtomicInteger looksWhileStaying = new AtomicInteger();
        Future<?> looks = timer.scheduleWithFixedDelay(() -> {
            if (isGone(peer)) {
                gone.complete(null);
            } else if (!saysItStays(peer)) {
                looksWhileStaying.set(0);
            } else if (looksWhileStaying.incrementAndGet() == LOOKS_UNTIL_CANCELLED) {
                gone.completeExceptionally(new ClusterException.Refused("the removal of " + peer + " was cancelled"));
            }
        }, 0, LOOK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
        return gone.whenComplete((v, e) -> {
            looks.cancel(false);
            leaving.remove(gone);
        });
    }

    private boolean saysItStays(PeerId peer) {
        try {
            PeerView view = allocations.members().get(peer);
            return view != null && !view.isAway() && !view.isLeaving();
        } catch (ClusterException e) {
            return false;
        }
    }

    private boolean isGone(PeerId peer) {
        try {
            List<PeerId> members = consensus.get(Consensus::peers);
            // to a peer that was removed itself, it is the only one
            return !members.contains(peer) || members.equals(List.of(node.id()));
        } catch (ClusterException e) {
            return false;
        }
    }

    @Override
    public CompletionStage<List<PeerStanding>> peers() {
        return CompletableFuture.supplyAsync(() -> {
            Members members = allocations.members();
            List<PeerStanding> all = new ArrayList<>();
            Departures.conditions(pins.holders(), members, config).forEach((peer, condition) -> {
                PeerView view = members.get(peer);
                all.add(new PeerStanding(peer, view == null ? peer.toString() : view.name(), condition,
                        view == null ? "it is no member" : allocations.judge(members, placer -> placer.refusal(view)),
                        count(PinPages.on(peer)), count(PinPages.leaving(peer))));
            });
            return all;
        }, timer);
    }

    private long count(PinFilter filter) {
        return pins.read(filter, null, PeerStanding.MOST).pins().size();
    }

    @Override
    public CompletionStage<Explanation> explain(Cid cid) {
        return state.call(s -> CompletableFuture.completedFuture(s.get(cid)))
                .thenApply(found -> Explainer.explain(found.orElse(Pin.of(cid, config.newPin())),
                        found.isPresent(), allocations.members(), allocations));
    }

    @Override
    public CompletionStage<Balance> balance() {
        return CompletableFuture.supplyAsync(() -> Levels.of(allocations.members()), timer);
    }

    @Override
    public CompletionStage<Balance> rebalance() {
        return balance().thenCompose(balance -> leader()
                .thenCompose(leader -> leader.equals(node.id()) ? rebalanceHere() : peers.call(leader, RpcMethods.CLUSTER_REBALANCE, null))
                .thenApply(v -> balance));
    }

    private CompletionStage<PeerId> leader() {
        return consensus.call(c -> CompletableFuture.completedFuture(c.leader()))
                .thenApply(leader -> leader.orElseThrow(() -> new ClusterException.NotReady("nobody leads", RETRY_AFTER)));
    }

    @Override
    public Feed<Pin> shortOfCopies() {
        Census copies = census;
        return copies != null ? copies.shortPins() : Feeds.failed(
                new ClusterException.NotReady("the copies cannot be counted now: the cluster is starting or stopping", RETRY_AFTER));
    }
}
