package io.holdfast.transfer.internal.copy;

import static io.holdfast.transfer.internal.copy.BlockingCalls.await;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.model.Pin;
import io.holdfast.spi.ipfs.BlockUpload;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.unixfs.DagWalker;
import io.holdfast.unixfs.DagWalker.Step;
import io.holdfast.unixfs.MalformedBlockException;
import io.holdfast.unixfs.WalkScale;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * Copies the blocks of one pin to a daemon, and pins it there. The blocks go in batches. If garbage collection takes a part of a batch
 * before it is pinned, the copy repeats that batch in halves, so it finishes even if collections follow each other closely.
 */
final class PinCopy {
    private static final int BATCH_BLOCKS = 4096;
    private static final int BATCH_BYTES = 32 << 20;
    private static final int ATTEMPTS_PER_BLOCK = 50;

    private final Pin pin;
    private final Function<Cid, ByteBuffer> source;
    private final IpfsConnector target;
    private final TemporaryPins.Journal temporary;
    private final LongConsumer written;

    PinCopy(Pin pin, Function<Cid, ByteBuffer> source, IpfsConnector target, TemporaryPins.Journal temporary, LongConsumer written) {
        this.pin = pin;
        this.source = source;
        this.target = target;
        this.temporary = temporary;
        this.written = written;
    }

    /** After an outage or an interrupt, the temporary pins stay for the next attempt. */
    void run() throws IOException {
        try (DagWalker walker = new DagWalker(WalkScale.DAG)) {
            expand(walker, new Step(pin.cid(), pin.maxDepth()), read(pin.cid()));
            while (!copyBatch(walker)) {
                BlockingCalls.checkInterrupt();
            }
        } catch (ClusterException e) {
            if (!BlockingCalls.isOutage(e)) {
                temporary.release();
            }
            throw e;
        }
        temporary.release();
    }

    /** Copies and pins the next blocks, and returns whether they were the last ones. */
    private boolean copyBatch(DagWalker walker) throws IOException {
        List<Cid> batch = new ArrayList<>();
        boolean isLast;
        // a connector protects an upload's blocks until its last block is pinned, as far as its daemon allows
        try (BlockUpload upload = await(target.upload())) {
            isLast = fill(upload, walker, batch);
            try {
                if (isLast) {
                    await(upload.end());
                    pinStored();
                } else {
                    temporary.hold(upload, batch);
                }
                return isLast;
            } catch (ClusterException e) {
                if (BlockingCalls.isOutage(e)) {
                    throw e;
                }
            }
        }
        repeat(batch, 1);
        if (isLast) {
            pinStored();
        }
        return isLast;
    }

    /** Uploads the next blocks, adds them to the list, and returns whether they were the last ones. */
    private boolean fill(BlockUpload upload, DagWalker walker, List<Cid> batch) {
        for (long bytes = 0; batch.size() < BATCH_BLOCKS && bytes < BATCH_BYTES;) {
            BlockingCalls.checkInterrupt();
            Step step = walker.next();
            if (step == null) {
                // the root goes last: a pin that waits for it in kubo then finds all other blocks
                add(upload, batch, pin.cid(), read(pin.cid()));
                return true;
            }
            if (walker.visit(step)) {
                ByteBuffer block = read(step.cid());
                expand(walker, step, block);
                bytes += add(upload, batch, step.cid(), block);
            }
        }
        return false;
    }

    private int add(BlockUpload upload, List<Cid> batch, Cid cid, ByteBuffer block) {
        if (BlockChecks.isInline(cid)) {
            return 0;
        }
        int size = block.remaining();
        put(upload, cid, block);
        batch.add(cid);
        written.accept(size);
        return size;
    }

    private void put(BlockUpload upload, Cid cid, ByteBuffer block) {
        // an upload trusts its caller, so the daemon must check what this node cannot
        boolean isChecked = cid.multihash().code() == Multihash.SHA2_256
                || cid.multihash().verify(block.duplicate()) == Multihash.Verdict.MATCHES;
        await(isChecked ? upload.put(cid, block) : target.putBlock(cid, block));
    }

    private void repeat(List<Cid> blocks, int attempt) throws IOException {
        try (BlockUpload upload = await(target.upload())) {
            blocks.forEach(cid -> put(upload, cid, read(cid)));
            temporary.hold(upload, blocks);
            return;
        } catch (ClusterException e) {
            if (BlockingCalls.isOutage(e) || attempt == ATTEMPTS_PER_BLOCK) {
                throw e;
            }
        }
        int half = blocks.size() / 2;
        if (half == 0) {
            repeat(blocks, attempt + 1);
        } else {
            repeat(blocks.subList(0, half), 1);
            repeat(blocks.subList(half, blocks.size()), 1);
        }
    }

    private void pinStored() {
        BlockingCalls.awaitProgress(target.pinTimeout(), progress -> target.pinStored(pin, progress));
    }

    private ByteBuffer read(Cid cid) {
        return BlockChecks.isInline(cid) ? BlockChecks.inline(cid) : source.apply(cid);
    }

    private static void expand(DagWalker walker, Step step, ByteBuffer block) {
        try {
            walker.expand(step, block);
        } catch (MalformedBlockException e) {
            throw new ClusterException.Invalid(BlockChecks.problem(step.cid(), String.valueOf(e.getMessage())));
        }
    }
}
