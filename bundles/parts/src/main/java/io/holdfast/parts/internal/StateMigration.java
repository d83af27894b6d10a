package io.holdfast.parts.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.spi.claim.Claims;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.spi.stream.HeapSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Fills one State from another while the other goes on serving, at constant memory: all pins, then the records beside them.
 *
 * <p>A cursor moves over the keys. Behind it both States are equal, since each change of a key behind it is written to both; ahead
 * of it changes need no care, since the cursor will find them. The front's lock is held for a chunk at a time, so a writer waits a
 * few milliseconds at most.
 */
final class StateMigration {
    private static final int CHUNK = 512;
    private static final int SYNC_EVERY = 32;
    private static final Duration TAKING_OVER = Duration.ofSeconds(5);

    private final State from;
    private final StateFront front;
    private final State to;
    private Cid cursor;
    private RecordCopy records = new RecordCopy(CHUNK);
    private int chunks;
    private boolean everything;
    private boolean again;
    private boolean takesRecords;
    private RuntimeException failure;

    /**
     * Prepares a migration.
     *
     * @param from  what serves, without its front
     * @param front what the writers go through
     * @param to    what is to be filled; what it holds is forgotten
     */
    StateMigration(State from, StateFront front, State to) {
        this.from = from;
        this.front = front;
        this.to = to;
    }

    /**
     * Copies; on return both are equal and stay so until {@link #stop()}.
     *
     * @param goOn asked before each chunk
     * @return false when {@code goOn} said no; then nothing is watched any more
     * @throws RuntimeException when the new State fails; the old one is unharmed
     */
    boolean copy(BooleanSupplier goOn) {
        boolean done = false;
        try {
            again = true;
            front.watch(this);
            while (goOn.getAsBoolean()) {
                if (!chunk()) {
                    done = true;
                    return true;
                }
            }
            return false;
        } finally {
            if (!done) {
                stop();
            }
        }
    }

    /** Ends the watching. */
    void stop() {
        front.watch(null);
    }

    private boolean chunk() {
        front.writing.lock();
        try {
            if (failure != null) {
                throw failure;
            }
            if (again) {
                again = false;
                cursor = null;
                records = new RecordCopy(CHUNK);
                to.clear();
                takesRecords = Claims.areSupported(to);
            }
            List<PinChange> pins = everything ? List.of() : nextPins();
            everything = pins.isEmpty();
            WriteBatch some = everything ? records.next(from) : new WriteBatch();
            if (everything && some.isEmpty()) {
                return false;
            }
            // synced now and then, so that not all of it is left to the moment when it counts and writers wait
            to.apply(pins, accepted(some), from.position(), ++chunks % SYNC_EVERY == 0);
            return true;
        } finally {
            front.writing.unlock();
        }
    }

    /** A State without records gets neither claims nor trash. It refuses other records, which ends the migration. */
    private WriteBatch accepted(WriteBatch changes) {
        if (takesRecords) {
            return changes;
        }
        WriteBatch needed = new WriteBatch();
        changes.changes().stream().filter(change -> !Claims.isOptionalRecord(change.key())).forEach(needed.changes()::add);
        return needed;
    }

    private List<PinChange> nextPins() {
        List<PinChange> pins = new ArrayList<>(CHUNK);
        try (State.Pins all = from.list(cursor)) {
            for (long bytes = 0; pins.size() < CHUNK && bytes < HeapSize.BATCH && all.next();) {
                Pin pin = all.pin();
                pins.add(PinChange.put(pin));
                bytes += HeapSize.of(pin);
            }
        }
        cursor = pins.isEmpty() ? cursor : pins.get(pins.size() - 1).cid();
        return pins;
    }

    /** Under the front's lock: these changes were applied to the old State. */
    void applied(List<PinChange> changes, WriteBatch changedRecords, long position) {
        if (failure != null || again) {
            return;
        }
        try {
            to.apply(changes.stream().filter(c -> everything || cursor != null && c.cid().compareTo(cursor) <= 0).toList(),
                    accepted(records.behind(changedRecords)), position, false);
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    /** Under the front's lock: the old State holds another pinset now. */
    void replaced() {
        again = true;
        everything = false;
    }

    /**
     * Makes the new State durable and the one that counts; no change comes in between.
     *
     * @param flip records durably that the new State counts
     * @return false when the pinset was replaced since it was copied: then nothing is done, and another {@link #copy} must follow
     * @throws RuntimeException when the new State fails, or the old one is in the middle of becoming another; the old one still counts
     */
    boolean complete(Runnable flip, StateFront next) {
        front.writing.lock();
        try {
            awaitNothingStaged();
            if (failure != null) {
                throw failure;
            }
            if (again) {
                return false;
            }
            if (to.count() != from.count()) {
                throw new IllegalStateException("the new state has " + to.count() + " pins, expected " + from.count());
            }
            to.continueHistory(from.history());
            to.apply(List.of(), from.position(), true);
            flip.run();
            front.moveTo(next);
            return true;
        } finally {
            front.writing.unlock();
        }
    }

    /** With the front's lock, which is let go meanwhile. What is staged cannot be carried, and perhaps the consensus counts on it already. */
    private void awaitNothingStaged() {
        long left = TAKING_OVER.toNanos();
        try {
            while (from.staged().isPresent()) {
                if (left <= 0) {
                    throw new IllegalStateException("a checkpoint lies beside the old state, which was to become that within "
                            + TAKING_OVER.toSeconds() + " s");
                }
                left = front.staging.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
