package io.holdfast.tracker.stateless.internal;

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
import io.holdfast.tracker.engine.listing.DaemonListing;
import io.holdfast.tracker.engine.listing.StatusListing;
import io.holdfast.tracker.engine.operation.PinOperation;
import io.holdfast.tracker.engine.operation.PinOperation.Kind;
import io.holdfast.tracker.engine.operation.PinOperation.Phase;
import io.holdfast.tracker.engine.operation.TrackedPin;
import io.holdfast.tracker.engine.setup.DaemonLimits;
import io.holdfast.tracker.engine.setup.QueueLimits;
import io.holdfast.tracker.engine.setup.TrackerSetup;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Remembers what runs and what failed, and asks the daemon for all else at each listing. Source: IPFS Cluster's pintracker/stateless.
 * Differs: a full list also has direct pins right, and the unpin operations in it.
 */
@Component(service = PinTracker.class, configurationPid = {QueueLimits.PID, DaemonLimits.PID},
        property = {Parts.VARIANT + "=stateless", "service.ranking:Integer=20"})
public final class StatelessPinTracker extends QueueTracker {
    private static final int ASK_PINSET = TrackerStatus.PINNED.bit() | TrackerStatus.UNEXPECTEDLY_UNPINNED.bit()
            | TrackerStatus.SHARDED.bit() | TrackerStatus.REMOTE.bit();
    private static final int ASK_DAEMON = TrackerStatus.PINNED.bit() | TrackerStatus.UNEXPECTEDLY_UNPINNED.bit();

    /** As a component. */
    @Activate
    public StatelessPinTracker(@Reference Parts parts, @Reference Node node, QueueLimits.Config limits, DaemonLimits.Config caution) {
        this(TrackerSetup.of(node, parts, limits, caution));
    }

    StatelessPinTracker(TrackerSetup setup) {
        super(setup, 1, false, true);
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
        start(StatelessPinTracker::isKept);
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
        return op.phase() == Phase.FAILED && op.kind() != Kind.SHARDED || op.isActive();
    }

    @Override
    protected boolean remembersPinned() {
        return false;
    }

    @Override
    protected void learn(Pin pin, TrackerStatus status, String error, boolean retry) {
        // an error that is none any more is all there is to move
        if (error.isEmpty()) {
            operations.forget(pin.cid());
        }
    }

    @Override
    public Feed<PinInfo> statusAll(StatusQuery query) {
        StatusFilter filter = query.statuses();
        if (!filter.isAll() && (filter.bits() & ASK_PINSET) == 0) {
            return listed(new StatusListing(this::knownAfter, filter, this::described).from(query.after()), query);
        }
        boolean ask = filter.isAll() || (filter.bits() & ASK_DAEMON) != 0;
        return listed(new DaemonListing(state, ask ? ipfs : null, folder, self, this::knownAfter, filter), query);
    }
}
