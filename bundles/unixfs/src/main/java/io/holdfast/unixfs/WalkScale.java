package io.holdfast.unixfs;

import org.jspecify.annotations.NullMarked;

/** Says how much heap and disk a {@link DagWalker} or a {@link BlockSet} may use. */
@NullMarked
public enum WalkScale {
    /** One of many walks. A set takes 64 KiB of heap. The walk fails rather than use the last 256 MiB of the disk. */
    DAG(64 << 10, 256 << 20),
    /** The one walk over a whole store. A set takes 8 MiB of heap. The walk leaves 64 MiB of the disk for the store's own writes. */
    STORE(8 << 20, 64 << 20);

    final int setBytes;
    final long diskReserve;

    WalkScale(int setBytes, long diskReserve) {
        this.setBytes = setBytes;
        this.diskReserve = diskReserve;
    }
}
