package io.holdfast.tracker.engine;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.StatusQuery;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventListeners;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.RepoCapacity;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.ChangeCursor;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.tracker.HeldUnpins;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.spi.tracker.Sweep;
import io.holdfast.tracker.engine.listing.PagedFeed;
import io.holdfast.tracker.engine.operation.OperationRunner;
import io.holdfast.tracker.engine.operation.OperationStore;
import io.holdfast.tracker.engine.operation.OperationTracker;
import io.holdfast.tracker.engine.operation.PinOperation.Kind;
import io.holdfast.tracker.engine.operation.TrackedPin;
import io.holdfast.tracker.engine.setup.QueueLimits;
import io.holdfast.tracker.engine.setup.TrackerSetup;
import io.holdfast.tracker.engine.setup.TrackerThreads;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;

/** A pin tracker over queues of operations. The variants differ in what they remember of a CID when its operation has ended. */
public abstract class QueueTracker implements PinTracker, MetricSource, AutoCloseable {
    private static final StatusFilter TROUBLED =
            StatusFilter.of(TrackerStatus.PIN_ERROR, TrackerStatus.UNPIN_ERROR, TrackerStatus.UNEXPECTEDLY_UNPINNED);

    protected final PeerId self;
    protected final Part<State> state;
    protected final Part<IpfsConnector> ipfs;
    protected final QueueLimits limits;
    protected final Clock clock;
    /** For waits and retries: it does not jump when the system's clock is set. */
    protected final Clock steady;
    protected final ScheduledExecutorService timer;
    protected final ExecutorService io = TrackerThreads.io();
    protected final EventListeners events = new EventListeners();
    protected final OperationTracker operations;
    protected final Path folder;
    private final OperationRunner runner;
    private final PinStatusReader statuses = new PinStatusReader(this);
    private final PinRecovery recovery = new PinRecovery(this);
    private final DaemonSweeper sweeper;
    private final UnpinGuard guard = new UnpinGuard(this);
    private final ChangeReader changes = new ChangeReader(this);
    private volatile PinsetVersion lastPinset;
    private volatile boolean open;
    private AutoCloseable states = () -> {};

    /**
     * @param unpins          unpin operations at the same time
     * @param waitsForDaemon  whether operations wait for a daemon that is away, rather than fail
     * @param keepsOperations whether the operations are what is known of the pins, and listed
     */
    protected QueueTracker(TrackerSetup setup, int unpins, boolean waitsForDaemon, boolean keepsOperations) {
        self = setup.self();
        state = setup.parts().part(State.class);
        ipfs = setup.parts().part(IpfsConnector.class);
        limits = setup.queueLimits();
        clock = setup.clock();
        steady = setup.steady();
        timer = setup.timer();
        folder = setup.folder();
        operations = new OperationTracker(limits, clock, events, keepsOperations);
        runner = new OperationRunner(operations, setup, unpins, waitsForDaemon);
        sweeper = new DaemonSweeper(this, setup.daemonLimits().sweepRate());
    }

    /** Begins to work. */
    public abstract void start();

    /** Begins to work, and tells this store of the operations. */
    protected final void start(OperationStore store) {
        operations.recordTo(store);
        runner.start();
        states = state.onServing(s -> changes.stateChanged());
        open = true;
        guard.watch();
    }

    /** Ends all work within two seconds; idempotent. */
    @Override
    public void close() {
        open = false;
        sweeper.stop();
        TrackerThreads.close(states);
        runner.close();
        TrackerThreads.end(timer);
        TrackerThreads.end(io);
    }

    /** Notes what was found out, as {@link #learn}, and tells of it. */
    void found(Pin pin, TrackerStatus status, String error, boolean retry) {
        learn(pin, status, error, retry);
        if (!events.isEmpty()) {
            events.happened(Event.status(clock.instant(), pin.cid(), status, error));
        }
    }

    /** Figures that IPFS Cluster has too, by its names, and ours. */
    @Override
    public void collect(MetricSink sink) {
        sink.gauge("ipfscluster_pins_pin_queued", "Current number of pins queued for pinning", queueSize());
        sink.gauge("holdfast_tracker_held_unpins", "Unpins that wait for an operator to confirm the pinset.", guard.held().count());
        runner.collect(sink);
    }

    /** What is known of this CID, an operation included; null = nothing. */
    protected abstract TrackedPin known(Cid cid);

    /** What is known of the CIDs after this one (null: from the first), ascending, at most so many. */
    protected abstract List<TrackedPin> knownAfter(Cid after, int max);

    /**
     * Takes note of a status that was found out rather than worked for. Under the lock of the operations, none being under way.
     *
     * @param retry whether to work on it without being asked
     */
    protected abstract void learn(Pin pin, TrackerStatus status, String error, boolean retry);

    /** Whether a pin that nothing is known of has never been tracked; otherwise: is not in trouble. */
    protected abstract boolean remembersPinned();

    /** Whether a pin for other peers stays known when the daemon has unpinned it; otherwise one that is known is still to be unpinned. */
    protected boolean keepsRemote() {
        return true;
    }

    /** Whether the daemon must be told to unpin what is for other peers. */
    protected boolean mayHold(Cid cid) {
        return true;
    }

    /** The attempts to count from when recovering; -1 = on from what the operation says. */
    protected int attemptsBefore(TrackedPin known, boolean all) {
        return -1;
    }

    /** What recovering everything has to look at. */
    protected Feed<PinInfo> troubled() {
        return statusAll(TROUBLED);
    }

    @Override
    public final Feed<PinInfo> statusAll(StatusFilter filter) {
        return statusAll(StatusQuery.of(filter));
    }

    @Override
    public final Feed<PinInfo> statusAll(StatusFilter filter, Cid after) {
        return statusAll(StatusQuery.of(filter).after(after));
    }

    @Override
    public abstract Feed<PinInfo> statusAll(StatusQuery query);

    /** What this list gives of the pins that are asked for. */
    protected Feed<PinInfo> listed(PagedFeed.Source<PinInfo> list, StatusQuery query) {
        Feed<PinInfo> all = new PagedFeed<>(list, io);
        return query.isOfAllPins() ? all : Feeds.map(all, i -> query.matches(i) ? i : null);
    }

    @Override
    public void track(Pin pin) {
        requireOpen();
        if (pin.type() == PinType.META) {
            operations.submit(Kind.SHARDED, pin);
        } else if (!pin.remoteFor(self)) {
            operations.submit(Kind.PIN, pin);
        } else if (mayHold(pin.cid())) {
            operations.submit(Kind.REMOTE, pin);
        }
        changes.handedIn(pin.cid());
    }

    @Override
    public void untrack(Cid cid) {
        requireOpen();
        operations.submit(Kind.UNPIN, Pin.of(cid, PinOptions.DEFAULT));
        changes.handedIn(cid);
    }

    @Override
    public long queueSize() {
        return operations.queuedPins();
    }

    @Override
    public long freeSpace(RepoCapacity capacity) {
        return runner.freeSpace(capacity);
    }

    @Override
    public CompletionStage<PinInfo> status(Cid cid) {
        return statuses.status(cid);
    }

    @Override
    public CompletionStage<PinInfo> sync(Cid cid) {
        return statuses.sync(cid);
    }

    @Override
    public Feed<PinInfo> syncAll() {
        return new PagedFeed<>(new DaemonComparison(this, false), io);
    }

    @Override
    public Sweep sweep() {
        return sweeper.state();
    }

    @Override
    public void startSweep() {
        requireOpen();
        sweeper.start();
    }

    @Override
    public void stopSweep() {
        sweeper.stop();
    }

    /** As {@link #startSweep}; completes at its end, with whether it is not to be made up for. */
    protected CompletionStage<Boolean> sweeping() {
        return sweeper.start();
    }

    @Override
    public CompletionStage<PinInfo> recover(Cid cid) {
        return recovery.one(cid);
    }

    @Override
    public Feed<PinInfo> recoverAll() {
        return recovery.all();
    }

    @Override
    public CompletionStage<Void> reconcile() {
        return compare(false);
    }

    @Override
    public HeldUnpins heldUnpins() {
        return guard.held();
    }

    @Override
    public CompletionStage<Void> releaseUnpins() {
        return compare(true);
    }

    /** The pinset that this tracker has agreed with last; null = none that it remembers. */
    protected PinsetVersion lastPinset() {
        return lastPinset;
    }

    /** Remembers that this tracker has agreed with this pinset, for as long as what it knows of the pins. */
    protected void sawPinset(PinsetVersion pinset) {
        lastPinset = pinset;
    }

    /** Whether this tracker stores how far it has read the changes of the pinset, so that it can go on from there. */
    protected boolean storesChanges() {
        return false;
    }

    /** How far it has read them; null = that is not known. */
    protected ChangeCursor lastChange() {
        return null;
    }

    /** Stores how far it has read them, after all that it knows of the pins. */
    protected void sawChange(ChangeCursor cursor) {
        // stores nothing
    }

    /** Whether a later tracker will find all changes that are handed in now, though this one is killed before it writes anything. */
    protected final boolean readsChanges() {
        return changes.isFollowing();
    }

    /** What is known and not as it should be, after this CID (null: from the first), ascending, at most so many. */
    protected List<TrackedPin> unfinishedAfter(Cid after, int max) {
        return knownAfter(after, max);
    }

    /** Handles the changes of the pinset since the last one that was stored. @return false if they are not known: all has to be compared */
    protected CompletionStage<Boolean> catchUp() {
        try {
            return CompletableFuture.supplyAsync(changes::catchUp, io);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(PagedFeed.stopped());
        }
    }

    PinsetVersion pinset() {
        return state.get(PinsetVersion::of);
    }

    private CompletionStage<Void> compare(boolean confirmed) {
        try {
            return CompletableFuture.runAsync(() -> compareAll(confirmed), io);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(PagedFeed.stopped());
        }
    }

    private void compareAll(boolean confirmed) {
        Optional<ChangeCursor> before = storesChanges() ? state.get(State::lastChange) : Optional.empty();
        if (new PinsetComparison(this, guard, confirmed).run()) {
            before.ifPresent(changes::compared);
        }
    }

    /** A status without a history. */
    protected PinInfo info(Pin pin, TrackerStatus status, Instant since, String error) {
        return PinInfo.of(pin, self, PinInfoShort.of(status, since, error));
    }

    protected boolean isOpen() {
        return open;
    }

    private void requireOpen() {
        if (!open) {
            throw PagedFeed.stopped();
        }
    }

    static String text(Throwable e) {
        Throwable cause = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
        return cause instanceof ClusterException ? cause.getMessage() : cause.toString();
    }

    /** The status for clients. May read the State. */
    protected final PinInfo described(TrackedPin known) {
        return known.info(known.lacksPin() ? state.get(s -> s.get(known.cid())).orElse(null) : null, self);
    }
}
