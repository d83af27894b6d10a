package io.holdfast.tracker.durable.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.StatusQuery;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.event.EventListener;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.ChangeCursor;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStores;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.spi.tracker.Sweep;
import io.holdfast.tracker.engine.PinsetVersion;
import io.holdfast.tracker.engine.QueueTracker;
import io.holdfast.tracker.engine.listing.PagedFeed;
import io.holdfast.tracker.engine.listing.PinsetListing;
import io.holdfast.tracker.engine.listing.StatusListing;
import io.holdfast.tracker.engine.operation.PinOperation;
import io.holdfast.tracker.engine.operation.PinOperation.Kind;
import io.holdfast.tracker.engine.operation.PinOperation.Phase;
import io.holdfast.tracker.engine.operation.TrackedPin;
import io.holdfast.tracker.engine.setup.DaemonLimits;
import io.holdfast.tracker.engine.setup.QueueLimits;
import io.holdfast.tracker.engine.setup.TrackerSetup;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the status of each CID in the peer's own store, retries by itself what failed, and compares itself with the daemon now and
 * then. Only what is worked on is in memory.
 */
@Component(service = PinTracker.class, configurationPid = {QueueLimits.PID, DaemonLimits.PID, RetryPolicy.PID},
        property = {Parts.VARIANT + "=durable", Parts.RESOURCE + "=tracker/durable", "service.ranking:Integer=100"})
public final class DurablePinTracker extends QueueTracker {
    private static final Logger LOG = LoggerFactory.getLogger(DurablePinTracker.class);
    private static final int UNPINS = 4;
    /** A JVM that has just started takes so long to be at ease. */
    private static final long FIRST_ANSWERS_MILLIS = 1000;
    private static final int STEADY_BITS = TrackerStatus.PINNED.bit() | TrackerStatus.REMOTE.bit() | TrackerStatus.SHARDED.bit();

    private final OrderedStores stores;
    private final RetryPolicy retry;
    private final int window;
    private final long storeRetryMillis;
    /** Complete when the node has given its first answers, or this is closed. */
    private final CompletableFuture<Void> calm = new CompletableFuture<>();
    private final RetryScheduler scheduler;
    private volatile StatusCache statuses;
    private volatile boolean reconciled;
    private volatile StatusRecorder recorder;

    /** As a component. */
    @Activate
    public DurablePinTracker(@Reference Parts parts, @Reference Node node, @Reference OrderedStores stores, QueueLimits.Config limits,
            DaemonLimits.Config caution, RetryPolicy.Config retry) {
        this(TrackerSetup.of(node, parts, limits, caution), stores, RetryPolicy.of(retry), 10_000, 5_000, node.started());
    }

    /**
     * @param window           at most so many operations are in memory; more wait in the store
     * @param storeRetryMillis how often a store that failed is tried again
     */
    DurablePinTracker(TrackerSetup setup, OrderedStores stores, RetryPolicy retry, int window, long storeRetryMillis) {
        this(setup, stores, retry, window, storeRetryMillis, CompletableFuture.completedStage(null));
    }

    DurablePinTracker(TrackerSetup setup, OrderedStores stores, RetryPolicy retry, int window, long storeRetryMillis,
            CompletionStage<Void> nodeStarted) {
        super(setup, UNPINS, true, false);
        this.stores = stores;
        this.retry = retry;
        this.window = window;
        this.storeRetryMillis = storeRetryMillis;
        this.scheduler = new RetryScheduler(operations, state, self, steady, timer, io, window);
        if (nodeStarted.toCompletableFuture().isDone()) {
            calm.complete(null);
        } else {
            nodeStarted.thenRun(() -> timer.schedule(() -> calm.complete(null), FIRST_ANSWERS_MILLIS, TimeUnit.MILLISECONDS));
        }
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addListener(EventListener listener) {
        events.add(listener);
    }

    void removeListener(EventListener listener) {
        events.remove(listener);
    }

    @Override
    @Activate
    public void start() {
        try {
            statuses = new StatusCache(new StatusStore(stores), storeRetryMillis, this::compareAnew);
        } catch (IOException e) {
            throw new ClusterException.Internal("the tracker's store does not open: " + e.getMessage(), e);
        }
        try {
            recorder = new StatusRecorder(operations, statuses, scheduler, retry, window, this::readsChanges);
            statuses.start();
            start(recorder);
            scheduler.start(statuses, retry.sweep(), this::sweeping);
        } catch (RuntimeException e) {
            // a store left open would keep the next one out
            close();
            throw e;
        }
    }

    private void compareAnew() {
        CompletableFuture.runAsync(recorder::recount, io)
                .thenCompose(v -> reconcile())
                .whenComplete((v, e) -> {
                    if (e != null && isOpen()) {
                        LOG.warn("statuses were lost, and could not be found out anew: {}; trying again", e.toString());
                        scheduler.after(Duration.ofMillis(storeRetryMillis), this::compareAnew);
                    }
                });
    }

    @Override
    @Deactivate
    public void close() {
        super.close();
        // a comparison that waits is told so
        calm.complete(null);
        StatusCache open = statuses;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                LOG.warn("the tracker's store did not close well: {}", e.getMessage());
            }
        }
    }

    @Override
    public void track(Pin pin) {
        awaitRoom();
        super.track(pin);
    }

    @Override
    public void untrack(Cid cid) {
        awaitRoom();
        super.untrack(cid);
    }

    private void awaitRoom() {
        if (isOpen()) {
            statuses.awaitRoom();
        }
    }

    @Override
    public CompletionStage<Optional<Duration>> nextAttempt(Cid cid) {
        return CompletableFuture.supplyAsync(() -> Optional.ofNullable(isOpen() ? statuses.getTrouble(cid) : null)
                .filter(entry -> entry.status().isError() && entry.due() != 0)
                .map(entry -> Duration.ofMillis(Math.max(0, entry.due() - scheduler.now()))), io);
    }

    @Override
    protected TrackedPin known(Cid cid) {
        PinOperation op = operations.get(cid);
        if (op != null && op.isActive()) {
            return operations.known(op);
        }
        StoredStatus entry = isOpen() ? statuses.get(cid) : null;
        return entry == null ? null : known(cid, entry);
    }

    private TrackedPin known(Cid cid, StoredStatus entry) {
        TrackedPin known = entry.known(cid);
        return entry.status() == TrackerStatus.PIN_QUEUED ? known.withError(operations.waiting()) : known;
    }

    @Override
    protected List<TrackedPin> knownAfter(Cid after, int max) {
        return knownAfter(after, max, false);
    }

    private List<TrackedPin> knownAfter(Cid after, int max, boolean troubleOnly) {
        List<TrackedPin> out = new ArrayList<>();
        for (StatusCache.Item item : statuses.after(after, max, troubleOnly)) {
            PinOperation op = operations.get(item.cid());
            StoredStatus entry = item.entry();
            // an operation that ended since the store was read has left its word
            if (op == null && !entry.isSteady() && entry.due() == 0) {
                entry = statuses.get(item.cid());
            }
            // forgotten meanwhile: a place-holder, since a short list would be taken for the end
            out.add(op != null ? operations.known(op) : known(item.cid(), entry != null ? entry : item.entry()));
        }
        return out;
    }

    @Override
    protected void learn(Pin pin, TrackerStatus status, String error, boolean again) {
        recorder.found(pin, status, error, again, clock.millis());
    }

    @Override
    protected boolean remembersPinned() {
        return true;
    }

    @Override
    protected boolean keepsRemote() {
        return false;
    }

    /** Once everything was compared, what there is no entry of was never pinned by this peer. */
    @Override
    protected boolean mayHold(Cid cid) {
        return !reconciled || operations.get(cid) != null || statuses.get(cid) != null;
    }

    /** Who asks for one pin wants it tried again in earnest; a recovery of everything gives those that were given up one more try. */
    @Override
    protected int attemptsBefore(TrackedPin known, boolean all) {
        return known == null || !all ? 0 : known.attempts();
    }

    /** Goes on with the changes since the last one that is in the store. If the State does not know them any more, compares everything. */
    @Override
    public CompletionStage<Void> reconcile() {
        boolean read = isOpen() && statuses.bookmarks().lastChange() != null;
        return (read ? catchUp() : CompletableFuture.completedStage(false))
                .thenCompose(done -> done ? CompletableFuture.completedStage(null) : compareAll())
                .thenRun(() -> {
                    reconciled = true;
                    if (!statuses.bookmarks().wasCompared()) {
                        statuses.remember(TrackerBookmarks::compared);
                    }
                    checkDaemon();
                });
    }

    /** The ID of the daemon that the stored statuses describe, or null if it is not known yet. */
    String comparedDaemon() {
        return statuses.bookmarks().daemon();
    }

    /** Another daemon than the last one need not have what the store says: it is compared at once. */
    private void checkDaemon() {
        ipfs.call(IpfsConnector::id).thenAccept(answer -> {
            String last = comparedDaemon();
            if (answer.id() == null || answer.id().toString().equals(last)) {
                return;
            }
            (last == null ? CompletableFuture.completedStage(true) : sweeping()).thenAccept(done -> {
                if (isOpen() && (last == null || sweep().phase() == Sweep.Phase.DONE)) {
                    statuses.remember((bookmarks, store) -> bookmarks.sawDaemon(store, answer.id().toString()));
                }
            });
        });
    }

    /**
     * Reads all pins, and a start needs the processor: so it waits until the node has started and has given its first answers. Not so
     * with a store that has never been compared: what the daemon has and such a store does not know would stay there, if it left the
     * pinset before a kill.
     */
    private CompletionStage<Void> compareAll() {
        return isOpen() && statuses.bookmarks().wasCompared() ? calm.thenCompose(v -> super.reconcile()) : super.reconcile();
    }

    @Override
    protected boolean storesChanges() {
        return true;
    }

    @Override
    protected ChangeCursor lastChange() {
        return statuses.bookmarks().lastChange();
    }

    @Override
    protected void sawChange(ChangeCursor cursor) {
        statuses.remember((bookmarks, store) -> bookmarks.sawChange(store, cursor));
    }

    @Override
    protected List<TrackedPin> unfinishedAfter(Cid after, int max) {
        return knownAfter(after, max, true);
    }

    @Override
    protected PinsetVersion lastPinset() {
        return statuses.bookmarks().lastPinset();
    }

    @Override
    protected void sawPinset(PinsetVersion pinset) {
        statuses.remember((bookmarks, store) -> bookmarks.sawPinset(store, pinset));
    }

    @Override
    public Feed<PinInfo> statusAll(StatusQuery query) {
        if (!isOpen() || query.statuses().isAll() || (query.statuses().bits() & STEADY_BITS) != 0) {
            return new PagedFeed<>(PinsetListing.of(state, self, this::knownAfter, this::known, query), io);
        }
        StatusListing troubled = new StatusListing((after, max) -> knownAfter(after, max, true), query.statuses(), this::described);
        return listed(troubled.from(query.after()), query);
    }

    /** Of what this peer has, by its store; the rest of the pinset is for others. Until all was compared once, everything is looked at. */
    @Override
    public CompletionStage<Map<TrackerStatus, Long>> counts() {
        if (!reconciled || !isOpen() || !heldUnpins().isEmpty()) {
            return super.counts();
        }
        return CompletableFuture.supplyAsync(this::tallied, io)
                .thenCompose(counts -> counts == null ? super.counts() : CompletableFuture.completedFuture(counts));
    }

    private Map<TrackerStatus, Long> tallied() {
        long pins = state.get(State::count);
        Map<TrackerStatus, Long> counts = statuses.counts();
        if (counts == null) {
            return null;
        }
        // the store has them as they were queued
        for (PinOperation op : operations.after(null, Integer.MAX_VALUE)) {
            if (op.phase() == Phase.RUNNING && op.kind() != Kind.REMOTE) {
                counts.merge(op.kind() == Kind.PIN ? TrackerStatus.PIN_QUEUED : TrackerStatus.UNPIN_QUEUED, -1L, Long::sum);
                counts.merge(op.kind() == Kind.PIN ? TrackerStatus.PINNING : TrackerStatus.UNPINNING, 1L, Long::sum);
            }
        }
        counts.remove(TrackerStatus.REMOTE);
        long here = counts.entrySet().stream().filter(e -> !isUnpin(e.getKey())).mapToLong(Map.Entry::getValue).sum();
        counts.put(TrackerStatus.REMOTE, pins - here);
        counts.values().removeIf(n -> n <= 0);
        return counts;
    }

    private static boolean isUnpin(TrackerStatus status) {
        return status == TrackerStatus.UNPIN_QUEUED || status == TrackerStatus.UNPINNING || status == TrackerStatus.UNPIN_ERROR
                || status == TrackerStatus.UNPINNED;
    }
}
