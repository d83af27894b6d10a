package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.DagWalker.Step;
import io.holdfast.unixfs.internal.scratch.RecordStack;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Turns the links of one block into steps. It reads nested identity CIDs in place: a block can nest 300,000 of them, and a copy of each
 * would take quadratic time.
 */
@NullMarked
final class LinkExpansion {
    private final Consumer<Step> steps;
    /** The offset, length and depth of each pending link inside the current identity CID. */
    private final RecordStack nested;
    private @Nullable MalformedBlockException failure;

    private LinkExpansion(Consumer<Step> steps, RecordStack nested) {
        this.steps = steps;
        this.nested = nested;
    }

    static void run(Step parent, ByteBuffer block, WalkScale scale, Consumer<Step> steps) {
        try (RecordStack nested = new RecordStack(scale.diskReserve)) {
            LinkExpansion expansion = new LinkExpansion(steps, nested);
            UnixFs.scanLinks(parent.cid(), block, link -> expansion.flatten(link, below(parent.depth())));
            if (expansion.failure != null) {
                throw expansion.failure;
            }
        }
    }

    private static int below(int depth) {
        return depth < 0 ? Step.UNLIMITED : depth - 1;
    }

    private void flatten(ByteBuffer link, int depth) {
        byte[] outermost = new byte[link.remaining()];
        link.get(outermost);
        follow(ByteBuffer.wrap(outermost), depth);
        for (ByteBuffer next = nested.poll(); next != null; next = nested.poll()) {
            follow(ByteBuffer.wrap(outermost, next.getInt(), next.getInt()), next.getInt());
        }
    }

    private void follow(ByteBuffer link, int depth) {
        InlineBlock inline = InlineBlock.of(link);
        try {
            if (inline == null) {
                steps.accept(new Step(DagPb.cid(link), depth));
            } else if (depth != 0) {
                switch (inline.codec()) {
                    case Cid.RAW, UnixFs.CBOR, UnixFs.JSON -> {
                    }
                    case Cid.DAG_PB -> DagPb.scan(inline.bytes(), beginNested(depth));
                    case Cid.DAG_CBOR -> CborLinks.scan(inline.bytes(), beginNested(depth));
                    default -> steps.accept(new Step(DagPb.cid(link), depth));
                }
            }
        } catch (MalformedBlockException e) {
            // a bad link must not hide its siblings from garbage collection
            failure = failure == null ? e : failure;
        }
    }

    private Consumer<ByteBuffer> beginNested(int depth) {
        nested.beginFrame();
        return link -> nested.add(ByteBuffer.allocate(3 * Integer.BYTES)
                .putInt(link.arrayOffset() + link.position()).putInt(link.remaining()).putInt(below(depth)).array());
    }
}
