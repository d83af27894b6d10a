package io.holdfast.tracker.map.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.StatusQuery;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.event.EventListener;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.tracker.PinTracker;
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
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Keeps each pin's last operation in memory, so that listings ask nobody. */
@Component(service = PinTracker.class, configurationPid = {QueueLimits.PID, DaemonLimits.PID},
        property = {Parts.VARIANT + "=map", "service.ranking:Integer=50"})
public final class MapPinTracker extends QueueTracker {
    private static final int UNPINS = 4;

    /** Whether the table has all that is pinned. */
    private volatile boolean reconciled;

    /** As a component. */
    @Activate
    public MapPinTracker(@Reference Parts parts, @Reference Node node, QueueLimits.Config limits, DaemonLimits.Config caution) {
        this(TrackerSetup.of(node, parts, limits, caution));
    }

    MapPinTracker(TrackerSetup setup) {
        super(setup, UNPINS, true, true);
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
        start(MapPinTracker::isKept);
    }

    @Override
    @Deactivate
    public void close() {
        super.close();
    }

    @Override
    protected TrackedPin known(Cid cid) {
        PinOperation op = operations.get(cid);
        return op == null ? null : operations.known(op);
    }

    @Override
    protected List<TrackedPin> knownAfter(Cid after, int max) {
        return operations.after(after, max).stream().map(operations::known).toList();
    }

    private static boolean isKept(PinOperation op) {
        return op.kind() != Kind.UNPIN || op.phase() == Phase.FAILED;
    }

    @Override
    protected boolean remembersPinned() {
        return true;
    }

    @Override
    protected void learn(Pin pin, TrackerStatus status, String error, boolean retry) {
        switch (status) {
            case PINNED -> operations.settle(Kind.PIN, Phase.DONE, pin, "");
            case UNEXPECTEDLY_UNPINNED -> operations.settle(Kind.PIN, Phase.LOST, pin, error);
            case REMOTE -> operations.settle(Kind.REMOTE, Phase.DONE, pin, "");
            case SHARDED -> operations.settle(Kind.SHARDED, Phase.DONE, pin, "");
            case UNPINNED -> operations.forget(pin.cid());
            case UNDEFINED, CLUSTER_ERROR, PIN_ERROR, UNPIN_ERROR, PINNING, UNPINNING, PIN_QUEUED, UNPIN_QUEUED ->
                throw new IllegalArgumentException(status + " is nothing to learn");
        }
    }

    @Override
    protected Feed<PinInfo> troubled() {
        return new PagedFeed<>(new StatusListing((after, max) -> operations.troubledAfter(after, max).stream().map(operations::known).toList(),
                StatusFilter.ALL, this::described), io);
    }

    @Override
    public CompletionStage<Void> reconcile() {
        return super.reconcile().whenComplete((v, e) -> {
            if (e == null) {
                reconciled = true;
            }
        });
    }

    /** From memory, once that has everything; until then by the pinset, of which nothing may be missing. */
    @Override
    public Feed<PinInfo> statusAll(StatusQuery query) {
        if (!reconciled) {
            return new PagedFeed<>(PinsetListing.of(state, self, this::knownAfter, this::known, query), io);
        }
        return listed(new StatusListing(this::knownAfter, query.statuses(), this::described).from(query.after()), query);
    }
}
