package io.holdfast.ipfs.embedded.internal.archive;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Bytes of a file, both ends included. A negative number counts from the end of the file. Source: {@code entity-bytes} of the trustless
 * gateway specification.
 *
 * @param to null = the end of the file
 */
@NullMarked
record EntityRange(long from, @Nullable Long to) {
    /** @throws IllegalArgumentException says what is wrong */
    static EntityRange parse(String text) {
        int colon = text.indexOf(':');
        try {
            if (colon > 0) {
                long from = Long.parseLong(text.substring(0, colon));
                String end = text.substring(colon + 1);
                Long to = end.equals("*") ? null : Long.valueOf(end);
                if (to == null || to >= from || to < 0 != from < 0) {
                    return new EntityRange(from, to);
                }
            }
        } catch (NumberFormatException e) {
            // the message below tells the same
        }
        throw new IllegalArgumentException("invalid entity-bytes '" + text + "': expected from:to, such as 0:1023, 1024:* or -1024:*");
    }

    /** The position of the first byte in a file of this size. */
    long start(long size) {
        return from < 0 ? Math.max(0, size + from) : from;
    }

    /** The position after the last byte in a file of this size. */
    long end(long size) {
        return to == null || to >= size ? size : (to < 0 ? size + to : to) + 1;
    }
}
