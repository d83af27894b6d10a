package io.holdfast.ipfs.embedded.internal.segment;

import static io.holdfast.ipfs.embedded.internal.segment.BlockSegment.FRAME;
import static io.holdfast.ipfs.embedded.internal.segment.BlockSegment.MIN_BODY;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads the undamaged records of a file in order. After a damaged record it searches byte by byte for the next one, because the length
 * itself may be wrong. A block can contain bytes that look like a record, so the scanner checks the hash of each record behind damage.
 */
@NullMarked
public final class RecordScanner {
    private static final int MAX_BODY = BlockSegment.MAX_BLOCK + 300;
    private static final int PAGE = 4096;
    /** A frame, and the code and the length of a multihash. */
    private static final int LOOK_AHEAD = FRAME + MIN_BODY + 8;
    /** A block full of false frames must not make a search quadratic. Beyond these bytes, the search trusts the damaged length. */
    private static final long SEARCH_BUDGET = 256 << 20;

    private final BlockSegment segment;
    private final int stamp;
    private int position;
    private long skipped;
    private boolean isBehindDamage;
    private long checked;

    /** An undamaged record. */
    public record Found(Multihash hash, Location location) {}

    /**
     * Creates a scanner that begins at this offset, or at the first record.
     *
     * @param stamp goes into the locations
     */
    public RecordScanner(BlockSegment segment, int from, int stamp) {
        this.segment = segment;
        this.position = Math.max(from, BlockSegment.HEADER);
        this.stamp = stamp;
    }

    /** The offset behind the last record that was found. */
    public int position() {
        return position;
    }

    /** The damaged bytes before {@link #position}. */
    public long skipped() {
        return skipped;
    }

    /** Returns null if no undamaged record follows. */
    public @Nullable Found next() throws ClosedChannelException {
        if (segment.end() - position < FRAME + MIN_BODY) {
            return null;
        }
        ByteBuffer frame = ByteBuffer.wrap(readOrZeros(position, FRAME));
        Found found = record(position, frame.getInt(0), frame.getInt(Integer.BYTES));
        return found != null ? found : search((long) position + FRAME + Math.min(Math.max(frame.getInt(0), 0), MAX_BODY));
    }

    private @Nullable Found search(long claimedEnd) throws ClosedChannelException {
        isBehindDamage = true;
        checked = 0;
        long at = position + 1;
        while (at < segment.end()) {
            long pageEnd = (at / PAGE + 1) * PAGE;
            ByteBuffer page = ByteBuffer.wrap(readOrZeros((int) at, (int) Math.min(pageEnd + LOOK_AHEAD - at, segment.end() - at)));
            for (int i = 0; i < pageEnd - at && i + LOOK_AHEAD <= page.limit(); i++) {
                boolean isTried = (checked < SEARCH_BUDGET || at + i >= claimedEnd) && looksLikeRecord(page, i);
                Found found = isTried ? record((int) at + i, page.getInt(i), page.getInt(i + Integer.BYTES)) : null;
                if (found != null) {
                    return found;
                }
            }
            at = pageEnd;
        }
        return null;
    }

    /** Whether the two lengths of the multihash agree. That rules out almost all offsets without a read. */
    private static boolean looksLikeRecord(ByteBuffer page, int offset) {
        int hashAt = offset + FRAME + MIN_BODY;
        int lengthAt = hashAt + 1;
        while (page.get(lengthAt - 1) < 0 && lengthAt < hashAt + 5) {
            lengthAt++;
        }
        int first = page.get(lengthAt);
        int rest = first >= 0 ? 1 + first : 2 + (first & 0x7f | page.get(lengthAt + 1) << 7);
        return (page.get(hashAt - 1) & 0xff) == lengthAt - hashAt + rest;
    }

    /** Advances behind the record at this offset, if it is undamaged. */
    private @Nullable Found record(int at, int bodyBytes, int checksum) throws ClosedChannelException {
        if (bodyBytes < MIN_BODY || bodyBytes > MAX_BODY || bodyBytes > segment.end() - at - FRAME) {
            return null;
        }
        checked += bodyBytes;
        byte[] body = readOrZeros(at + FRAME, bodyBytes);
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(bodyBytes).array());
        crc.update(body);
        Multihash hash = (int) crc.getValue() == checksum ? hashOf(body) : null;
        if (hash == null) {
            return null;
        }
        int data = MIN_BODY + hash.toBytes().length;
        if (isBehindDamage && hash.verify(ByteBuffer.wrap(body, data, bodyBytes - data)) != Multihash.Verdict.MATCHES) {
            return null;
        }
        skipped += at - position;
        position = at + FRAME + bodyBytes;
        // the hash does not cover the flags, and a false leaf would hide its children from garbage collection
        byte flags = isBehindDamage ? (byte) (body[0] & Location.RELOCATED) : body[0];
        return new Found(hash, new Location(segment.id(), at + FRAME + data, bodyBytes - data, flags, stamp, false));
    }

    /** Version 0.1.0 also stored multihashes beyond {@link BlockSegment#MAX_HASH}. Only the multihash itself then tells its length. */
    private static @Nullable Multihash hashOf(byte[] body) {
        try {
            return Multihash.ofBytes(Arrays.copyOfRange(body, MIN_BODY, Math.min(body.length, MIN_BODY + (body[1] & 0xff))));
        } catch (IllegalArgumentException cutShort) {
            byte[] asCid = body.clone();
            asCid[0] = 1;
            asCid[1] = (byte) Cid.RAW;
            try {
                return Cid.ofPrefix(asCid, 0).multihash();
            } catch (IllegalArgumentException noMultihash) {
                return null;
            }
        }
    }

    /** Zeros are no record, so a bad sector counts as damage. */
    private byte[] readOrZeros(int at, int length) throws ClosedChannelException {
        try {
            return segment.read(at, length);
        } catch (ClosedChannelException e) {
            throw e;
        } catch (IOException unreadable) {
            return new byte[length];
        }
    }
}
