package io.holdfast.ipfs.embedded.internal;

import io.holdfast.model.Multihash;
import io.holdfast.unixfs.BlockSet;
import io.holdfast.unixfs.WalkScale;
import java.io.UncheckedIOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blocks that one garbage collection keeps. If the disk has no room for the exact set, a Bloom filter answers instead. It keeps every
 * marked block, and a little garbage until the next collection. Thread-safe.
 */
@NullMarked
final class Marks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Marks.class);

    private final BloomFilter filter = new BloomFilter();
    private @Nullable BlockSet exact;

    Marks(WalkScale scale) {
        exact = new BlockSet(scale);
    }

    synchronized void add(Multihash hash) {
        byte[] key = hash.toBytes();
        filter.add(key);
        try {
            if (exact != null) {
                exact.add(key);
            }
        } catch (UncheckedIOException e) {
            dropExactSet(e);
        }
    }

    synchronized boolean contains(Multihash hash) {
        byte[] key = hash.toBytes();
        try {
            return filter.mayContain(key) && (exact == null || exact.contains(key));
        } catch (UncheckedIOException e) {
            dropExactSet(e);
            return true;
        }
    }

    private void dropExactSet(UncheckedIOException cause) {
        LOG.warn("this garbage collection may leave some garbage for the next one: {}", cause.getMessage());
        close();
    }

    /** Frees the scratch file. The filter still answers. */
    @Override
    public synchronized void close() {
        if (exact != null) {
            exact.close();
            exact = null;
        }
    }
}
