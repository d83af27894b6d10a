package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.Times;
import io.holdfast.spi.state.State;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The claims on one CID, each in the form of the pin that would result from it alone. At least one is present.
 *
 * @param own       the pin that a client set through the REST API, the proxy, an add or an import
 * @param requested the pin that the CID's pin requests share
 */
@NullMarked
public record Claims(@Nullable Pin own, @Nullable Pin requested) {
    private static final int OWN = 'o';
    private static final int REQUESTED = 'r';

    /** The claims behind this pin of the State. Blocks for the disk. */
    public static Claims of(State state, Pin pin) {
        return RecordView.read(state, records -> new ClaimRecords(records).load(pin));
    }

    /** The CIDs whose own claim has expired at this time while requests keep the pin: {@link State#expiring} does not list them. */
    public static List<Cid> expired(State state, Instant now, int max) {
        int offset = ClaimKeys.EXPIRIES.length;
        return RecordView.read(state, records -> records.page(ClaimKeys.EXPIRIES, null, max)).stream().map(RecordView.Entry::key)
                .filter(key -> ByteBuffer.wrap(key).getLong(offset) * 1000 < now.toEpochMilli())
                .map(key -> ClaimKeys.cid(key, offset + Long.BYTES)).toList();
    }

    /** Whether a {@link ClaimChange.Enable} was applied. It shows that all members support claims, even absent ones. */
    public static boolean areEnabled(State state) {
        return RecordView.read(state, records -> records.get(ClaimKeys.ENABLED) != null);
    }

    /** Whether this State can store claims and a trash. */
    public static boolean areSupported(State state) {
        return RecordView.read(state, RecordView::isSupported);
    }

    /** Whether this record is a claim or part of the trash. A pinset stays valid without these: each pin is then its only claim. */
    public static boolean isOptionalRecord(byte[] key) {
        return key.length > 1 && (key[0] == 'c' || key[0] == 't');
    }

    /**
     * The pin of the pinset. Requests name no factors and no expiry, so they only make the own claim recursive and permanent. A part of
     * sharded content follows its roots instead.
     */
    Pin strongest() {
        if (own == null) {
            return Objects.requireNonNull(requested, "a pin without a claim");
        }
        return requested == null || PinEdits.isPart(own) ? own
                : PinEdits.recursive(own.withOptions(own.options().withExpireAt(Times.ZERO)));
    }

    /** Gives both claims the same type and depth. A daemon cannot make a recursive pin direct, so the own claim stays recursive. */
    Claims aligned() {
        return own == null || requested == null ? this
                : new Claims(PinEdits.recursive(own), PinEdits.withoutMove(PinEdits.shapedLike(requested, own)));
    }

    /** Writes a list of claims, each with its kind, so that later versions can add kinds. */
    FieldWriter write(FieldWriter out) {
        out.count((own == null ? 0 : 1) + (requested == null ? 0 : 1));
        if (own != null) {
            out.tag(OWN).pin(own);
        }
        return requested == null ? out : out.tag(REQUESTED).pin(requested);
    }

    static Claims read(FieldReader in) {
        Pin own = null;
        Pin requested = null;
        for (int left = in.count(); left > 0; left--) {
            int kind = in.tag();
            switch (kind) {
                case OWN -> own = in.pin();
                case REQUESTED -> requested = in.pin();
                default -> throw new IllegalArgumentException("found a claim of kind " + kind + ", which this version does not know");
            }
        }
        return new Claims(own, requested);
    }
}
