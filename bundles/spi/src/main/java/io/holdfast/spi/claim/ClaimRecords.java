package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.Times;
import io.holdfast.spi.request.CreationRange;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.PinRequests;
import io.holdfast.spi.request.RequestChange;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the claims of pins. Only a pin with several claims has a record. The claims of other pins, and of the pins of
 * older versions, are derived from the pin and its requests.
 */
@NullMarked
final class ClaimRecords {
    private final RecordView records;
    private final PinRequests requests;
    /** Null until the first lookup. Most clusters have no requests, and then need no lookup for each CID. */
    private @Nullable Boolean mayHaveRequests;

    ClaimRecords(RecordView records) {
        this.records = records;
        this.requests = PinRequests.in(records);
    }

    PinRequests requests() {
        return requests;
    }

    void requestsChanged() {
        mayHaveRequests = true;
    }

    boolean hasRequests(Cid cid) {
        return newestRequest(cid) != null;
    }

    private @Nullable PinRequest newestRequest(Cid cid) {
        if (mayHaveRequests == null) {
            mayHaveRequests = !requests.isEmpty();
        }
        if (!mayHaveRequests) {
            return null;
        }
        try (PinRequests.Listing all = requests.list(cid, CreationRange.ALL)) {
            return all.next() ? all.request() : null;
        }
    }

    Claims load(Pin pin) {
        PinRequest request = newestRequest(pin.cid());
        if (request == null) {
            return new Claims(pin, null);
        }
        if (PinEdits.metadata(pin).containsKey(RequestChange.MARK)) {
            return new Claims(null, pin);
        }
        Claims recorded = matchingRecord(pin);
        return recorded != null ? recorded : new Claims(pin, derived(request, pin));
    }

    /** As {@link #load}, but it also finds an own claim whose last request was removed by an older kind of change. */
    Claims loadRecorded(Pin pin) {
        Claims recorded = hasRequests(pin.cid()) ? null : matchingRecord(pin);
        return recorded == null ? load(pin) : new Claims(recorded.own(), null);
    }

    /** The CID's record, unless an older kind of change has replaced the pin since. */
    private @Nullable Claims matchingRecord(Pin pin) {
        Claims recorded = recorded(pin.cid());
        if (recorded == null || recorded.own() == null
                || !PinEdits.isSame(PinEdits.unplaced(recorded.strongest()), PinEdits.unplaced(pin))) {
            return null;
        }
        return new Claims(PinEdits.placedLike(recorded.own(), pin), recorded.requested());
    }

    private @Nullable Claims recorded(Cid cid) {
        byte[] value = records.get(ClaimKeys.claims(cid));
        return value == null ? null : Claims.read(new FieldReader(value));
    }

    private static Pin derived(PinRequest request, Pin pin) {
        PinOptions options = new PinOptions(pin.options().replicationMin(), pin.options().replicationMax(), request.name(),
                PinMode.RECURSIVE, 0, null, Times.ZERO, request.meta(), null, request.origins());
        Pin claim = Pin.of(pin.cid(), options).withAllocations(pin.allocations()).withTimestamp(pin.timestamp());
        return marked(PinEdits.withoutMove(PinEdits.shapedLike(claim, pin)));
    }

    /** Marks a pin as the claim of requests. */
    static Pin marked(Pin pin) {
        return PinEdits.withMetadata(pin, all -> all.put(RequestChange.MARK, "true"));
    }

    /** Replaces the CID's record. */
    void store(Cid cid, Claims claims) {
        delete(cid);
        Pin own = claims.own();
        if (own != null && claims.requested() != null && !PinEdits.isPart(own)) {
            records.put(ClaimKeys.claims(cid), claims.write(new FieldWriter()).toBytes());
            if (!Times.isUnset(own.options().expireAt())) {
                records.put(ClaimKeys.expiry(own), RecordView.NOTHING);
            }
        }
    }

    void delete(Cid cid) {
        Claims old = recorded(cid);
        if (old != null) {
            records.delete(ClaimKeys.claims(cid));
            if (old.own() != null) {
                records.delete(ClaimKeys.expiry(old.own()));
            }
        }
    }
}
