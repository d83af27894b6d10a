package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.state.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads the pins that were removed from a State's pinset. Calls block for the disk, and throw
 * {@link io.holdfast.model.ClusterException.Internal} if the store fails. A State without records has an empty trash.
 */
@NullMarked
public final class Trash {
    /** How long a removed pin can be restored, unless the trash is full earlier. */
    public static final Duration MAX_AGE = Duration.ofDays(7);

    private Trash() {}

    /** One stored removal. */
    @SuppressWarnings("ArrayRecordComponent")
    record Item(byte[] ticket, RemovedPin removed, Claims claims) {
        static Item decode(byte[] value) {
            FieldReader in = new FieldReader(value);
            byte[] ticket = in.bytes();
            Instant at = in.time();
            Cid replacedBy = in.unlessAbsent(FieldReader::cid);
            Pin pin = in.pin();
            Claims claims = in.optional(Claims::read);
            return new Item(ticket, new RemovedPin(pin, at, replacedBy), claims == null ? new Claims(pin, null) : claims);
        }
    }

    /** The last removal of this CID. The CID may have been pinned again since, and the removal may be older than {@link #MAX_AGE}. */
    public static Optional<RemovedPin> find(State state, Cid cid) {
        return RecordView.read(state, records -> item(records, cid)).map(Item::removed);
    }

    /** Whether a removal may have a {@link RemovedPin#replacedBy}. Much cheaper than {@link #find}. */
    public static boolean mayHaveReplacements(State state) {
        return RecordView.read(state, records -> records.get(ClaimKeys.head(TrashWriter.REPLACED)) != null);
    }

    /** The claims that the CID had before its last removal. */
    public static Optional<Claims> claims(State state, Cid cid) {
        return RecordView.read(state, records -> item(records, cid)).map(Item::claims);
    }

    /**
     * The next requests that were removed with the CID's pin, oldest first; empty after the last one.
     *
     * @param after the last request of the previous call; null for the first
     */
    public static List<PinRequest> requests(State state, Cid cid, @Nullable PinRequest after, int max) {
        return RecordView.read(state, records -> item(records, cid).map(Item::ticket)
                .map(ticket -> records.page(ClaimKeys.removedRequests(ticket),
                        after == null ? null : ClaimKeys.removedRequest(ticket, after), max))
                .orElse(List.of())).stream().map(entry -> request(entry.value())).toList();
    }

    private static PinRequest request(byte[] value) {
        FieldReader in = new FieldReader(value);
        in.bytes();
        return PinRequest.decode(in.bytes());
    }

    /** Whether a {@link ClaimChange.TrimTrash} with this time would delete something. */
    public static boolean needsTrim(State state, Instant now) {
        return RecordView.read(state, records -> TrashWriter.needsTrim(records, now));
    }

    private static Optional<Item> item(RecordView records, Cid cid) {
        return Optional.ofNullable(records.get(ClaimKeys.removal(cid))).map(Item::decode);
    }
}
