package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.DagWalker.Step;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads a range of a file in order. It holds up to 1 MiB of blocks that it has read ahead, and 64 KiB of links. It reads neither empty
 * subtrees nor those outside the range. One pull at a time. Close it if you stop before the end.
 */
public final class FileReader implements AutoCloseable {
    private static final int MAX_DEPTH = 64;

    /** The range of each step is the place of its block in the file. */
    private final DagWalker walker = new DagWalker(WalkScale.DAG);
    private final ReadAhead blocks;
    private final Cid root;
    private final long size;
    private final long end;
    private long position;

    /**
     * @param offset of the first byte wanted, >= 0
     * @param length of the part, >= 0; cut at the end of the file
     */
    public FileReader(BlockSource source, UnixFsNode.File file, long offset, long length) {
        if (offset < 0 || length < 0) {
            throw new IllegalArgumentException("invalid part of a file: offset " + offset + ", length " + length + ", expected 0 or more");
        }
        this.blocks = new ReadAhead(source);
        this.root = file.cid();
        this.size = file.size();
        this.position = Math.min(offset, size);
        this.end = length > size - position ? size : position + length;
        walker.push(new Step(root, MAX_DEPTH, 0, size, ""));
    }

    /**
     * The next bytes.
     *
     * @return null at the end, else at least one byte; fails with {@link MalformedBlockException} when the blocks do not make up the
     *     file, or as the source does
     */
    public CompletionStage<ByteBuffer> next() {
        if (position >= end) {
            return CompletableFuture.completedFuture(null);
        }
        return AsyncLoop.untilValue(this::readBlock).whenComplete((bytes, e) -> {
            if (e != null || position >= end) {
                close();
            }
        });
    }

    /** Returns null if the next block itself has no bytes of the range. */
    private CompletionStage<ByteBuffer> readBlock() {
        Step step = walker.next();
        if (step == null) {
            throw new MalformedBlockException("file " + root + " ends at byte " + position + " of " + size);
        }
        CompletionStage<ByteBuffer> block = blocks.take(step);
        walker.siblings(ReadAhead.BLOCKS).forEach(blocks::offer);
        return block.thenApply(bytes -> inRange(enter(step, bytes), step.from()));
    }

    /** Pushes the children that overlap the range, and returns the block's own bytes of the file. */
    private ByteBuffer enter(Step step, ByteBuffer block) {
        Cid cid = step.cid();
        if (cid.codec() == Cid.RAW) {
            checkSize(step, block.remaining());
            return block.slice();
        }
        if (cid.codec() != Cid.DAG_PB) {
            throw UnixFs.unsupported(cid);
        }
        DagPb pb = DagPb.read(block);
        UnixFsData data = UnixFsData.read(pb.data());
        if (data.type() != UnixFsData.FILE && data.type() != UnixFsData.RAW || data.blockSizes().count() != pb.linkCount()) {
            throw new MalformedBlockException("malformed file: block " + cid + " of " + root + " has " + pb.linkCount()
                    + " links, " + data.blockSizes().count() + " sizes, type " + data.type());
        }
        checkSize(step, data.contentBytes());
        if (pb.linkCount() > 0) {
            pushChildren(step, pb, data);
        }
        return data.data() == null ? ByteBuffer.allocate(0) : data.data().slice();
    }

    private void pushChildren(Step parent, DagPb pb, UnixFsData data) {
        if (parent.depth() == 0) {
            throw new MalformedBlockException("malformed file: " + root + " is deeper than " + MAX_DEPTH);
        }
        walker.pushAll(steps -> EntityLinks.forEachPiece(parent.cid(), pb, data, parent.from(), part -> {
            long to = part.start() + part.length();
            if (Math.max(part.start(), position) < Math.min(to, end)) {
                steps.accept(new Step(part.cid(), parent.depth() - 1, part.start(), to, ""));
            }
        }));
    }

    private void checkSize(Step step, long found) {
        long expected = step.to() - step.from();
        if (found != expected) {
            throw new MalformedBlockException("malformed file: block " + step.cid() + " of " + root + " stands for " + found
                    + " bytes, expected " + expected);
        }
    }

    private ByteBuffer inRange(ByteBuffer bytes, long start) {
        if (start + bytes.remaining() <= position) {
            return null;
        }
        int from = (int) (position - start);
        int to = (int) Math.min(bytes.remaining(), end - start);
        position = start + to;
        return bytes.slice(from, to - from);
    }

    /** Stops the reading and frees its scratch file. Any thread; idempotent. */
    @Override
    public void close() {
        walker.close();
    }
}
