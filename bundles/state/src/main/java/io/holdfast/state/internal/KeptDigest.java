package io.holdfast.state.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.PinProto;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The digest of the pins in a store, written with each batch as {@code position 8 · high 8 · low 8}.
 *
 * <p>A record of another position is stale, because an older version has written since. The digest is then unknown, but the sum still
 * follows each change. So a scan of a snapshot can supply the missing part while changes go on.
 *
 * <p>Any thread may call {@link #get} and {@link #scan}. The State calls the other methods under its write lock.
 */
@NullMarked
final class KeptDigest {
    private static final int BYTES = 3 * Long.BYTES;

    /** The digest, or while that is unknown, the digest minus a constant. */
    private PinsetDigest sum = PinsetDigest.EMPTY;
    private volatile @Nullable PinsetDigest known;
    /** Rises when the store gets other contents. */
    private long generation;

    /** The sum at the moment of a snapshot. */
    record Mark(PinsetDigest sum, long generation) {}

    Optional<PinsetDigest> get() {
        return Optional.ofNullable(known);
    }

    /** Starts again from the contents of a store. */
    void load(byte @Nullable [] record, Standing standing) {
        generation++;
        sum = PinsetDigest.EMPTY.at(standing.position());
        known = standing.count() == 0 ? sum : null;
        if (known == null && record != null && record.length == BYTES) {
            ByteBuffer in = ByteBuffer.wrap(record);
            PinsetDigest stored = new PinsetDigest(in.getLong(), in.getLong(), in.getLong());
            if (stored.position() == standing.position()) {
                set(stored);
            }
        }
    }

    /** The value from which the next batch starts. */
    PinsetDigest sum() {
        return sum;
    }

    /** Adds the next value to the batch that leads to it. */
    void add(WriteBatch batch, PinsetDigest next) {
        if (known != null) {
            batch.put(Keys.DIGEST, encode(next));
        }
    }

    void written(PinsetDigest next) {
        sum = next;
        known = known == null ? null : next;
    }

    Mark mark() {
        return new Mark(sum, generation);
    }

    /** The present digest, given the true one at the mark; empty if the store has got other contents since. */
    Optional<PinsetDigest> corrected(Mark mark, PinsetDigest scanned) {
        return mark.generation() != generation ? Optional.empty()
                : Optional.of(new PinsetDigest(sum.position(), scanned.high() + sum.high() - mark.sum().high(),
                        scanned.low() + sum.low() - mark.sum().low()));
    }

    void set(PinsetDigest digest) {
        sum = digest;
        known = digest;
    }

    static byte[] encode(PinsetDigest digest) {
        return ByteBuffer.allocate(BYTES).putLong(digest.position()).putLong(digest.high()).putLong(digest.low()).array();
    }

    static PinsetDigest scan(OrderedStore.Snapshot snapshot) throws IOException {
        PinsetDigest digest = PinsetDigest.EMPTY;
        try (OrderedStore.Cursor pins = snapshot.range(Keys.pinsAfter(null), Keys.PINS_END)) {
            while (pins.next()) {
                digest = digest.plus(canonical(Keys.cidBytes(pins.key()), pins.value()));
            }
        }
        return digest;
    }

    /** A value that is no pin counts as it is stored, so that the damage shows as a difference. */
    static byte[] canonical(byte[] cid, byte[] value) {
        try {
            return PinProto.encode(PinProto.decode(value, Cid.ofBytes(cid)));
        } catch (IllegalArgumentException e) {
            return ByteBuffer.allocate(cid.length + value.length).put(cid).put(value).array();
        }
    }
}
