package io.holdfast.ipfs.embedded.internal;

import io.holdfast.model.Multihash;
import io.holdfast.unixfs.BlockSet;
import io.holdfast.unixfs.WalkScale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The blocks that one garbage collection keeps. Thread-safe. */
@NullMarked
final class Marks implements AutoCloseable {
    private final BlockSet blocks = new BlockSet(WalkScale.STORE);
    private @Nullable RuntimeException failure;

    /** Never throws, so puts and pins do not fail with the collection. */
    synchronized void add(Multihash hash) {
        try {
            if (failure == null) {
                blocks.add(hash.toBytes());
            }
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    /** Throws if any mark was lost, so the sweep removes nothing more. */
    synchronized boolean contains(Multihash hash) {
        if (failure != null) {
            throw failure;
        }
        return blocks.contains(hash.toBytes());
    }

    @Override
    public synchronized void close() {
        blocks.close();
    }
}
