package io.holdfast.ipfs.embedded.internal.segment;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * Tells one walk whether the file of a block is still in the folder, and long enough. It asks the file system once for each run of blocks
 * in the same file. For one thread at a time.
 */
@NullMarked
public final class SegmentProbe {
    private final BlockSegments segments;
    private int id = -1;
    private long size;

    public SegmentProbe(BlockSegments segments) {
        this.segments = segments;
    }

    public boolean reaches(Location location) throws IOException {
        if (location.segment() != id || location.end() > size) {
            BlockSegment segment = segments.get(location.segment());
            size = segment == null ? 0 : segment.sizeInFolder();
            id = location.segment();
        }
        return location.end() <= size;
    }
}
