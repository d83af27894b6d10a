package io.holdfast.unixfs;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Follows names through the maps and lists of a dag-cbor block. */
@NullMarked
final class CborPath {
    private static final int TEXT = 3;
    private static final int LIST = 4;
    private static final int MAP = 5;
    private static final int TAG = 6;

    private CborPath() {}

    static IpldPlace follow(ByteBuffer block, List<String> names) {
        CborLinks in = new CborLinks(block.slice());
        int found = 0;
        while (true) {
            int kind = in.peek() >> 5;
            if (kind == TAG) {
                return IpldPlace.link(in.onlyLink(), found);
            }
            if (found == names.size() || kind != MAP && kind != LIST) {
                return IpldPlace.value(found, names.size());
            }
            long length = in.argument(in.next() & 31);
            if (!(kind == MAP ? key(in, length, names.get(found)) : element(in, length, names.get(found)))) {
                return IpldPlace.missing(found);
            }
            found++;
        }
    }

    /** Goes to the value of this key. */
    private static boolean key(CborLinks in, long pairs, String name) {
        byte[] wanted = name.getBytes(StandardCharsets.UTF_8);
        for (long i = 0; i < pairs; i++) {
            if (in.peek() >> 5 != TEXT) {
                // No name matches a key of another type.
                in.value();
            } else if (in.text().equals(ByteBuffer.wrap(wanted))) {
                return true;
            }
            in.value();
        }
        return false;
    }

    private static boolean element(CborLinks in, long length, String name) {
        long index = IpldPlace.index(name, length);
        for (long i = 0; i < index; i++) {
            in.value();
        }
        return index >= 0;
    }
}
