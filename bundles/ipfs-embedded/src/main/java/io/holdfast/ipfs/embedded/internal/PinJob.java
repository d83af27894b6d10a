package io.holdfast.ipfs.embedded.internal;

import io.holdfast.ipfs.embedded.internal.segment.Location;
import io.holdfast.ipfs.embedded.internal.segment.SegmentProbe;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks that all blocks of a pin are stored, and then records the pin. It walks the DAG even if the CID is pinned already, in time slices.
 * It fetches missing and damaged blocks from other members, and continues with their siblings meanwhile.
 */
@NullMarked
final class PinJob {
    private static final long SLICE_NANOS = 10_000_000;
    /** Names a step whose first read has failed. The walk has visited the unnamed step already, and would skip it. */
    private static final String SECOND_READ = "second read";

    enum Mode {
        /** Reads only blocks with links. For the others it trusts the index. */
        PIN,
        /** As {@link #PIN}, but fetches nothing. */
        STORED,
        /** Reads and checks every block. If no member has one of them, it still replaces the others, and then fails. */
        REPAIR
    }

    /** Opens the window, with its two callbacks. */
    interface Fetches {
        FetchWindow open(Runnable wakeUp, BiConsumer<Cid, Throwable> failed);
    }

    private final BlockStore blocks;
    private final PinTable pins;
    private final Work work;
    private final FetchWindow fetches;
    private final Cid root;
    private final int maxDepth;
    private final Mode mode;
    private final LongConsumer progress;
    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private final DagWalker walker = new DagWalker(WalkScale.DAG);
    private final SegmentProbe probe;
    /** How often there was a reason to go on since the walk last stood still. */
    private final AtomicInteger signals = new AtomicInteger();
    private final AtomicReference<@Nullable ClusterException> firstLoss = new AtomicReference<>();
    private PinExtent extent = PinExtent.EMPTY;
    private long seen;
    private volatile long told;

    PinJob(BlockStore blocks, PinTable pins, Work work, Fetches fetches, Pin pin, Mode mode, LongConsumer progress) {
        this.blocks = blocks;
        this.pins = pins;
        this.work = work;
        this.fetches = fetches.open(this::goOn, this::fetchFailed);
        this.root = pin.cid();
        this.maxDepth = pin.maxDepth();
        this.mode = mode;
        this.progress = progress;
        this.probe = blocks.probe();
    }

    Cid root() {
        return root;
    }

    PinProgress progress() {
        return new PinProgress(root, told, fetches.bytes());
    }

    private void tell() {
        if (seen > told) {
            told = seen;
            progress.accept(seen);
        }
    }

    CompletableFuture<Void> begin() {
        result.whenComplete((pinned, e) -> {
            fetches.close();
            walker.close();
        });
        work.run(result, () -> {
            walker.push(new Step(root, maxDepth));
            if (mode == Mode.REPAIR && pins.kind(root) != PinTable.Kind.ofDepth(maxDepth)) {
                holdAndGoOn();
            } else {
                goOn();
            }
        });
        return result;
    }

    /** No pin protects the good blocks if this repair fails, so a hold must. */
    private void holdAndGoOn() {
        CompletableFuture<Void> held = new CompletableFuture<>();
        result.whenComplete((pinned, e) -> held.cancel(false));
        held.whenComplete((ok, e) -> {
            if (e == null) {
                goOn();
            } else {
                result.completeExceptionally(e);
            }
        });
        pins.hold(root, held);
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
                tell();
                work.run(result, this::slice);
                return;
            }
        }
        tell();
        if (!walker.hasNext() && fetches.isIdle()) {
            finish();
        } else if (!signals.compareAndSet(before, 0)) {
            work.run(result, this::slice);
        }
    }

    private void finish() {
        ClusterException loss = firstLoss.get();
        if (loss == null) {
            boolean needsExtent = maxDepth != 0 && root.codec() != Cid.RAW;
            pins.pin(root, PinEntry.of(maxDepth, needsExtent ? extent : PinExtent.UNKNOWN), result);
        } else {
            result.completeExceptionally(loss);
        }
    }

    /** Looks at one more node; false = the walk is at its end, or waits for blocks. */
    private boolean step() throws IOException {
        List<Step> arrived = fetches.poll();
        for (Step step : arrived) {
            if (visit(step) != null) {
                throw missing(step.cid(), new ClusterException.NotFound("it is unreadable although it was just stored"));
            }
        }
        Step next = fetches.isFull() ? null : walker.next();
        if (next == null) {
            // more blocks may have arrived, and no further signal comes for them
            return !arrived.isEmpty();
        }
        Step lacking = mode == Mode.REPAIR && !walker.visit(next) ? null : visit(next);
        if (lacking != null) {
            fetch(lacking);
        }
        return true;
    }

    private void fetch(Step step) {
        if (mode == Mode.STORED) {
            throw missing(step.cid(), new ClusterException.NotFound("it is not stored on this peer"));
        }
        try {
            fetches.fetch(step);
        } catch (ClusterException.NotFound e) {
            throw missing(step.cid(), e);
        }
    }

    private void fetchFailed(Cid cid, Throwable e) {
        ClusterException failure = missing(cid, ClusterException.of(e));
        firstLoss.compareAndSet(null, failure);
        if (mode != Mode.REPAIR || !(failure instanceof ClusterException.NotFound)) {
            result.completeExceptionally(failure);
        }
    }

    /** Returns null if the block is stored, or else the step to fetch. */
    private @Nullable Step visit(Step step) throws IOException {
        Cid cid = step.cid();
        boolean isInner = true;
        if (cid.multihash().code() != Multihash.IDENTITY) {
            Location at = blocks.visit(cid.multihash(), probe);
            if (at == null) {
                return step;
            }
            seen++;
            extent = extent.with(at);
            isInner = step.depth() != 0 && !at.isLeaf(cid);
        }
        // a repair has skipped repeated steps already
        boolean needsRead = mode == Mode.REPAIR || (isInner && (cid.equals(root) || walker.visit(step)));
        byte[] bytes = needsRead ? blocks.get(cid) : null;
        if (needsRead && bytes == null) {
            return new Step(cid, step.depth(), step.from(), step.to(), SECOND_READ);
        }
        if (bytes != null && isInner) {
            expand(step, bytes);
        }
        return null;
    }

    private void expand(Step step, byte[] bytes) {
        try {
            walker.expand(step, ByteBuffer.wrap(bytes));
        } catch (MalformedBlockException e) {
            throw new ClusterException.Refused(
                    "block " + BlockRules.quote(step.cid()) + " cannot be walked (needed by " + root + "): " + e.getMessage());
        }
    }

    private ClusterException missing(Cid cid, ClusterException why) {
        String what = "block not found: " + BlockRules.quote(cid) + (cid.equals(root) ? "" : " (needed by " + root + ")")
                + ": " + why.getMessage();
        // a full disk or a busy node must stay what it is
        return why instanceof ClusterException.NotFound ? new ClusterException.NotFound(what) : why;
    }
}
