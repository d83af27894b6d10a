package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.spi.request.CreationRange;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.PinRequests;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.request.RequestEdit;
import io.holdfast.spi.store.WriteBatch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Applies changes of pin requests to the claims of their CIDs. */
@NullMarked
final class RequestRules {
    /** Each request may be large. */
    private static final int PAGE = 16;
    /** One change is written at once, so the requests that it moves to the trash must fit in memory. All members must use the same. */
    private static final long MAX_TRASHED_BYTES = 8 << 20;
    /** What a request costs beside its own bytes: its keys and its ticket. */
    private static final int TRASHED_OVERHEAD = 512;

    private final RecordView records;
    private final ClaimRecords claims;
    private final PinLedger ledger;
    private final Function<Cid, Optional<Pin>> pins;

    RequestRules(RecordView records, ClaimRecords claims, PinLedger ledger, Function<Cid, Optional<Pin>> pins) {
        this.records = records;
        this.claims = claims;
        this.ledger = ledger;
        this.pins = pins;
    }

    /** A pin with the claims that it had before the requests changed. */
    private record Held(Pin pin, Claims claims) {}

    /** @throws ClusterException.NotReady if the State keeps no requests */
    void apply(RequestChange change, Instant at) {
        if (!records.isSupported()) {
            throw new ClusterException.NotReady("the state that serves keeps no pin requests", Duration.ofSeconds(1));
        }
        PinRequest old = change.removed() == null ? null : claims.requests().get(change.removed()).orElse(null);
        // the edit's pins follow the rules of older versions, so only its records count
        WriteBatch edit = RequestEdit.of(change, claims.requests(), Map.of()).records();
        if (edit.isEmpty()) {
            return;
        }
        Pin wanted = change.pin();
        Held left = old == null ? null : held(old.cid());
        Held joined = wanted == null ? null : held(wanted.cid());
        records.add(edit);
        claims.requestsChanged();
        if (wanted != null) {
            join(joined, ClaimRecords.marked(wanted));
        }
        if (old != null && left != null && !claims.hasRequests(old.cid())) {
            leave(left, old, at, wanted == null ? null : wanted.cid());
        }
    }

    private @Nullable Held held(Cid cid) {
        return pins.apply(cid).map(pin -> new Held(pin, claims.load(pin))).orElse(null);
    }

    private void join(@Nullable Held held, Pin wanted) {
        if (held == null) {
            ledger.create(wanted);
        } else {
            Claims old = held.claims();
            ledger.adjust(held.pin(), old, old.requested() == null ? new Claims(old.own(), wanted) : old);
        }
    }

    private void leave(Held held, PinRequest last, Instant at, @Nullable Cid replacedBy) {
        Pin own = held.claims().own();
        if (own == null || (!PinEdits.isPart(own) && own.expiredAt(at))) {
            ledger.remove(held.pin(), held.claims(), at, replacedBy).accept(last);
        } else {
            ledger.adjust(held.pin(), held.claims(), new Claims(own, null));
        }
    }

    /** Removes all requests for this CID, and hands the newest ones to the trash. */
    void removeAll(Cid cid, Consumer<PinRequest> trash) {
        WriteBatch edit = RequestEdit.unpin(cid, claims.requests()).records();
        List<PinRequest> page = page(cid, CreationRange.ALL);
        long bytes = 0;
        while (!page.isEmpty() && bytes < MAX_TRASHED_BYTES) {
            for (int i = 0; i < page.size() && bytes < MAX_TRASHED_BYTES; i++) {
                trash.accept(page.get(i));
                bytes += page.get(i).encode().length + TRASHED_OVERHEAD;
            }
            page = page(cid, new CreationRange(0, page.get(page.size() - 1).created().toEpochMilli()));
        }
        records.add(edit);
    }

    private List<PinRequest> page(Cid cid, CreationRange range) {
        List<PinRequest> page = new ArrayList<>();
        try (PinRequests.Listing all = claims.requests().list(cid, range)) {
            while (page.size() < PAGE && all.next()) {
                page.add(all.request());
            }
        }
        return page;
    }
}
