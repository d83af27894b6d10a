package io.holdfast.ipfs.embedded.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.model.Pin;
import io.holdfast.spi.ipfs.PinProgress;
import io.holdfast.unixfs.DagWalker;
import io.holdfast.unixfs.DagWalker.Step;
import io.holdfast.unixfs.MalformedBlockException;
import io.holdfast.unixfs.WalkScale;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks that all blocks of a pin are stored, and then records the pin. It works in time slices and does not read known leaves.
 * It fetches missing blocks from other members, and continues with their siblings meanwhile.
 */
@NullMarked
final class PinJob {
    private static final long SLICE_NANOS = 10_000_000;
    private static final int REPORT_EVERY = 256;

    private final BlockStore blocks;
    private final PinTable pins;
    private final Work work;
    private final FetchWindow fetches;
    private final Cid root;
    private final int maxDepth;
    private final PinTable.Kind kind;
    private final LongConsumer progress;
    private final CompletableFuture<Void> result;
    private final DagWalker walker = new DagWalker(WalkScale.DAG);
    /** How often there was a reason to go on since the walk last stood still. */
    private final AtomicInteger signals = new AtomicInteger();
    private long seen;
    private volatile long told;

    /** @param fetches opens the window, which reports each fetched block to its argument */
    PinJob(BlockStore blocks, PinTable pins, Work work, Function<BiConsumer<Cid, @Nullable Throwable>, FetchWindow> fetches, Pin pin,
            LongConsumer progress, CompletableFuture<Void> result) {
        this.blocks = blocks;
        this.pins = pins;
        this.work = work;
        this.fetches = fetches.apply(this::fetched);
        this.root = pin.cid();
        this.kind = PinTable.Kind.ofDepth(pin.maxDepth());
        this.maxDepth = pin.maxDepth();
        this.progress = progress;
        this.result = result;
    }

    Cid root() {
        return root;
    }

    PinProgress progress() {
        return new PinProgress(root, told, fetches.bytes());
    }

    private void tell() {
        told = seen;
        progress.accept(seen);
    }

    void begin() {
        work.run(result, () -> {
            if (pins.kind(root) == kind) {
                // behind an unpin that is on its way to the disk
                pins.change(root, kind, result);
            } else {
                walker.push(new Step(root, maxDepth));
                goOn();
            }
        });
        result.whenComplete((pinned, e) -> {
            fetches.close();
            walker.close();
        });
    }

    /** Any thread; only one slice runs at a time. */
    private void goOn() {
        if (signals.getAndIncrement() == 0) {
            work.run(result, this::slice);
        }
    }

    private void slice() throws IOException {
        int before = signals.get();
        long end = System.nanoTime() + SLICE_NANOS;
        while (step()) {
            if (System.nanoTime() - end > 0) {
                if (work.stopping()) {
                    throw Work.ended();
                }
                work.run(result, this::slice);
                return;
            }
        }
        tell();
        if (!walker.hasNext() && fetches.isIdle()) {
            pins.change(root, kind, result);
        } else if (!signals.compareAndSet(before, 0)) {
            work.run(result, this::slice);
        }
    }

    /** Looks at one more node; false = the walk is at its end, or waits for blocks. */
    private boolean step() throws IOException {
        List<Step> arrived = fetches.poll();
        for (Step step : arrived) {
            visitOrFetch(step);
        }
        Step next = fetches.isFull() ? null : walker.next();
        if (next == null) {
            // more blocks may have arrived, and no further signal comes for them
            return !arrived.isEmpty();
        }
        visitOrFetch(next);
        return true;
    }

    private void visitOrFetch(Step step) throws IOException {
        if (visit(step)) {
            return;
        }
        try {
            fetches.fetch(step);
        } catch (ClusterException.NotFound e) {
            throw missing(step.cid(), e);
        }
    }

    private void fetched(Cid cid, @Nullable Throwable e) {
        if (e == null) {
            goOn();
        } else {
            result.completeExceptionally(missing(cid, ClusterException.of(e)));
        }
    }

    /** False = the block is not here. */
    private boolean visit(Step step) throws IOException {
        Cid cid = step.cid();
        if (cid.multihash().code() == Multihash.IDENTITY) {
            descend(step);
            return true;
        }
        Location at = blocks.visit(cid.multihash());
        if (at == null) {
            return false;
        }
        if (++seen % REPORT_EVERY == 0) {
            tell();
        }
        if (step.depth() != 0 && cid.codec() != Cid.RAW && at.leaf() != cid.codec()) {
            descend(step);
        }
        return true;
    }

    private void descend(Step step) throws IOException {
        Cid cid = step.cid();
        if (!cid.equals(root) && (!walker.visit(step) || knownWhole(cid))) {
            return;
        }
        byte[] bytes = blocks.get(cid);
        if (bytes == null) {
            throw missing(cid, new ClusterException.NotFound("it is damaged"));
        }
        try {
            walker.expand(step, ByteBuffer.wrap(bytes));
        } catch (MalformedBlockException e) {
            throw new ClusterException.Refused(
                    "block " + BlockRules.quote(cid) + " cannot be walked (needed by " + root + "): " + e.getMessage());
        }
    }

    /** Another pin vouches for this part; not while garbage is collected, when that pin may just be going. */
    private boolean knownWhole(Cid cid) throws IOException {
        return kind == PinTable.Kind.RECURSIVE && !blocks.isMarking() && pins.kind(cid) == PinTable.Kind.RECURSIVE;
    }

    private ClusterException missing(Cid cid, ClusterException why) {
        String what = "block not found: " + BlockRules.quote(cid) + (cid.equals(root) ? "" : " (needed by " + root + ")")
                + ": " + why.getMessage();
        // a full disk or a busy node must stay what it is
        return why instanceof ClusterException.NotFound ? new ClusterException.NotFound(what) : why;
    }
}
