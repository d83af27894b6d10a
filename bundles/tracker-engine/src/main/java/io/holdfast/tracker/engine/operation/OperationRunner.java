package io.holdfast.tracker.engine.operation;

import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.RepoCapacity;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.part.Lease;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.State;
import io.holdfast.tracker.engine.daemon.DaemonAvailability;
import io.holdfast.tracker.engine.daemon.DaemonSpace;
import io.holdfast.tracker.engine.operation.PinOperation.Kind;
import io.holdfast.tracker.engine.setup.TrackerSetup;
import io.holdfast.tracker.engine.setup.TrackerThreads;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * Takes operations out of the queues and makes the calls: so many at a time, without a thread for each. A connector that is being
 * swapped, and (if the tracker wants it so) a daemon that is away, give the operation back to its queue untried.
 */
public final class OperationRunner implements AutoCloseable {
    private final OperationTracker operations;
    private final Part<IpfsConnector> ipfs;
    private final Part<State> state;
    private final Clock clock;
    private final ScheduledExecutorService timer;
    private final int maxPins;
    private final int maxUnpins;
    private final boolean waitsForDaemon;
    private final DaemonAvailability daemon;
    private final DaemonSpace space;
    private final CancelledCallVerifier cancelledCalls;
    private final ProgressTimeout timeouts;
    private final AtomicBoolean wanted = new AtomicBoolean();
    private final AtomicInteger drains = new AtomicInteger();
    private final Set<DaemonCall> calls = new LinkedHashSet<>();
    private final LongAdder done = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private int pins;
    private int unpins;
    private AutoCloseable serving = () -> {};
    private boolean closed;

    /**
     * @param maxUnpins      unpin operations at the same time
     * @param waitsForDaemon whether operations wait for a daemon that is away, rather than fail
     */
    public OperationRunner(OperationTracker operations, TrackerSetup setup, int maxUnpins, boolean waitsForDaemon) {
        this.operations = operations;
        this.ipfs = setup.parts().part(IpfsConnector.class);
        this.state = setup.parts().part(State.class);
        this.clock = setup.steady();
        this.timer = setup.timer();
        this.maxPins = setup.queueLimits().concurrentPins();
        this.maxUnpins = maxUnpins;
        this.waitsForDaemon = waitsForDaemon;
        this.daemon = new DaemonAvailability(timer, this::wake);
        this.space = new DaemonSpace(ipfs, clock, timer, setup.daemonLimits().maxStoragePercent(), this::wake);
        this.cancelledCalls = new CancelledCallVerifier(operations, ipfs, timer);
        this.timeouts = new ProgressTimeout(operations, clock, timer, calls);
    }

    public void start() {
        operations.onWork(this::workCame, cancelledCalls, this::waiting);
        serving = ipfs.onServing(c -> {
            daemon.tryNow();
            space.forget();
            wake();
        });
    }

    private String waiting() {
        String away = daemon.reason();
        return away.isEmpty() ? space.reason() : away;
    }

    // under the lock
    private void workCame() {
        if (!closed && (takesPins() || unpins < maxUnpins)) {
            wake();
        }
    }

    private boolean takesPins() {
        return pins < maxPins && space.lets();
    }

    private void wake() {
        if (wanted.compareAndSet(false, true)) {
            try {
                timer.execute(this::wanted);
            } catch (RejectedExecutionException e) {
                // the tracker is closed: there is nothing left to start
                wanted.set(false);
            }
        }
    }

    /** As {@link io.holdfast.spi.tracker.PinTracker#freeSpace}. */
    public long freeSpace(RepoCapacity capacity) {
        return space.free(capacity);
    }

    public void collect(MetricSink sink) {
        int pinning;
        int unpinning;
        synchronized (operations.lock) {
            pinning = pins;
            unpinning = unpins;
        }
        sink.gauge("ipfscluster_pins_pinning", "Current number of pins currently pinning", pinning);
        sink.gauge("holdfast_pins_unpinning", "Unpin operations that run.", unpinning);
        sink.gauge("holdfast_tracker_waits_for_ipfs", "1 while operations wait for an IPFS daemon that is away.", daemon.isAway() ? 1 : 0);
        sink.gauge("holdfast_tracker_waits_for_room", "1 while pins wait for an IPFS daemon that is full.", space.lets() ? 0 : 1);
        sink.counter("holdfast_tracker_operations_total", "Pin operations that ended well or in an error.", done.sum(), "outcome", "done");
        sink.counter("holdfast_tracker_operations_total", "Pin operations that ended well or in an error.", failed.sum(), "outcome",
                "failed");
    }

    private void wanted() {
        wanted.set(false);
        drain();
    }

    /**
     * Begins what may begin, on this thread, which holds no lock. Only one thread does so at a time; another one leaves it to that. A
     * call that is answered on the spot comes back here, and its successor is begun by the same loop: the stack does not grow.
     */
    private void drain() {
        if (drains.getAndIncrement() != 0) {
            return;
        }
        boolean done = false;
        try {
            while (!done) {
                int seen = drains.get();
                for (DaemonCall call = next(); call != null; call = next()) {
                    begin(call);
                }
                done = drains.compareAndSet(seen, 0);
            }
        } finally {
            if (!done) {
                drains.set(0);
            }
        }
    }

    private DaemonCall next() {
        synchronized (operations.lock) {
            if (closed || !daemon.lets()) {
                return null;
            }
            PinOperation op = takesPins() ? operations.nextPin() : null;
            if (op == null && unpins < maxUnpins) {
                op = operations.nextUnpin();
            }
            if (op == null) {
                return null;
            }
            daemon.calling();
            if (op.kind() == Kind.PIN) {
                pins++;
                space.pinning();
            } else {
                unpins++;
            }
            DaemonCall call = new DaemonCall(op, this, clock.instant());
            call.kept = op.kind() == Kind.PIN ? operations.kept(op) : null;
            op.call = call;
            calls.add(call);
            return call;
        }
    }

    private void begin(DaemonCall call) {
        if (call.kept == null || call.kept.isDone()) {
            ask(call);
        } else {
            // not on the thread that writes
            call.kept.whenCompleteAsync((v, e) -> ask(call), timer);
        }
    }

    private void ask(DaemonCall call) {
        HeldPin held = call.operation.held;
        if (held.isWhole() || call.operation.kind() != Kind.PIN) {
            ask(call, held.pin());
        } else {
            held.restore(state).thenAccept(pin -> ask(call, pin));
        }
    }

    private void ask(DaemonCall call, Pin pin) {
        ipfs.lease().whenComplete((lease, e) -> {
            if (e != null) {
                noConnector(call, e);
            } else if (take(call, lease)) {
                run(call, pin, lease);
            } else {
                lease.close();
            }
        });
    }

    private boolean take(DaemonCall call, Lease<IpfsConnector> lease) {
        synchronized (operations.lock) {
            if (call.operation.call != call) {
                return false;
            }
            call.lease = lease;
            return true;
        }
    }

    private void run(DaemonCall call, Pin pin, Lease<IpfsConnector> lease) {
        CompletableFuture<Void> answer;
        Duration bound = Duration.ZERO;
        try {
            IpfsConnector connector = lease.service();
            if (call.operation.kind() == Kind.PIN) {
                bound = connector.pinTimeout();
                answer = connector.pin(pin, n -> progressed(call, n));
            } else {
                answer = connector.unpin(call.operation.cid());
            }
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        boolean stale;
        synchronized (operations.lock) {
            call.answer = answer;
            call.patience = bound;
            stale = call.operation.call != call;
            if (!stale && !closed) {
                timeouts.watch(call.deadline());
            }
        }
        if (stale) {
            call.cancel();
            return;
        }
        lease.onRevoke(() -> revoked(call));
        answer.whenComplete((v, e) -> answered(call, e));
    }

    private void progressed(DaemonCall call, long blocks) {
        call.progress(blocks, clock.instant());
        if (daemon.answered()) {
            wake();
        }
    }

    private void noConnector(DaemonCall call, Throwable e) {
        synchronized (operations.lock) {
            if (call.operation.call == call) {
                operations.giveBack(call.operation, false);
                daemon.away(root(e));
            }
        }
        release(call);
    }

    private void revoked(DaemonCall call) {
        synchronized (operations.lock) {
            call.revoked = true;
            if (call.operation.call != call) {
                return;
            }
            cancelledCalls.cancelled(call.operation.cid());
            operations.giveBack(call.operation, false);
        }
        call.abandon();
    }

    private void answered(DaemonCall call, Throwable e) {
        Throwable cause = e == null ? null : root(e);
        boolean current;
        synchronized (operations.lock) {
            current = call.operation.call == call;
            if (current) {
                settle(call, cause);
            }
        }
        free(call);
        call.lease.close();
        if (current) {
            // here, not on the timer's thread: the next one begins two switches of threads earlier
            drain();
        } else {
            // this thread may be that of whoever cancelled it
            wake();
        }
    }

    private void settle(DaemonCall call, Throwable cause) {
        boolean away = cause instanceof ClusterException.NotReady;
        if (cause != null && (call.revoked || away && waitsForDaemon)) {
            boolean left = away && !call.revoked;
            operations.giveBack(call.operation, left);
            if (left) {
                daemon.away(cause);
            }
            return;
        }
        daemon.answered();
        if (cause instanceof ClusterException.NoSpace && call.operation.kind() == Kind.PIN) {
            space.full(cause.getMessage());
            operations.giveBack(call.operation, true);
            return;
        }
        if (cause == null && call.operation.kind() == Kind.PIN) {
            space.pinned();
        }
        (cause == null ? done : failed).increment();
        operations.end(call.operation, cause == null ? null : text(cause));
    }

    /** Frees the place of this call, for others to be begun by the timer's thread: this one may be anybody's. */
    void release(DaemonCall call) {
        free(call);
        wake();
    }

    // once
    private void free(DaemonCall call) {
        synchronized (operations.lock) {
            if (call.released) {
                return;
            }
            call.released = true;
            calls.remove(call);
            if (call.operation.kind() == Kind.PIN) {
                pins--;
            } else {
                unpins--;
            }
        }
    }

    private static Throwable root(Throwable e) {
        return e instanceof CompletionException && e.getCause() != null ? root(e.getCause()) : e;
    }

    private static String text(Throwable e) {
        if (e instanceof CancellationException) {
            return "context canceled";
        }
        return e instanceof ClusterException && e.getMessage() != null ? e.getMessage() : e.toString();
    }

    /** Ends all calls; what they were for stays as it was known. Idempotent. */
    @Override
    public void close() {
        List<DaemonCall> running;
        synchronized (operations.lock) {
            closed = true;
            running = List.copyOf(calls);
            running.forEach(c -> c.operation.call = null);
        }
        running.forEach(DaemonCall::abandon);
        daemon.close();
        TrackerThreads.close(serving);
    }
}
