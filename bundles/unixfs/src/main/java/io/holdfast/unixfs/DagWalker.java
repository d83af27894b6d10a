package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.internal.scratch.RecordStack;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Walks DAGs of any shape depth first, in a fixed amount of heap. The caller reads the blocks, so it decides where they come from, how
 * many are under way, and when to pause or stop:
 *
 * <pre>{@code
 * try (DagWalker walker = new DagWalker(WalkScale.DAG)) {
 *     walker.push(new Step(root, Step.UNLIMITED));
 *     for (Step step = walker.next(); step != null; step = walker.next()) {
 *         if (walker.visit(step)) {
 *             walker.expand(step, read(step.cid()));
 *         }
 *     }
 * }
 * }</pre>
 *
 * <p>Thread-safe. A large walk uses scratch files, and throws {@link java.io.UncheckedIOException} if they fail. The caller must then give
 * it up. See docs/rationale/028-dag-walker.md.
 */
@NullMarked
public final class DagWalker implements AutoCloseable {
    private final RecordStack pending;
    private final BlockSet visited;
    private final WalkScale scale;

    /**
     * A block that the walk has reached. The walker only carries the range and the name, for callers that read files and directories.
     *
     * @param depth the levels below this block that belong to the walk; negative means all
     * @param from  the start of a range of bytes
     * @param to    the end of that range, exclusive
     */
    public record Step(Cid cid, int depth, long from, long to, String name) {
        /** The depth of a walk to the leaves. */
        public static final int UNLIMITED = -1;

        /** A step with the widest range and no name. */
        public Step(Cid cid, int depth) {
            this(cid, depth, 0, Long.MAX_VALUE, "");
        }

        private byte[] encode() {
            byte[] text = name.getBytes(StandardCharsets.UTF_8);
            return ByteBuffer.allocate(2 * Integer.BYTES + 2 * Long.BYTES + cid.size() + text.length)
                    .putInt(cid.size()).put(cid.toBytes()).putInt(depth).putLong(from).putLong(to).put(text).array();
        }

        private static Step decode(ByteBuffer in) {
            byte[] cid = new byte[in.getInt()];
            in.get(cid);
            return new Step(Cid.ofBytes(cid), in.getInt(), in.getLong(), in.getLong(),
                    new String(in.array(), in.position(), in.remaining(), StandardCharsets.UTF_8));
        }
    }

    /** Creates a walker with no pending step. */
    public DagWalker(WalkScale scale) {
        this.scale = scale;
        this.pending = new RecordStack(scale.setBytes, scale.diskReserve);
        this.visited = new BlockSet(scale);
    }

    /** Makes this the next step. */
    public void push(Step step) {
        pushAll(steps -> steps.accept(step));
    }

    /** Puts the steps that the producer emits before all others, in their order. The producer may call only {@link #visit}. */
    public synchronized void pushAll(Consumer<Consumer<Step>> producer) {
        pending.beginFrame();
        producer.accept(step -> pending.add(step.encode()));
    }

    /**
     * Makes the links of this block the next steps, unless the depth is 0. A link with an identity hash is replaced by the links inside
     * it. It remains a step only if its codec is dag-json or unsupported.
     *
     * @param block is neither changed nor kept
     * @throws MalformedBlockException if a part of the block is unreadable; the walk can continue with the links that were found
     */
    public void expand(Step step, ByteBuffer block) {
        if (step.depth() != 0) {
            pushAll(steps -> LinkExpansion.run(step, block, scale, steps));
        }
    }

    /** Removes the next step; null if none is pending. A block comes once for each link to it. */
    public synchronized @Nullable Step next() {
        ByteBuffer record = pending.poll();
        return record == null ? null : Step.decode(record);
    }

    /** Returns whether a step is pending. */
    public synchronized boolean hasNext() {
        return !pending.isEmpty();
    }

    /** Records a visit, and returns false if an equal step was visited before. Expanding only first visits keeps the work linear. */
    public synchronized boolean visit(Step step) {
        return visited.add(step.encode());
    }

    /** Returns the siblings that follow the last step. They remain pending. */
    synchronized List<Step> siblings(int max) {
        return pending.peek(max).stream().map(Step::decode).toList();
    }

    /** Frees the scratch files. An unfinished walk then throws {@link IllegalStateException}. Idempotent. */
    @Override
    public synchronized void close() {
        pending.close();
        visited.close();
    }
}
