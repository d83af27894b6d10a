package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.state.PinChange;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Turns the new claims of a CID into its pin, and keeps its record, its shard tasks and the trash in step with that. */
@NullMarked
final class PinLedger {
    private final ClaimRecords records;
    private final ShardLinks links;
    private final TrashWriter trash;
    private final Consumer<PinChange> out;
    private long position;

    PinLedger(ClaimRecords records, ShardLinks links, TrashWriter trash, Consumer<PinChange> out) {
        this.records = records;
        this.links = links;
        this.trash = trash;
        this.out = out;
    }

    /** Sets the position of the change that is being applied. */
    void at(long now) {
        position = now;
    }

    /** Pins a CID that has no pin. */
    void create(Pin pin) {
        put(null, pin);
    }

    /** Gives a pinned CID these claims. */
    void update(Pin before, Claims old, Claims claims) {
        Claims aligned = claims.aligned();
        if (old.requested() != null || claims.requested() != null) {
            records.store(before.cid(), aligned);
        }
        put(before, aligned.strongest());
    }

    /** As {@link #update}, but an unchanged pin is not written again: each write makes trackers look at it. */
    void adjust(Pin before, Claims old, Claims claims) {
        Claims aligned = claims.aligned();
        if (!PinEdits.isSame(before, aligned.strongest())) {
            update(before, old, claims);
        } else if (old.requested() != null || claims.requested() != null) {
            records.store(before.cid(), aligned);
        }
    }

    private void put(@Nullable Pin before, Pin pin) {
        out.accept(PinChange.put(pin));
        links.pinChanged(before, pin, null, position);
        if (before == null && pin.type() == PinType.CLUSTER_DAG) {
            links.nodeArrived(pin.cid(), position);
        }
    }

    /** Ends the own claim. The pin stays if requests hold it. */
    void endOwn(Pin before, Claims claims, Instant at, @Nullable Cid replacedBy) {
        Pin requested = claims.requested();
        if (requested == null) {
            remove(before, claims, at, replacedBy);
        } else if (claims.own() != null) {
            update(before, claims, new Claims(null, PinEdits.placedLike(requested, before)));
        }
    }

    /**
     * Moves a pin to the trash. The part of an upload that never ended is just dropped.
     *
     * @return takes the requests that go with the pin
     */
    Consumer<PinRequest> remove(Pin pin, Claims claims, Instant at, @Nullable Cid replacedBy) {
        if (claims.own() != null && claims.requested() != null) {
            records.delete(pin.cid());
        }
        out.accept(PinChange.remove(pin.cid()));
        links.pinChanged(pin, null, replacedBy, position);
        if (replacedBy != null) {
            links.linkSuccessor(replacedBy, position);
        }
        if (PinEdits.isPart(pin)) {
            links.partRemoved(pin.cid());
            if (PinEdits.metadata(pin).containsKey(ShardSet.UPLOAD_MARK)) {
                return request -> {};
            }
        }
        return trash.add(new RemovedPin(pin, at, replacedBy), claims);
    }
}
