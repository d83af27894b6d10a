package io.holdfast.unixfs;

import org.jspecify.annotations.NullMarked;

/** Says how much heap and disk a {@link DagWalker} or a {@link BlockSet} may use. */
@NullMarked
public enum WalkScale {
    /** One of many walks. A set takes 64 KiB of heap. The walk fails rather than use the last 256 MiB of the disk. */
    DAG(64 << 10, 256 << 20),
    /** The one walk over a whole store. A set takes 8 MiB of heap. The walk may use the whole disk, because it frees space. */
    STORE(8 << 20, 0);

    final int setBytes;
    final long diskReserve;

    WalkScale(int setBytes, long diskReserve) {
        this.setBytes = setBytes;
        this.diskReserve = diskReserve;
    }
}
