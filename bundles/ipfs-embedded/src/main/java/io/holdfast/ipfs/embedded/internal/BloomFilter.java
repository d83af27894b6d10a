package io.holdfast.ipfs.embedded.internal;

import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Never misses a key that was added. It mistakes 1 in 1,400 other keys for added at 3 million keys, and 1 in 25 at 10 million. */
@NullMarked
final class BloomFilter {
    private static final int BITS = 1 << 26;
    private static final int BITS_PER_KEY = 4;

    private final BitSet bits = new BitSet(BITS);
    /** Makes each filter mistake different keys. */
    private final long seed = ThreadLocalRandom.current().nextLong();

    void add(byte[] key) {
        positions(key).forEach(bits::set);
    }

    boolean mayContain(byte[] key) {
        return positions(key).allMatch(bits::get);
    }

    private IntStream positions(byte[] key) {
        long hash = seed;
        for (byte next : key) {
            hash = Long.rotateLeft((hash + next) * 0x9e3779b97f4a7c15L, 31);
        }
        return new SplittableRandom(hash).ints(BITS_PER_KEY, 0, BITS);
    }
}
