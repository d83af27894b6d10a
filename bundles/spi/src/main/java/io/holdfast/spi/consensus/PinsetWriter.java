package io.holdfast.spi.consensus;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinProto;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.ClaimEdit;
import io.holdfast.spi.request.PinRequests;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.request.RequestEdit;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.spi.stream.HeapSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies changes to a State in the order in which they were agreed on. Some depend on what is there: each member decides by its own
 * State, which is the same at that point everywhere. As much as possible goes into one write. Not thread-safe; nobody else may write to
 * the State meanwhile.
 */
@NullMarked
public final class PinsetWriter implements AutoCloseable {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    /** A short command can move a large pin, so the size of a batch of commands does not bound its pins. */
    private static final long MAX_MOVED_BYTES = 8 << 20;

    private final State state;
    private final Consumer<List<PinChange>> told;
    // what the State does not know yet
    private List<PinChange> pins = new ArrayList<>();
    private final Map<Cid, PinChange> latest = new HashMap<>();
    private WriteBatch records = new WriteBatch();
    private long position;
    private long movedBytes;
    /** The requests as the State has them; null = not looked at since the last write. */
    private @Nullable PinRequests requests;
    private boolean hasRequests;
    /** Null until the first change of claims since the last write. */
    private @Nullable ClaimEdit claims;

    /** @param told is given the changes of the pinset after each write that has some */
    public PinsetWriter(State state, Consumer<List<PinChange>> told) {
        this.state = state;
        this.told = told;
        position = state.position();
    }

    /** Adds, replaces or removes a pin. The requests for a CID go with its pin. @param at the position of the consensus with this change */
    public void add(PinChange change, long at) {
        if (change.isRemoval()) {
            requests().filter(all -> hasRequests).ifPresent(all -> put(RequestEdit.unpin(change.cid(), all)));
        }
        put(change);
        position = at;
    }

    /** Moves a pin if it is still where it was seen. */
    public void add(Reallocation move, long at) {
        pin(move.cid()).flatMap(move::of).ifPresent(moved -> {
            put(PinChange.put(moved));
            movedBytes += HeapSize.of(moved);
        });
        position = at;
        if (movedBytes > MAX_MOVED_BYTES) {
            write(false);
        }
    }

    /** Changes the requests. @throws ClusterException.NotReady if the State keeps none */
    public void add(RequestChange change, long at) {
        Map<Cid, Optional<Pin>> concerned = new HashMap<>();
        for (Cid cid : RequestEdit.concerned(change, requests().orElseThrow(PinsetWriter::keepsNone))) {
            concerned.put(cid, pin(cid));
        }
        put(RequestEdit.of(change, requests().orElseThrow(PinsetWriter::keepsNone), concerned));
        position = at;
    }

    /** Changes claims. @throws ClusterException.NotReady for a change of requests, if the State keeps none */
    public void add(ClaimChange change, long at) {
        if (!records.isEmpty()) {
            write(false);
        }
        closeRequests();
        ClaimEdit edit = claims == null ? new ClaimEdit(state, this::storedPin, this::putDerived) : claims;
        claims = edit;
        edit.apply(change, at);
        position = at;
        if (movedBytes + edit.pendingBytes() > MAX_MOVED_BYTES) {
            write(false);
        }
    }

    /** The pin as the State would return it, so that a result does not depend on where a batch ends. */
    private Optional<Pin> storedPin(Cid cid) {
        try {
            return latest.containsKey(cid) ? pin(cid).map(pin -> PinProto.decode(PinProto.encode(pin), cid)) : pin(cid);
        } catch (IllegalArgumentException e) {
            // one unreadable pin must not stop the log, and pinning the CID again repairs it
            return Optional.empty();
        }
    }

    private void putDerived(PinChange change) {
        put(change);
        movedBytes += HeapSize.of(change.pin());
    }

    private static ClusterException keepsNone() {
        return new ClusterException.NotReady("the state that serves keeps no pin requests", RETRY_AFTER);
    }

    private Optional<Pin> pin(Cid cid) {
        // who may want to exchange the State waits for what is open
        close();
        PinChange change = latest.get(cid);
        return change == null ? state.get(cid) : Optional.ofNullable(change.pin());
    }

    /** Those that there are after all changes so far. */
    private Optional<PinRequests> requests() {
        if (!records.isEmpty() || claims != null) {
            write(false);
        }
        if (requests == null) {
            requests = PinRequests.of(state).orElse(null);
            hasRequests = requests != null && !requests.isEmpty();
        }
        return Optional.ofNullable(requests);
    }

    private void put(RequestEdit edit) {
        edit.pins().forEach(this::put);
        records = edit.records();
    }

    private void put(PinChange change) {
        pins.add(change);
        latest.put(change.cid(), change);
    }

    /** Writes what is left. @param sync whether all changes must be durable on return */
    public void end(long at, boolean sync) {
        position = at;
        write(sync);
    }

    private void write(boolean sync) {
        close();
        if (claims != null) {
            claims.drainTo(records);
            claims = null;
        }
        List<PinChange> changes = pins;
        state.apply(changes, records, position, sync);
        pins = new ArrayList<>();
        latest.clear();
        movedBytes = 0;
        records = new WriteBatch();
        if (!changes.isEmpty()) {
            told.accept(changes);
        }
    }

    /** What has not been written is forgotten. */
    @Override
    public void close() {
        closeRequests();
        if (claims != null) {
            claims.close();
        }
    }

    private void closeRequests() {
        if (requests != null) {
            requests.close();
            requests = null;
        }
    }
}
