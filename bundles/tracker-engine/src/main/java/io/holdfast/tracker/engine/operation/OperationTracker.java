package io.holdfast.tracker.engine.operation;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventListeners;
import io.holdfast.spi.stream.HeapSize;
import io.holdfast.tracker.engine.operation.PinOperation.Kind;
import io.holdfast.tracker.engine.operation.PinOperation.Phase;
import io.holdfast.tracker.engine.setup.QueueLimits;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The operations, at most one for each CID, and the queues they wait in. Looking one up takes no lock; every change is made under
 * {@link #lock}, which is never held over a call to the daemon or the State.
 */
public final class OperationTracker {
    /** IPFS Cluster's text. */
    static final String FULL = "pin/unpin operation queue is full. Try increasing max_pin_queue_size";
    private static final int BYTES_PER_OPERATION = 2048;

    final Object lock = new Object();
    private final OperationTable table;
    private final List<SubmissionWatch> watches = new ArrayList<>();
    private final OperationQueue priority = new OperationQueue();
    private final OperationQueue normal = new OperationQueue();
    private final OperationQueue unpins = new OperationQueue();
    private final QueueLimits limits;
    private final Clock clock;
    private final EventListeners events;
    private int pins;
    private int others;
    private OperationStore store = operation -> false;
    private Runnable work = () -> {};
    private Supplier<String> waiting = () -> "";
    private CancelledCallVerifier cancelledCalls;

    /**
     * @param events  are told of each new status, under the lock
     * @param ordered whether {@link #after} is how they are listed, piece by piece
     */
    public OperationTracker(QueueLimits limits, Clock clock, EventListeners events, boolean ordered) {
        this.table = new OperationTable(ordered);
        this.limits = limits;
        this.clock = clock;
        this.events = events;
    }

    /** Tells this store of the operations. To be called before the first one is submitted. */
    public void recordTo(OperationStore operationStore) {
        store = operationStore;
    }

    /** @param waiting why pins in the queues are not begun; empty = they are */
    void onWork(Runnable action, CancelledCallVerifier cancelledCalls, Supplier<String> waiting) {
        this.work = action;
        this.cancelledCalls = cancelledCalls;
        this.waiting = waiting;
    }

    /** Why pins that wait are not begun, as their error; empty = they are. */
    public String waiting() {
        return waiting.get();
    }

    /** A picture of this operation. */
    public TrackedPin known(PinOperation op) {
        TrackedPin known = op.known();
        return known.status() == TrackerStatus.PIN_QUEUED ? known.withError(waiting.get()) : known;
    }

    /** The operation of this CID, or null. */
    public PinOperation get(Cid cid) {
        return table.get(cid);
    }

    /** The operations after this CID (null: from the first), ascending, at most so many. */
    public List<PinOperation> after(Cid after, int max) {
        return table.after(after, max);
    }

    /** Those of them that have failed, or did not last. */
    public List<PinOperation> troubledAfter(Cid after, int max) {
        return table.troubledAfter(after, max);
    }

    /** Counts the waiting and running operations: either those that pin, or the others. A large pin counts as several operations. */
    public int active(boolean pinning) {
        synchronized (lock) {
            return pinning ? pins : others;
        }
    }

    private void count(PinOperation op, int change) {
        int room = change * (int) (1 + HeapSize.of(op.pin()) / BYTES_PER_OPERATION);
        if (op.kind() == Kind.PIN) {
            pins += room;
        } else {
            others += room;
        }
    }

    /** Pin operations that wait, in memory and in the store. */
    public long queuedPins() {
        synchronized (lock) {
            return priority.size() + normal.size() + store.waiting(true);
        }
    }

    /** Begins to note what is handed in. */
    public SubmissionWatch watch() {
        return watch(new SubmissionWatch(this, null));
    }

    /** Begins to note what is handed in for this CID: for as long as the daemon takes to answer. */
    public SubmissionWatch watch(Cid only) {
        return watch(new SubmissionWatch(this, only));
    }

    private SubmissionWatch watch(SubmissionWatch watch) {
        synchronized (lock) {
            watches.add(watch);
        }
        return watch;
    }

    void unwatch(SubmissionWatch watch) {
        synchronized (lock) {
            watches.remove(watch);
        }
    }

    /** Hands in what is to be done about this CID now, whatever was to be done before. */
    public void submit(Kind kind, Pin pin) {
        DaemonCall stale;
        synchronized (lock) {
            touch(pin.cid());
            stale = replace(kind, HeldPin.of(pin), -1, 0);
        }
        finish(stale);
    }

    /**
     * The same, unless something was handed in for this CID since the watch began.
     *
     * @param attempts how often it was tried before; -1 = as the present operation says
     * @param due      when it had been planned; 0 = was not
     * @return whether it was handed in
     */
    public boolean submit(SubmissionWatch watch, Kind kind, Pin pin, int attempts, long due) {
        DaemonCall stale;
        synchronized (lock) {
            if (watch.isStale(pin.cid())) {
                return false;
            }
            stale = replace(kind, HeldPin.of(pin), attempts, due);
        }
        finish(stale);
        return true;
    }

    /** Hands in again what has ended, because it did not last. Under the lock, when nothing was handed in since. */
    void redo(PinOperation op) {
        touch(op.cid());
        replace(op.kind(), op.held, 0, 0);
    }

    /** Runs this while no operation changes. */
    public void locked(Runnable action) {
        synchronized (lock) {
            action.run();
        }
    }

    /** Runs this under the lock, unless something was handed in for this CID since the watch began or an operation is under way. */
    public boolean ifIdle(SubmissionWatch watch, Cid cid, Runnable action) {
        synchronized (lock) {
            PinOperation op = table.get(cid);
            if (watch.isStale(cid) || op != null && op.isActive()) {
                return false;
            }
            action.run();
            return true;
        }
    }

    /** Notes an end that was learned, not worked for. Only inside {@link #ifIdle}. */
    public void settle(Kind kind, Phase phase, Pin pin, String error) {
        PinOperation old = table.get(pin.cid());
        PinOperation op = new PinOperation(kind, HeldPin.of(pin), old == null ? 0 : old.attempts, 0, clock.instant());
        op.error = error;
        op.phase = phase;
        table.put(op);
        ended(op);
    }

    private void touch(Cid cid) {
        for (SubmissionWatch watch : watches) {
            watch.touch(cid);
        }
    }

    // under the lock; the call returned is to be cancelled outside of it
    private DaemonCall replace(Kind kind, HeldPin held, int attempts, long due) {
        Pin pin = held.pin();
        PinOperation old = table.get(pin.cid());
        if (old != null && old.kind() == kind && old.isActive()) {
            boolean sameWork = old.phase == Phase.QUEUED || kind != Kind.PIN || old.held.isSameWork(held);
            count(old, -1);
            old.held = held;
            count(old, 1);
            if (sameWork) {
                return null;
            }
        }
        int before = attempts >= 0 ? attempts : old != null && old.kind() == kind ? old.attempts : 0;
        PinOperation op = new PinOperation(kind, held, before, due, clock.instant());
        cancelledCalls.replaced(pin.cid());
        DaemonCall stale = old == null ? null : drop(old);
        if (kind == Kind.SHARDED) {
            op.phase = Phase.DONE;
            table.put(op);
            ended(op);
        } else {
            enqueue(op);
        }
        tell(op);
        return stale;
    }

    /** That something is to be unpinned, or is being unpinned, because it is for others, is no change of its status. */
    private void tell(PinOperation op) {
        if (!events.isEmpty() && !(op.kind() == Kind.REMOTE && op.isActive())) {
            events.happened(Event.status(op.since(), op.cid(), op.status(), op.error()));
        }
    }

    private void enqueue(PinOperation op) {
        op.priority = op.kind() == Kind.PIN && op.attempts <= limits.priorityRetries()
                && clock.instant().isBefore(op.pin().timestamp().plus(limits.priorityAge()));
        OperationQueue queue = queueOf(op);
        if (queue.size() + store.waiting(op.kind() == Kind.PIN) >= limits.maxQueue()) {
            op.error = FULL;
            op.phase = Phase.FAILED;
            table.put(op);
            ended(op);
        } else if (store.admits(op)) {
            table.put(op);
            count(op, 1);
            queue.addLast(op);
            store.changed(op);
            work.run();
        }
    }

    private OperationQueue queueOf(PinOperation op) {
        return op.kind() != Kind.PIN ? unpins : op.priority ? priority : normal;
    }

    private DaemonCall drop(PinOperation old) {
        table.remove(old.cid());
        if (old.isActive()) {
            count(old, -1);
        }
        if (old.queue != null) {
            old.queue.remove(old);
        }
        DaemonCall stale = old.call;
        old.call = null;
        if (stale != null) {
            cancelledCalls.cancelled(old.cid());
        }
        return stale;
    }

    private void finish(DaemonCall stale) {
        if (stale != null) {
            stale.abandon();
        }
    }

    // what follows is for the runner, under the lock

    PinOperation nextPin() {
        PinOperation op = priority.poll();
        return begin(op != null ? op : normal.poll());
    }

    PinOperation nextUnpin() {
        return begin(unpins.poll());
    }

    private PinOperation begin(PinOperation op) {
        if (op != null) {
            op.phase = Phase.RUNNING;
            op.attempts++;
            op.since = clock.instant();
            store.changed(op);
            tell(op);
        }
        return op;
    }

    /** As {@link OperationStore#kept}. */
    CompletableFuture<Void> kept(PinOperation op) {
        return store.kept(op.cid());
    }

    /**
     * Back into its queue, as if it had not been tried.
     *
     * @param left whether the daemon left during the call. That may be this operation's doing: the second time it goes to the end
     *     of the queue, so that it does not keep the others from seeing whether the daemon is back
     */
    void giveBack(PinOperation op, boolean left) {
        op.call = null;
        op.attempts--;
        op.phase = Phase.QUEUED;
        op.since = clock.instant();
        if (left && op.left) {
            queueOf(op).addLast(op);
        } else {
            queueOf(op).addFirst(op);
        }
        op.left |= left;
        store.changed(op);
        tell(op);
    }

    /** It has ended: well when the error is null. */
    void end(PinOperation op, String error) {
        op.call = null;
        count(op, -1);
        // the phase last: whoever reads without the lock and sees a failure sees its text, too
        op.error = error == null ? "" : error;
        op.since = clock.instant();
        op.phase = error == null ? Phase.DONE : Phase.FAILED;
        ended(op);
        tell(op);
    }

    private void ended(PinOperation op) {
        store.changed(op);
        cancelledCalls.ended(op);
        if (store.keeps(op)) {
            table.ended(op);
        } else {
            table.remove(op.cid());
        }
    }

    /** Takes an operation that ended out of the table. Only inside {@link #ifIdle}. */
    public void forget(Cid cid) {
        table.remove(cid);
    }
}
