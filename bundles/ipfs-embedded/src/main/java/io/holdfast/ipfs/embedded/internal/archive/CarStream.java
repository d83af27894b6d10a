package io.holdfast.ipfs.embedded.internal.archive;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import io.holdfast.unixfs.BlockSource;
import io.holdfast.unixfs.DagWalker;
import io.holdfast.unixfs.DagWalker.Step;
import io.holdfast.unixfs.EntityLinks;
import io.holdfast.unixfs.UnixFs;
import io.holdfast.unixfs.UnixFsNode;
import io.holdfast.unixfs.WalkScale;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A DAG as a CAR of version 1: first the blocks that prove the path to it, then its own, depth first. Close it if you stop before the
 * end. Source: the CARv1 and trustless gateway specifications.
 */
@NullMarked
public final class CarStream implements ByteStream, AutoCloseable {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0).asReadOnlyBuffer();
    private static final Cid EMPTY_BLOCK = Cid.parse("bafkqaaa");
    private static final int SKIPS_PER_PROBE = 1024;

    private final BlockSource source;
    private final CarOptions options;
    private final Cid top;
    /** The range of each step is the wanted part of the file, counted from the first byte of the step's block. */
    private final DagWalker walker = new DagWalker(WalkScale.DAG);
    private boolean isRangeOfFile;
    private boolean begun;
    private long skipped;

    /**
     * Begins with the header.
     *
     * @param path blocks on the way to the DAG, without its own
     * @param top  the first block of the DAG
     */
    public CarStream(BlockSource source, List<Cid> path, Cid top, CarOptions options) {
        this.source = source;
        this.options = options;
        this.top = top;
        walker.push(new Step(top, options.scope() == CarOptions.Scope.BLOCK ? 0 : Step.UNLIMITED));
        walker.pushAll(steps -> path.forEach(cid -> steps.accept(new Step(cid, 0))));
    }

    @Override
    public CompletionStage<@Nullable ByteBuffer> next() {
        if (!begun) {
            begun = true;
            return CompletableFuture.completedFuture(header(top));
        }
        Step step = walker.next();
        if (step == null) {
            close();
            return CompletableFuture.completedFuture(null);
        }
        if (!options.duplicates() && !walker.visit(step)) {
            return skip();
        }
        Cid cid = step.cid();
        if (cid.multihash().code() == Multihash.IDENTITY) {
            // its bytes are in the CID, so it must not be sent
            descend(step, ByteBuffer.wrap(cid.multihash().digest()));
            return skip();
        }
        // a block can come again with another range, and then leads to other blocks
        boolean wasSent = !options.duplicates() && isRangeOfFile && !walker.visit(new Step(cid, 0));
        return source.get(cid).thenApply(block -> {
            descend(step, block);
            return wasSent ? NOTHING : section(cid, block);
        });
    }

    /** The source fails once the client has left. To notice that, a long run without output reads from it periodically. */
    private CompletionStage<@Nullable ByteBuffer> skip() {
        return ++skipped % SKIPS_PER_PROBE == 0 ? source.get(EMPTY_BLOCK).thenApply(block -> NOTHING)
                : CompletableFuture.completedFuture(NOTHING);
    }

    private void descend(Step step, ByteBuffer block) {
        if (options.scope() == CarOptions.Scope.ALL) {
            walker.expand(step, block);
        } else if (step.depth() != 0) {
            pushParts(step.cid().equals(top) ? withRange(step, block) : step, block);
        }
    }

    private Step withRange(Step root, ByteBuffer block) {
        long size = UnixFs.node(top, block) instanceof UnixFsNode.File file ? file.size() : 0;
        EntityRange range = options.range();
        // a directory has no bytes to choose from
        if (range == null || size == 0) {
            return root;
        }
        isRangeOfFile = true;
        return new Step(top, Step.UNLIMITED, range.start(size), range.end(size), "");
    }

    private void pushParts(Step parent, ByteBuffer block) {
        walker.pushAll(steps -> EntityLinks.forEach(parent.cid(), block, 0, part -> {
            long from = Math.max(parent.from(), part.start());
            long end = part.start() + part.length();
            if (!isRangeOfFile) {
                steps.accept(new Step(part.cid(), Step.UNLIMITED));
            } else if (from < Math.min(parent.to(), end)) {
                // all links that want a whole block make equal steps, so the walk enters it once
                long to = parent.to() < end ? parent.to() - part.start() : Long.MAX_VALUE;
                steps.accept(new Step(part.cid(), Step.UNLIMITED, from - part.start(), to, ""));
            }
        }));
    }

    /** Stops the stream and frees its scratch files. Any thread; idempotent. */
    @Override
    public void close() {
        walker.close();
    }

    private static ByteBuffer header(Cid root) {
        byte[] cid = root.toBytes();
        ByteBuffer cbor = ByteBuffer.allocate(32 + cid.length);
        cbor.put((byte) 0xa2).put((byte) 0x65).put("roots".getBytes(StandardCharsets.US_ASCII)).put((byte) 0x81).putShort((short) 0xd82a);
        int length = cid.length + 1;
        if (length < 24) {
            cbor.put((byte) (0x40 | length));
        } else if (length < 256) {
            cbor.put((byte) 0x58).put((byte) length);
        } else {
            cbor.put((byte) 0x59).putShort((short) length);
        }
        cbor.put((byte) 0).put(cid).put((byte) 0x67).put("version".getBytes(StandardCharsets.US_ASCII)).put((byte) 1);
        return framed(new byte[0], cbor.flip());
    }

    private static ByteBuffer section(Cid cid, ByteBuffer block) {
        return framed(cid.toBytes(), block);
    }

    private static ByteBuffer framed(byte[] cid, ByteBuffer bytes) {
        ByteBuffer out = ByteBuffer.allocate(5 + cid.length + bytes.remaining());
        int length = cid.length + bytes.remaining();
        for (; length > 0x7f; length >>>= 7) {
            out.put((byte) (length | 0x80));
        }
        return out.put((byte) length).put(cid).put(bytes.slice()).flip();
    }
}
