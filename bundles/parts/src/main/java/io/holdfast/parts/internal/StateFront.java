package io.holdfast.parts.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.spi.state.ChangeCursor;
import io.holdfast.spi.state.ChangePage;
import io.holdfast.spi.state.Checkpoint;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The State as its users see it: lets a migration watch the changes, and passes calls on to the next State for those that still
 * hold this one when the pinset has moved.
 */
final class StateFront implements State {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    /** Held by who writes. Fair: a migration takes it again and again, and a writer comes in after the first time. */
    final ReentrantLock writing = new ReentrantLock(true);
    /** Signalled when what was staged may be there no more. */
    final Condition staging = writing.newCondition();

    private final State target;
    private final Consumer<StateFront> onFailure;
    private StateMigration watcher;
    private volatile StateFront successor;
    private final AtomicBoolean failed = new AtomicBoolean();

    /**
     * Stands before a State.
     *
     * @param onFailure is told, once, when a write failed: the State takes no more until it is opened again
     */
    StateFront(State target, Consumer<StateFront> onFailure) {
        this.target = target;
        this.onFailure = onFailure;
    }

    @Override
    public String history() {
        StateFront next = successor;
        return next == null ? target.history() : next.history();
    }

    @Override
    public String storeId() {
        StateFront next = successor;
        return next == null ? target.storeId() : next.storeId();
    }

    @Override
    public long position() {
        StateFront next = successor;
        return next == null ? target.position() : next.position();
    }

    @Override
    public long count() {
        StateFront next = successor;
        return next == null ? target.count() : next.count();
    }

    @Override
    public Optional<Pin> get(Cid cid) {
        StateFront next = successor;
        return next == null ? target.get(cid) : next.get(cid);
    }

    @Override
    public List<Optional<Pin>> get(List<Cid> cids) {
        StateFront next = successor;
        return next == null ? target.get(cids) : next.get(cids);
    }

    @Override
    public Pins list(Cid after) {
        StateFront next = successor;
        return next == null ? target.list(after) : next.list(after);
    }

    @Override
    public Pins candidates(PinFilter filter, Cid after) {
        StateFront next = successor;
        return next == null ? target.candidates(filter, after) : next.candidates(filter, after);
    }

    @Override
    public Set<PeerId> allocated() {
        StateFront next = successor;
        return next == null ? target.allocated() : next.allocated();
    }

    @Override
    public List<Expiry> expiring(Expiry after, int max) {
        StateFront next = successor;
        return next == null ? target.expiring(after, max) : next.expiring(after, max);
    }

    @Override
    public Optional<OrderedStore.Snapshot> records() {
        StateFront next = successor;
        return next == null ? target.records() : next.records();
    }

    @Override
    public void apply(List<PinChange> changes, long position, boolean sync) {
        apply(changes, new WriteBatch(), position, sync);
    }

    @Override
    public void apply(List<PinChange> changes, WriteBatch records, long position, boolean sync) {
        writing.lock();
        try {
            applyAlone(changes, records, position, sync);
        } finally {
            writing.unlock();
        }
    }

    private void applyAlone(List<PinChange> changes, WriteBatch records, long position, boolean sync) {
        if (successor != null) {
            successor.apply(changes, records, position, sync);
            return;
        }
        try {
            target.apply(changes, records, position, sync);
        } catch (RuntimeException e) {
            // "not ready" too: then another kind of write has failed before
            fail();
            throw e;
        }
        if (watcher != null) {
            watcher.applied(changes, records, position);
        }
    }

    /** Not while the pinset moves to another State: what has been copied is not taken back. */
    @Override
    public void clear() {
        writing.lock();
        try {
            if (successor != null) {
                successor.clear();
            } else if (watcher != null) {
                throw new ClusterException.NotReady("the pinset cannot be cleared while it moves to another state", RETRY_AFTER);
            } else {
                clearTarget();
            }
        } finally {
            writing.unlock();
        }
    }

    private void clearTarget() {
        try {
            target.clear();
        } catch (RuntimeException e) {
            fail();
            throw e;
        }
    }

    private void fail() {
        if (failed.compareAndSet(false, true)) {
            onFailure.accept(this);
        }
    }

    @Override
    public long sync() {
        // of what moves meanwhile the next State has made all durable
        StateFront next = successor;
        if (next != null) {
            return next.sync();
        }
        try {
            return target.sync();
        } catch (ClusterException e) {
            fail();
            throw e;
        }
    }

    @Override
    public Optional<ChangeCursor> lastChange() {
        StateFront next = successor;
        return next == null ? target.lastChange() : next.lastChange();
    }

    @Override
    public Optional<ChangePage> changesAfter(ChangeCursor cursor, int max) {
        StateFront next = successor;
        return next == null ? target.changesAfter(cursor, max) : next.changesAfter(cursor, max);
    }

    @Override
    public Optional<PinsetDigest> digest() {
        StateFront next = successor;
        return next == null ? target.digest() : next.digest();
    }

    @Override
    public Optional<PinsetDigest> recomputeDigest() {
        StateFront next = successor;
        return next == null ? target.recomputeDigest() : next.recomputeDigest();
    }

    @Override
    public String kind() {
        StateFront next = successor;
        return next == null ? target.kind() : next.kind();
    }

    @Override
    public Checkpoint checkpoint(Path folder, boolean portable) {
        StateFront next = successor;
        return next == null ? target.checkpoint(folder, portable) : next.checkpoint(folder, portable);
    }

    @Override
    public void stage(Path folder) {
        StateFront next = successor;
        if (next == null) {
            target.stage(folder);
        } else {
            next.stage(folder);
        }
    }

    @Override
    public OptionalLong staged() {
        StateFront next = successor;
        return next == null ? target.staged() : next.staged();
    }

    @Override
    public void discard() {
        writing.lock();
        try {
            if (successor != null) {
                successor.discard();
                return;
            }
            target.discard();
            staging.signalAll();
        } finally {
            writing.unlock();
        }
    }

    /** What was staged in a State that the pinset has left since is not there in the next: then this refuses, and nothing was done. */
    @Override
    public void install(Runnable commit) {
        writing.lock();
        try {
            if (successor != null) {
                successor.install(commit);
                return;
            }
            try {
                target.install(commit);
            } catch (ClusterException.Internal e) {
                fail();
                throw e;
            }
            if (watcher != null) {
                watcher.replaced();
            }
            staging.signalAll();
        } finally {
            writing.unlock();
        }
    }

    /** From now on this migration is told of each change; null ends that. */
    void watch(StateMigration migration) {
        writing.lock();
        try {
            watcher = migration;
        } finally {
            writing.unlock();
        }
    }

    /** From now on everything goes to this State. The caller holds {@link #writing}. */
    void moveTo(StateFront next) {
        watcher = null;
        successor = next;
    }
}
