package io.holdfast.ipfs.embedded.internal;

import io.holdfast.unixfs.BlockSet;
import io.holdfast.unixfs.DagWalker.Step;
import io.holdfast.unixfs.WalkScale;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * The blocks whose links a garbage collection has followed. If the disk has no room for the set, it starts empty again. The collection
 * then repeats some work, but skips no block. For one thread at a time.
 */
@NullMarked
final class ExpandedBlocks implements AutoCloseable {
    /** Without a limit, a DAG with repeated links could take exponential time. */
    private static final int MAX_RESTARTS = 64;

    private final WalkScale scale;
    private BlockSet blocks;
    private int restarts;

    ExpandedBlocks(WalkScale scale) {
        this.scale = scale;
        this.blocks = new BlockSet(scale);
    }

    /** Returns false only if the block was added before with the same depth. */
    boolean add(Step step) {
        try {
            return blocks
                    .add(ByteBuffer.allocate(Integer.BYTES + step.cid().size()).putInt(step.depth()).put(step.cid().toBytes()).array());
        } catch (UncheckedIOException e) {
            if (++restarts > MAX_RESTARTS) {
                throw e;
            }
            blocks.close();
            blocks = new BlockSet(scale);
            return true;
        }
    }

    @Override
    public void close() {
        blocks.close();
    }
}
