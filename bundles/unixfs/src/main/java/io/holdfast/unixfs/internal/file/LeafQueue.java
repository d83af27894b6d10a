package io.holdfast.unixfs.internal.file;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.internal.node.BlockWriter;
import io.holdfast.unixfs.internal.node.DagNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.NullMarked;

/**
 * Hashes the leaves of a file on other cores while the caller reads on, and writes them in order on the caller's thread. All uploads share
 * {@value #MAX_BYTES} bytes for waiting leaves; beyond that, each caller hashes for itself. One caller at a time.
 */
@NullMarked
final class LeafQueue implements AutoCloseable {
    private static final int MAX_BYTES = 8 << 20;
    private static final int MAX_LEAVES = 4 * (Runtime.getRuntime().availableProcessors() - 1);
    /** A smaller leaf is hashed before another thread would wake up. */
    private static final int MIN_LEAF_BYTES = 64 << 10;
    private static final Semaphore MEMORY = new Semaphore(MAX_BYTES);

    private final BlockWriter out;
    private final FileLayout layout;
    private final int codec;
    private final Deque<Leaf> waiting = new ArrayDeque<>();

    @SuppressWarnings("ArrayRecordComponent") // never compared, and a copy would cost as much as the hash
    private record Leaf(byte[] block, int fileBytes, ForkJoinTask<Cid> cid) {}

    LeafQueue(BlockWriter out, FileLayout layout, int codec) {
        this.out = out;
        this.layout = layout;
        this.codec = codec;
    }

    /** Takes a leaf that holds so many bytes of the file. Writes one leaf for each, so that back-pressure reaches the caller in time. */
    void add(byte[] block, int fileBytes) {
        if (!waiting.isEmpty() && (waiting.size() >= MAX_LEAVES || MEMORY.availablePermits() < block.length)) {
            writeFirst();
        }
        if (block.length < MIN_LEAF_BYTES || !out.hashes() || !MEMORY.tryAcquire(block.length)) {
            flush();
            write(out.name(codec, block), block, fileBytes);
            return;
        }
        waiting.add(new Leaf(block, fileBytes, ForkJoinTask.adapt(() -> out.name(codec, block)).fork()));
    }

    /** Writes all waiting leaves. */
    void flush() {
        while (!waiting.isEmpty()) {
            writeFirst();
        }
    }

    private void writeFirst() {
        Leaf first = waiting.removeFirst();
        MEMORY.release(first.block.length);
        // Instead of waiting, the caller hashes the newest leaves itself.
        waiting.descendingIterator().forEachRemaining(leaf -> {
            if (!first.cid.isDone() && leaf.cid.tryUnfork()) {
                leaf.cid.quietlyInvoke();
            }
        });
        write(first.cid.join(), first.block, first.fileBytes);
    }

    private void write(Cid cid, byte[] block, int fileBytes) {
        out.put(cid, block);
        layout.add(new FilePart(new DagNode(cid, block.length), fileBytes));
    }

    /** Drops the waiting leaves. */
    @Override
    public void close() {
        waiting.forEach(leaf -> MEMORY.release(leaf.block.length));
        waiting.clear();
    }
}
