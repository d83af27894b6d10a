package io.holdfast.keeper.internal;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.keeper.internal.loop.CidActivity;
import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.loop.KeeperLoop;
import io.holdfast.keeper.internal.loop.KeeperPeer;
import io.holdfast.keeper.internal.release.AddProtection;
import io.holdfast.keeper.internal.release.ConnectorGate;
import io.holdfast.keeper.internal.release.CopyConfirmer;
import io.holdfast.keeper.internal.release.ForcedReleases;
import io.holdfast.keeper.internal.release.HandOver;
import io.holdfast.keeper.internal.release.PinsetSyncCheck;
import io.holdfast.keeper.internal.release.ProofCollector;
import io.holdfast.keeper.internal.release.ReleaseAttempts;
import io.holdfast.keeper.internal.release.ReleasePolicy;
import io.holdfast.keeper.internal.release.ReleaseQueue;
import io.holdfast.keeper.internal.release.ShardProofs;
import io.holdfast.keeper.internal.rpc.KeeperMethods;
import io.holdfast.keeper.internal.rpc.KeeperRpc;
import io.holdfast.keeper.internal.store.CopyStore;
import io.holdfast.keeper.internal.verify.CopyVerifier;
import io.holdfast.keeper.internal.verify.DaemonRecheck;
import io.holdfast.keeper.internal.verify.DamageLog;
import io.holdfast.keeper.internal.verify.PinVerification;
import io.holdfast.keeper.internal.verify.RepairRetries;
import io.holdfast.keeper.internal.verify.Scrubber;
import io.holdfast.keeper.internal.verify.TrackerWatch;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.copy.ConnectorGuard;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.copy.KeeperStatus;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.event.EventListener;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.rpc.Rpc;
import io.holdfast.spi.rpc.RpcEndpoint;
import io.holdfast.spi.store.OrderedStores;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keeper of one peer: it connects the store, the release rules and the verifications. All its work runs on one scheduler. */
@NullMarked
public final class Keeper implements CopyKeeper, RpcEndpoint, EventListener, MetricSource, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Keeper.class);
    private static final Duration SHORT_CALL = Duration.ofSeconds(15);
    private static final long TICK_MILLIS = 1000;
    private static final KeeperStatus NO_KEEPER = new KeeperStatus(0, 0, "", new KeeperStatus.Scrub(null, null, false, 0, 0, 0, 0));

    private final KeeperContext context;
    private final KeeperLoop loop;
    private final KeeperRpc rpc;
    private final PinsetSyncCheck catchUp;
    private final DamageLog damages;
    private final TrackerWatch statuses;
    private final CopyVerifier verifier;
    private final ReleaseQueue queue;
    private final ConnectorGate gate;
    private final AddProtection adds;
    private final HandOver handOver;
    private final DaemonRecheck recheck;
    private final KeeperReports reports;
    private final List<Runnable> everySecond;
    private final List<AutoCloseable> subscriptions = new ArrayList<>();

    /**
     * What a keeper runs on.
     *
     * @param network null while there is none
     * @param thread  exactly one thread; the caller ends it after {@link #close}
     * @param hasRoom whether the disk has enough room to open the store again after a failed write
     */
    public record Setup(PeerId self, Parts parts, OrderedStores stores, Supplier<@Nullable Rpc> network, EventListener events,
            Supplier<KeeperConfig> config, ScheduledExecutorService thread, Clock clock, BooleanSupplier hasRoom) {}

    /** Opens the store. */
    public Keeper(Setup setup) {
        loop = new KeeperLoop(setup.thread(), setup.clock());
        CopyStore store = new CopyStore(setup.stores());
        context = new KeeperContext(KeeperPeer.of(setup.self(), setup.parts()), loop, store, new CidActivity(loop, store.doubts()));
        rpc = new KeeperRpc(setup.self(), loop, setup.network());
        catchUp = new PinsetSyncCheck(context.peer(), loop);
        damages = new DamageLog(context, setup.events());
        statuses = new TrackerWatch(context, damages);
        verifier = new CopyVerifier(context, damages);
        ReleasePolicy policy = new ReleasePolicy(context.peer(), loop, catchUp, () -> setup.config().get().retention(),
                store.kept().count() > 0);
        ReleaseAttempts attempts =
                new ReleaseAttempts(context, policy, new ShardProofs(context, policy, new ProofCollector(context, rpc)), verifier);
        queue = new ReleaseQueue(context, attempts);
        gate = new ConnectorGate(context, policy, queue, verifier);
        handOver = new HandOver(context, policy, queue, catchUp);
        recheck = new DaemonRecheck(context);
        adds = new AddProtection(context, policy, queue, verifier);
        Scrubber scrubber = new Scrubber(context, verifier, queue::keep, setup.config());
        reports = new KeeperReports(context, scrubber, handOver);
        everySecond = List.of(() -> store.maintain(setup.hasRoom()), this::catchUp, queue::tick, adds::tick, scrubber::tick, recheck::tick,
                new RepairRetries(context, damages)::tick, () -> context.activity().endDoubts().forEach(damages::tellTracker));
        servePeers(new CopyConfirmer(context, policy, verifier));
        serveOperators(scrubber, new ForcedReleases(context, attempts));
    }

    private void servePeers(CopyConfirmer confirmer) {
        rpc.serve(KeeperMethods.CONFIRM, confirmer::confirm);
        rpc.serve(KeeperMethods.PROTECT, request -> context.peer()
                .daemon(daemon -> loop.call(() -> adds.protect(daemon, request.pin(), request.add()))));
        rpc.serve(KeeperMethods.SETTLE, request -> done(() -> adds.settle(request.cid(), request.add(), request.position())));
    }

    private void serveOperators(Scrubber scrubber, ForcedReleases forced) {
        rpc.serve(KeeperMethods.STATES, cids -> completedFuture(reports.records(cids)));
        rpc.serve(KeeperMethods.DAMAGED, page -> completedFuture(reports.damaged(page)));
        rpc.serve(KeeperMethods.KEPT, page -> completedFuture(reports.kept(page)));
        rpc.serve(KeeperMethods.STATUS, none -> completedFuture(reports.status()));
        rpc.serve(KeeperMethods.VERIFY, new PinVerification(context, verifier)::verify);
        rpc.serve(KeeperMethods.SCRUB, none -> done(scrubber::start));
        rpc.serve(KeeperMethods.RELEASE, selection -> forced.force(selection.cid()));
        rpc.serve(KeeperMethods.PURGE, none -> forced.purge());
    }

    private static CompletionStage<Boolean> done(Runnable work) {
        work.run();
        return completedFuture(true);
    }

    /** Begins to work. */
    public void start() {
        subscriptions.add(context.peer().state().onServing(state -> restartCatchUp()));
        subscriptions.add(context.peer().consensus().onServing(consensus -> restartCatchUp()));
        subscriptions.add(context.peer().ipfs().onServing(daemon -> context.activity().cancelAll()));
        loop.after(TICK_MILLIS, this::tick);
    }

    private void restartCatchUp() {
        catchUp.reset();
        loop.run(this::catchUp);
    }

    private void catchUp() {
        catchUp.advance(queue::tick);
    }

    private void tick() {
        loop.after(TICK_MILLIS, this::tick);
        everySecond.forEach(loop::attempt);
    }

    @Override
    public void close() {
        for (AutoCloseable subscription : subscriptions) {
            try {
                subscription.close();
            } catch (Exception e) {
                LOG.debug("could not stop watching a part", e);
            }
        }
        loop.stop();
        context.store().close();
    }

    @Override
    public void happened(Event event) {
        if (event.kind() == EventKind.IPFS_UP) {
            context.activity().cancelAll();
            loop.run(recheck::request);
        } else if (event.kind() == EventKind.STATUS) {
            statuses.statusChanged(event);
        }
    }

    @Override
    public List<RpcEndpoint.Handler<?, ?>> handlers() {
        return rpc.handlers();
    }

    @Override
    public void collect(MetricSink sink) {
        reports.collect(sink);
        verifier.collect(sink);
        damages.collect(sink);
    }

    @Override
    public CompletionStage<List<CopyRecord>> records(PeerId peer, List<Cid> cids) {
        return rpc.call(peer, KeeperMethods.STATES, cids, SHORT_CALL,
                () -> completedFuture(cids.stream().map(CopyRecord::unknown).toList()));
    }

    @Override
    public CompletionStage<List<CopyRecord>> damaged(PeerId peer, @Nullable Cid after, int max) {
        return rpc.call(peer, KeeperMethods.DAMAGED, new KeeperMethods.Page(after, max), SHORT_CALL, () -> completedFuture(List.of()));
    }

    @Override
    public CompletionStage<List<CopyRecord>> kept(PeerId peer, @Nullable Cid after, int max) {
        return rpc.call(peer, KeeperMethods.KEPT, new KeeperMethods.Page(after, max), SHORT_CALL, () -> completedFuture(List.of()));
    }

    @Override
    public CompletionStage<KeeperStatus> status(PeerId peer) {
        return rpc.call(peer, KeeperMethods.STATUS, true, SHORT_CALL, () -> completedFuture(NO_KEEPER));
    }

    @Override
    public CompletionStage<CopyRecord> verify(PeerId peer, Cid cid) {
        return rpc.call(peer, KeeperMethods.VERIFY, cid, KeeperRpc.LONG_CALL);
    }

    @Override
    public CompletionStage<Void> startScrub(PeerId peer) {
        return rpc.call(peer, KeeperMethods.SCRUB, true, SHORT_CALL).thenAccept(begun -> {});
    }

    @Override
    public CompletionStage<Long> forceRelease(PeerId peer, @Nullable Cid cid) {
        return rpc.call(peer, KeeperMethods.RELEASE, new KeeperMethods.Selection(cid), KeeperRpc.LONG_CALL, () -> completedFuture(0L));
    }

    @Override
    public CompletionStage<Long> purge(PeerId peer) {
        return rpc.call(peer, KeeperMethods.PURGE, true, KeeperRpc.LONG_CALL, () -> completedFuture(0L));
    }

    @Override
    public CompletionStage<Boolean> protect(PeerId peer, Pin pin, long add) {
        return rpc.call(peer, KeeperMethods.PROTECT, new KeeperMethods.Protect(KeeperPeer.slim(pin), add), KeeperRpc.LONG_CALL,
                () -> completedFuture(false));
    }

    @Override
    public CompletionStage<Boolean> protectLocally(IpfsConnector daemon, Pin pin, long add) {
        return loop.call(() -> adds.protect(GuardedConnector.unguarded(daemon), pin, add)).thenApply(isProtected -> {
            if (GuardedConnector.isRetired(daemon)) {
                loop.run(() -> adds.settle(pin.cid(), add, 0));
                throw new ClusterException.NotReady("the IPFS connector was switched during the add", Duration.ofSeconds(1));
            }
            return isProtected;
        });
    }

    @Override
    public CompletionStage<Void> settle(PeerId peer, Cid cid, long add, long position) {
        return rpc.call(peer, KeeperMethods.SETTLE, new KeeperMethods.Settle(cid, add, position), SHORT_CALL, () -> completedFuture(true))
                .thenAccept(settled -> {});
    }

    @Override
    public void setLeaving(boolean isLeaving) {
        handOver.setLeaving(isLeaving);
    }

    @Override
    public CompletionStage<String> checkHandOver() {
        return context.peer().ipfs().call(daemon -> loop.call(() -> completedFuture(handOver.advance(daemon))));
    }

    @Override
    public ConnectorGuard guard() {
        return gate;
    }
}
