package io.holdfast.unixfs.internal.car;

import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * Takes a CAR file of version 1 or 2 apart, piece by piece, at the memory of one block. The index of version 2 is passed over. Blocks are
 * not checked here.
 *
 * <p>Source: the CARv1 and CARv2 specifications.
 */
@NullMarked
public final class CarReader {
    /** The largest block that a Holdfast node stores. */
    public static final int MAX_BLOCK = 4 << 20;
    private static final int MAX_SECTION = MAX_BLOCK + 256;
    private static final int MAX_HEADER = 64 * 1024;
    private static final int FIRST_BUFFER = 16 * 1024;
    /** The header of version 2, dag-cbor, which has the place of the header of version 1. */
    private static final byte[] VERSION_2 = {(byte) 0xa1, 0x67, 'v', 'e', 'r', 's', 'i', 'o', 'n', 2};
    /** What follows it: 16 bytes of characteristics, then where the inner file begins, its length, and where the index is. */
    private static final int BOUNDS = 40;
    private static final int BOUNDS_BEGIN = 16;

    /** Is told what the file holds. */
    public interface Receiver {
        /** The header, dag-cbor. Comes first. */
        void header(byte[] header);

        /** A block. */
        void block(Cid cid, byte[] data);
    }

    private enum Part { HEADER, BOUNDS, INNER_HEADER, BLOCK }

    private final Receiver receiver;
    /** What is read, or comes after the length that is read. */
    private Part part = Part.HEADER;
    private boolean inLength = true;
    private long length;
    private int shift;
    private byte[] buffer = {};
    private int filled;
    private long position;
    /** Bytes to pass over. */
    private long skip;
    /** Where the inner file of version 2 ends. */
    private long end = Long.MAX_VALUE;

    /** Tells this receiver. */
    public CarReader(Receiver receiver) {
        this.receiver = receiver;
    }

    /**
     * Takes more bytes.
     *
     * @throws IllegalArgumentException when they are not those of a CAR file
     */
    public void write(ByteBuffer data) {
        while (data.hasRemaining()) {
            if (skip > 0 || position == end) {
                int n = position == end ? data.remaining() : (int) Math.min(skip, data.remaining());
                data.position(data.position() + n);
                skip -= n;
                position += position == end ? 0 : n;
            } else if (inLength) {
                position++;
                length(data.get());
            } else {
                fill(data);
            }
        }
    }

    /**
     * The file has ended.
     *
     * @throws IllegalArgumentException when it should go on
     */
    public void end() {
        boolean isBetweenBlocks = part == Part.BLOCK && inLength && shift == 0;
        if (!isBetweenBlocks || (end != Long.MAX_VALUE && position < end)) {
            throw malformed("it ends too early");
        }
    }

    private void length(byte b) {
        length |= (b & 0x7fL) << shift;
        shift += 7;
        int most = part == Part.BLOCK ? MAX_SECTION : MAX_HEADER;
        if (length > most || shift > 28 && b < 0) {
            throw malformed("found a section of more than " + most + " bytes");
        }
        if (b >= 0) {
            if (length == 0) {
                throw malformed("found a section of 0 bytes");
            }
            collect(part, length);
        }
    }

    private void collect(Part next, long bytes) {
        if (bytes > end - position) {
            throw malformed("found a section that goes on behind the end of the inner file");
        }
        part = next;
        inLength = false;
        length = bytes;
        filled = 0;
    }

    /** The buffer grows with what comes: a file that lies about a length takes no memory. */
    private void fill(ByteBuffer data) {
        int n = (int) Math.min(length - filled, data.remaining());
        if (buffer.length < filled + n) {
            buffer = Arrays.copyOf(buffer, Math.max(filled + n, Math.max(FIRST_BUFFER, (int) Math.min(length, 2L * buffer.length))));
        }
        data.get(buffer, filled, n);
        filled += n;
        position += n;
        if (filled == length) {
            section();
        }
    }

    private void section() {
        switch (part) {
            case HEADER, INNER_HEADER -> {
                if (Arrays.equals(buffer, 0, filled, VERSION_2, 0, VERSION_2.length)) {
                    if (part == Part.INNER_HEADER) {
                        throw malformed("found an inner file of version 2, expected version 1");
                    }
                    collect(Part.BOUNDS, BOUNDS);
                } else {
                    next(Part.BLOCK);
                    receiver.header(Arrays.copyOf(buffer, filled));
                }
            }
            case BOUNDS -> bounds();
            case BLOCK -> {
                next(Part.BLOCK);
                block();
            }
        }
    }

    private void next(Part next) {
        part = next;
        inLength = true;
        length = 0;
        shift = 0;
    }

    private void bounds() {
        ByteBuffer bounds = ByteBuffer.wrap(buffer).order(ByteOrder.LITTLE_ENDIAN);
        long begin = bounds.getLong(BOUNDS_BEGIN);
        long size = bounds.getLong(BOUNDS_BEGIN + Long.BYTES);
        if (begin < position || size <= 0 || size >= Long.MAX_VALUE - begin) {
            throw malformed("found an inner file of " + size + " bytes at byte " + begin + ", expected some after byte " + position);
        }
        skip = begin - position;
        end = begin + size;
        next(Part.INNER_HEADER);
    }

    private void block() {
        Cid cid;
        try {
            cid = Cid.ofPrefix(Arrays.copyOf(buffer, Math.min(filled, MAX_SECTION - MAX_BLOCK)), 0);
        } catch (IllegalArgumentException e) {
            throw malformed(String.valueOf(e.getMessage()));
        }
        if (filled - cid.size() > MAX_BLOCK) {
            throw malformed("found a block of " + (filled - cid.size()) + " bytes, expected at most " + MAX_BLOCK);
        }
        receiver.block(cid, Arrays.copyOfRange(buffer, cid.size(), filled));
    }

    private IllegalArgumentException malformed(String what) {
        return new IllegalArgumentException("malformed CAR file: " + what + ", at byte " + position);
    }
}
