package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.unixfs.DagVerifier.Healer;
import io.holdfast.unixfs.DagVerifier.Report;
import io.holdfast.unixfs.DagWalker.Step;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One walk of a {@link DagVerifier}. Only one slice runs at a time, so the counters need no lock. */
@NullMarked
final class VerifyingWalk {
    private static final long SLICE_NANOS = 10_000_000;
    private static final String MISSING = "is missing or unreadable";
    private static final String ALTERED = "does not match its hash";

    private final DagVerifier verifier;
    private final LongFunction<? extends CompletionStage<?>> pace;
    private final @Nullable Healer healer;
    private final DagWalker walker = new DagWalker(WalkScale.DAG);
    private final CompletableFuture<Report> result = new CompletableFuture<>();
    /** The handlers of finished stages. */
    private final Queue<Runnable> ready = new ConcurrentLinkedQueue<>();
    private final Set<CompletableFuture<?>> reads = ConcurrentHashMap.newKeySet();
    /** The wake-ups since the walk last had to wait. */
    private final AtomicInteger signals = new AtomicInteger();
    private int underWay;
    private long blocks;
    private long bytes;
    private long unchecked;
    private String problem = "";

    VerifyingWalk(DagVerifier verifier, LongFunction<? extends CompletionStage<?>> pace, @Nullable Healer healer) {
        this.verifier = verifier;
        this.pace = pace;
        this.healer = healer;
    }

    CompletableFuture<Report> begin(Cid root, int depth) {
        result.whenComplete((report, e) -> {
            walker.close();
            reads.forEach(read -> read.cancel(false));
        });
        post(() -> walker.push(new Step(root, Math.max(depth, Step.UNLIMITED))));
        return result;
    }

    private void post(Runnable handler) {
        ready.add(handler);
        if (signals.getAndIncrement() == 0) {
            schedule();
        }
    }

    private void schedule() {
        try {
            verifier.executor.execute(this::slice);
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    private void slice() {
        long end = System.nanoTime() + SLICE_NANOS;
        try {
            while (!result.isDone()) {
                int before = signals.get();
                if (!advance() && signals.compareAndSet(before, 0)) {
                    return;
                }
                if (System.nanoTime() - end > 0) {
                    schedule();
                    return;
                }
            }
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        } catch (Error e) {
            result.completeExceptionally(e);
            throw e;
        }
    }

    /** Returns false if the walk must wait, or has ended. */
    private boolean advance() {
        Runnable handler = ready.poll();
        if (handler != null) {
            handler.run();
            return true;
        }
        Step step = underWay < verifier.parallelReads ? walker.next() : null;
        if (step == null && underWay == 0) {
            finish();
        } else if (step != null && walker.visit(step)) {
            read(step);
        }
        return step != null;
    }

    private void read(Step step) {
        Multihash hash = step.cid().multihash();
        if (hash.code() == Multihash.IDENTITY) {
            unchecked += expand(step, ByteBuffer.wrap(hash.digest())) ? 0 : 1;
            return;
        }
        underWay++;
        when(cancellable(verifier.storage.apply(step.cid())), (block, e) -> {
            if (e != null && !(ClusterException.of(e) instanceof ClusterException.NotFound)) {
                result.completeExceptionally(e);
            } else if (block == null) {
                onBadBlock(step, MISSING);
            } else if (!accept(step, block)) {
                onBadBlock(step, ALTERED);
            }
        });
    }

    /** Returns false if the bytes do not match the hash. */
    private boolean accept(Step step, ByteBuffer block) {
        Multihash.Verdict verdict = step.cid().multihash().verify(block);
        if (verdict == Multihash.Verdict.DIFFERS) {
            return false;
        }
        int size = block.remaining();
        unchecked += expand(step, block) && verdict == Multihash.Verdict.MATCHES ? 0 : 1;
        blocks++;
        bytes += size;
        when(pace.apply(size), (ignored, e) -> {
            underWay--;
            if (e != null) {
                result.completeExceptionally(e);
            }
        });
        return true;
    }

    /** Returns false if some links cannot be parsed. */
    private boolean expand(Step step, ByteBuffer block) {
        try {
            if (step.cid().codec() != Cid.RAW) {
                walker.expand(step, block);
            }
            return true;
        } catch (MalformedBlockException e) {
            return false;
        }
    }

    private void onBadBlock(Step step, String fault) {
        if (healer == null) {
            record(step.cid(), fault);
            finish();
            return;
        }
        when(cancellable(healer.replace(step.cid())), (block, e) -> {
            if (e != null) {
                result.completeExceptionally(e);
            } else if (block == null || !accept(step, block)) {
                record(step.cid(), fault);
                underWay--;
            }
        });
    }

    private void record(Cid cid, String fault) {
        if (problem.isEmpty()) {
            problem = "block " + UnixFs.quote(cid) + " " + fault;
        }
    }

    private void finish() {
        result.complete(new Report(blocks, bytes, unchecked, problem));
    }

    private <T extends @Nullable Object> CompletionStage<T> cancellable(CompletionStage<T> stage) {
        CompletableFuture<T> read = stage.toCompletableFuture();
        reads.add(read);
        read.whenComplete((block, e) -> reads.remove(read));
        if (result.isDone()) {
            read.cancel(false);
        }
        return read;
    }

    private <T extends @Nullable Object> void when(CompletionStage<T> stage, BiConsumer<@Nullable T, @Nullable Throwable> handler) {
        stage.whenComplete((value, e) -> post(() -> handler.accept(value, e)));
    }
}
