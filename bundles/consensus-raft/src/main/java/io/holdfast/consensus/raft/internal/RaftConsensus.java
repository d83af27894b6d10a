package io.holdfast.consensus.raft.internal;

import io.holdfast.consensus.raft.internal.compare.ComparisonStatus;
import io.holdfast.consensus.raft.internal.former.FormerPinsets;
import io.holdfast.consensus.raft.internal.net.Whiteboard;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.FormerPins;
import io.holdfast.spi.consensus.LogStatus;
import io.holdfast.spi.consensus.PinsetComparison;
import io.holdfast.spi.consensus.PinsetListener;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.event.EventListener;
import io.holdfast.spi.event.EventListeners;
import io.holdfast.spi.host.Host;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Lease;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.propertytypes.ServiceRanking;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consensus of several peers by raft: a change is done when a majority has it on its disks and it is applied here. Serves only when it
 * is asked for: a peer alone needs no raft.
 */
@Component(service = Consensus.class, configurationPid = "io.holdfast.consensus.raft",
        property = {Parts.VARIANT + "=raft", Parts.IRREPLACEABLE + ":Boolean=true"})
@ServiceRanking(0)
public final class RaftConsensus implements Consensus, MetricSource {
    private static final Logger LOG = LoggerFactory.getLogger(RaftConsensus.class);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final Part<State> state;
    private final Node node;
    private final Seat seat;
    private final FormerPinsets former;
    private final EventListeners events = new EventListeners();
    private final ComparisonStatus comparisons = new ComparisonStatus(events, Clock.systemUTC());
    private final Barriers barriers = new Barriers(() -> submit(null));
    private final MemberCheck memberCheck = new MemberCheck(this::isTrusted, this::catchUp);
    private final List<PinsetListener> listeners = new CopyOnWriteArrayList<>();
    private AutoCloseable watching = () -> { };

    @Activate
    public RaftConsensus(BundleContext context, @Reference Parts parts, @Reference Node node, @Reference Host host, RaftConfig config) {
        this(parts, node, host, new Registry(context), RaftSettings.of(config));
    }

    RaftConsensus(Parts parts, Node node, Host host, Whiteboard whiteboard, RaftSettings settings) {
        state = parts.part(State.class);
        this.node = node;
        former = new FormerPinsets(node.data(), node.id(), settings.backups());
        seat = new Seat(node, settings, host, whiteboard, new ServingState(state), new Everybody(), former, comparisons);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    public void addListener(PinsetListener listener) {
        listeners.add(listener);
    }

    public void removeListener(PinsetListener listener) {
        listeners.remove(listener);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    public void addEventListener(EventListener listener) {
        events.add(listener);
    }

    public void removeEventListener(EventListener listener) {
        events.remove(listener);
    }

    /** Opens the log; to find the others goes on in the background. */
    @Activate
    public void start() throws Exception {
        former.open();
        seat.start();
        watching = state.onServing(serving -> {
            RaftPeer p = seat.peer();
            if (p != null) {
                p.stateServes();
            }
        });
    }

    @Deactivate
    public void stop() {
        try {
            watching.close();
        } catch (Exception e) {
            LOG.debug("the state is not watched any more: {}", e.toString());
        }
        former.close();
        seat.stop();
    }

    /** All listeners there are. */
    private final class Everybody implements PinsetListener {
        @Override
        public void applied(List<PinChange> changes) {
            tell(listener -> listener.applied(changes));
        }

        @Override
        public void replaced() {
            tell(PinsetListener::replaced);
        }
    }

    private void tell(Consumer<PinsetListener> news) {
        for (PinsetListener listener : listeners) {
            try {
                news.accept(listener);
            } catch (RuntimeException e) {
                LOG.error("{} failed to take in what has changed", listener.getClass().getName(), e);
            }
        }
    }

    @Override
    public CompletionStage<Void> pin(Pin pin) {
        return submit(PinChange.put(pin));
    }

    @Override
    public CompletionStage<Void> unpin(Cid cid) {
        return submit(PinChange.remove(cid));
    }

    @Override
    public CompletionStage<Void> waitForSync() {
        return barriers.pass().exceptionally(e -> {
            // it changes nothing, so it is never in doubt whether it did
            ClusterException failure = ClusterException.of(e);
            throw failure instanceof ClusterException.NotReady ? failure : new ClusterException.NotReady(failure.getMessage(), RETRY_AFTER);
        });
    }

    @Override
    public CompletionStage<Void> reallocate(Reallocation change) {
        return begin(p -> p.move(change));
    }

    @Override
    public CompletionStage<Void> request(RequestChange change) {
        return begin(p -> p.request(change));
    }

    @Override
    public boolean supportsClaims() {
        RaftPeer p = seat.peer();
        return p != null && p.supportsClaims();
    }

    @Override
    public CompletionStage<Void> claim(ClaimChange change) {
        return begin(p -> p.supportsClaims() ? p.claim(change)
                : CompletableFuture.failedFuture(new ClusterException.NotReady("not every member supports claims", RETRY_AFTER)));
    }

    /** @param change null = none */
    private CompletionStage<Void> submit(PinChange change) {
        return begin(p -> p.submit(change));
    }

    private CompletionStage<Void> begin(Function<RaftPeer, CompletionStage<Void>> change) {
        RaftPeer p = seat.peer();
        if (p == null) {
            return CompletableFuture.failedFuture(seat.why());
        }
        // what cannot be applied here is better not begun; a State that is being swapped is waited for when it is applied
        CompletableFuture<Lease<State>> serving = state.lease().toCompletableFuture();
        if (serving.isCompletedExceptionally()) {
            return CompletableFuture.failedFuture(ClusterException.of(serving.handle((lease, e) -> e).join()));
        }
        serving.thenAccept(Lease::close);
        return change.apply(p);
    }

    /** Of a peer that is no member yet: those that it has heard of. */
    @Override
    public List<PeerId> peers() {
        RaftPeer p = seat.peer();
        List<PeerId> members = p == null ? List.of() : p.peers();
        return members.isEmpty() ? List.of(node.id()) : members;
    }

    @Override
    public Optional<PeerId> leader() {
        RaftPeer p = seat.peer();
        return p == null ? Optional.empty() : p.leader();
    }

    @Override
    public CompletionStage<Void> addPeer(PeerId peer) {
        RaftPeer p = seat.peer();
        return p == null ? CompletableFuture.failedFuture(seat.why()) : p.ties().add(peer);
    }

    @Override
    public CompletionStage<Void> rmPeer(PeerId peer) {
        RaftPeer p = seat.peer();
        return p == null ? CompletableFuture.failedFuture(seat.why()) : p.remove(peer);
    }

    @Override
    public CompletionStage<Void> join(Collection<PeerId> members, Supplier<? extends CompletionStage<?>> ask) {
        return seat.join(members, ask);
    }

    @Override
    public Optional<LogStatus> log() {
        return Optional.ofNullable(seat.peer()).map(RaftPeer::log);
    }

    @Override
    public boolean isReady() {
        RaftPeer p = seat.peer();
        return p != null && p.isReady();
    }

    @Override
    public Optional<String> obstacle() {
        RaftPeer p = seat.peer();
        return p == null ? Optional.of(seat.why().getMessage()) : p.obstacle();
    }

    @Override
    public Optional<String> reasonToKeep(Cid cid) {
        return seat.reasonToKeep(cid);
    }

    @Override
    public Optional<PinsetComparison> pinsetComparison() {
        return comparisons.last();
    }

    @Override
    public CompletionStage<Void> refetch(PeerId source) {
        RaftPeer p = seat.peer();
        return p == null ? CompletableFuture.failedFuture(seat.why()) : p.comparer().refetch(source);
    }

    @Override
    public List<FormerPins> formerPins() {
        return former.summaries();
    }

    @Override
    public CompletionStage<Void> releaseFormerPins() {
        return seat.releaseFormerPins();
    }

    @Override
    public void collect(MetricSink sink) {
        comparisons.collect(sink);
        sink.gauge("holdfast_pinset_former_pins", "Pins of a former pinset whose content waits for a confirmation.",
                formerPins().stream().mapToLong(FormerPins::count).sum());
    }

    /** Trusts only members. IPFS Cluster's raft differs: it trusts every peer that has the secret. */
    @Override
    public boolean isTrusted(PeerId other) {
        RaftPeer p = seat.peer();
        return peers().contains(other) || p != null && p.ties().isJoining(other);
    }

    @Override
    public CompletionStage<Boolean> checkTrust(PeerId other) {
        RaftPeer p = seat.peer();
        return p == null || p.leads() ? CompletableFuture.completedFuture(isTrusted(other)) : memberCheck.check(other);
    }

    /** Does not wait for an election, because a waiting call delays a stop of this consensus. */
    private CompletionStage<Void> catchUp() {
        return leader().isPresent() ? waitForSync()
                : CompletableFuture.failedFuture(new ClusterException.NotReady("there is no leader", RETRY_AFTER));
    }

    /** Whether this peer is the one that leads. */
    boolean leads() {
        RaftPeer p = seat.peer();
        return p != null && p.leads();
    }

    /** The first entry that is left in the log; 0 = none has gone, or it is stopped. */
    long firstEntry() {
        RaftPeer p = seat.peer();
        return p == null ? 0 : p.firstEntry();
    }

    /** Whether it is stopped, and nothing of it goes on in the background any more. */
    boolean hasEnded() {
        return seat.hasEnded();
    }
}
