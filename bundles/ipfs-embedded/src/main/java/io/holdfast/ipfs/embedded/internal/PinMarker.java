package io.holdfast.ipfs.embedded.internal;

import io.holdfast.ipfs.embedded.internal.segment.Location;
import io.holdfast.model.Cid;
import io.holdfast.unixfs.DagWalker;
import io.holdfast.unixfs.DagWalker.Step;
import io.holdfast.unixfs.MalformedBlockException;
import io.holdfast.unixfs.UnixFs;
import io.holdfast.unixfs.WalkScale;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks the blocks below the pins for one garbage collection. If it cannot read a block with links, it protects the whole
 * {@link PinExtent} of that pin instead. For one thread at a time.
 */
@NullMarked
final class PinMarker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PinMarker.class);
    private static final int MAX_WARNINGS = 100;
    /**
     * The depth of a step whose children need not be stored: the pin is unfinished, or its depth ends there. The walk still marks those
     * that are. A limited pin starts at this number plus its depth.
     */
    private static final int OPTIONAL = 1 << 30;

    private final BlockStore blocks;
    private final Marks marks;
    private final Consumer<String> errors;
    private final DagWalker walker = new DagWalker(WalkScale.STORE);
    /** A block that was only put or looked at is marked, but its children are not. So the walk needs a set of its own. */
    private final ExpandedBlocks expanded = new ExpandedBlocks(WalkScale.STORE);
    private @Nullable Cid root;
    private PinExtent extent = PinExtent.UNKNOWN;
    private PinExtent unwalked = PinExtent.EMPTY;
    private long warnings;

    /** @param errors gets a line for each of the first unreadable blocks */
    PinMarker(BlockStore blocks, Marks marks, Consumer<String> errors) {
        this.blocks = blocks;
        this.marks = marks;
        this.errors = errors;
    }

    /** Begins to mark a recorded pin. The last one must have ended. */
    void begin(Cid cid, PinEntry pin) {
        if (pin.kind() == PinTable.Kind.DIRECT) {
            marks.add(cid.multihash());
        } else {
            begin(new Step(cid, pin.depth() < 0 ? Step.UNLIMITED : OPTIONAL + Math.min(pin.depth(), OPTIONAL - 1)), pin.extent());
        }
    }

    /** Begins to mark a pin or repair that has not finished. */
    void beginUnfinished(Cid cid) {
        begin(new Step(cid, OPTIONAL), PinExtent.UNKNOWN);
    }

    private void begin(Step step, PinExtent recorded) {
        root = step.cid();
        extent = recorded;
        walker.push(step);
    }

    /** Marks one block. Returns false if the pin has ended. */
    boolean advance() throws IOException {
        Step next = walker.next();
        if (next == null) {
            return false;
        }
        Cid cid = next.cid();
        Location at = blocks.locate(cid.multihash());
        // a later put of a missing block marks it
        if (at != null) {
            marks.add(cid.multihash());
        }
        Step step = next.depth() >= 0 && next.depth() < OPTIONAL ? new Step(cid, OPTIONAL) : next;
        boolean isLeaf = at == null ? cid.codec() == Cid.RAW : at.isLeaf(cid);
        if (!isLeaf && UnixFs.canWalk(cid) && expanded.add(step)) {
            expand(step, at != null || step.depth() != OPTIONAL);
        }
        return true;
    }

    private void expand(Step step, boolean wasStored) throws IOException {
        byte[] bytes = blocks.get(step.cid());
        try {
            if (bytes != null) {
                walker.expand(step, ByteBuffer.wrap(bytes));
            } else if (wasStored) {
                protectExtent(step.cid());
            }
        } catch (MalformedBlockException e) {
            if (++warnings <= MAX_WARNINGS) {
                LOG.warn("pinned block {} cannot be walked, so the blocks below it may be removed: {}", BlockRules.quote(step.cid()),
                        e.getMessage());
            }
        }
    }

    private void protectExtent(Cid unreadable) {
        unwalked = unwalked.with(extent);
        if (++warnings <= MAX_WARNINGS) {
            String error = "block " + BlockRules.quote(unreadable) + " of pin " + root + " is missing or damaged. All blocks that may lie "
                    + "below it stay until you recover or remove that pin";
            LOG.warn("garbage collection: {}", error);
            errors.accept(error);
        }
    }

    /** Whether this block may lie below an unreadable one. Also valid after {@link #close}. */
    boolean mayBeNeeded(Location block) {
        return unwalked.mayContain(block);
    }

    @Override
    public void close() {
        walker.close();
        expanded.close();
    }
}
