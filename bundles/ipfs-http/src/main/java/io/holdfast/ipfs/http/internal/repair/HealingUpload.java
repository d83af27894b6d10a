package io.holdfast.ipfs.http.internal.repair;

import io.holdfast.ipfs.http.internal.hold.GcProtection;
import io.holdfast.ipfs.http.internal.job.Job;
import io.holdfast.ipfs.http.internal.job.Jobs;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.ipfs.BlockUpload;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An upload that replaces the deleted and altered blocks that kubo believes it has, and that garbage collection waits for.
 *
 * <p>Kubo skips such blocks, so each block is read before it is written. In a long run of new leaves only a sample is read. The first
 * block that kubo has ends the run.
 */
@NullMarked
public final class HealingUpload implements BlockUpload {
    private static final int LONG_RUN = 128;
    private static final int SAMPLE = 16;
    /** Bad blocks are replaced at the end, when no block is missing any more. Beyond this size they are replaced at once. */
    private static final int MAX_POSTPONED_BYTES = 4 << 20;
    private static final int MAX_POSTPONED = 1024;

    private final BlockUpload upload;
    private final GcProtection protection;
    private final KuboBlocks kubo;
    private final BlockReplacer replacer;
    private final BiPredicate<Cid, ByteBuffer> isLeaf;
    private final Job job;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final AtomicInteger newInARow = new AtomicInteger();
    private final Map<Cid, ByteBuffer> postponed = new HashMap<>();
    private int postponedBytes;
    /** Completes when the blocks so far have been passed on, in their order. */
    private CompletableFuture<?> passedOn = CompletableFuture.completedFuture(null);
    private long blocks;
    private @Nullable Cid last;
    private boolean isClosed;
    private volatile boolean hasEnded;

    /** Wraps an upload. It closes that upload and the protection. */
    public HealingUpload(BlockUpload upload, GcProtection protection, PinRepair.Tools tools, Jobs jobs,
            BiPredicate<Cid, ByteBuffer> isLeaf) {
        this.upload = upload;
        this.protection = protection;
        this.kubo = tools.kubo();
        this.replacer = tools.replacer();
        this.isLeaf = isLeaf;
        this.job = jobs.until(closed);
    }

    @Override
    public CompletableFuture<@Nullable Void> put(Cid cid, ByteBuffer data) {
        last = cid;
        boolean isRead = newInARow.get() < LONG_RUN || ++blocks % SAMPLE == 0 || !isLeaf.test(cid, data);
        CompletableFuture<Void> ready = protection.acquire().thenCompose(
                held -> isRead ? inspect(cid, data) : CompletableFuture.<Void>completedFuture(null));
        CompletableFuture<CompletableFuture<@Nullable Void>> passed =
                passedOn.thenCombine(ready, (before, inspected) -> whileOpen(() -> upload.put(cid, data)));
        passedOn = passed;
        return passed.thenCompose(taken -> taken);
    }

    /** If the read fails, the put that follows reports what is wrong with the daemon. */
    private CompletableFuture<Void> inspect(Cid cid, ByteBuffer data) {
        return job.step(() -> kubo.inspect(cid)).handle((found, e) -> {
            if (e != null || found.condition() == StoredBlock.Condition.MISSING) {
                newInARow.updateAndGet(run -> Math.min(LONG_RUN, run + 1));
                return false;
            }
            newInARow.set(0);
            return found.isInTheWay();
        }).thenCompose(isBad -> isBad && !postpone(cid, data) ? replace(cid, data) : CompletableFuture.completedFuture(null));
    }

    private synchronized boolean postpone(Cid cid, ByteBuffer data) {
        if (postponed.size() == MAX_POSTPONED || postponedBytes + data.remaining() > MAX_POSTPONED_BYTES) {
            return false;
        }
        postponedBytes += data.remaining();
        postponed.put(cid, ByteBuffer.allocate(data.remaining()).put(data.duplicate()).flip());
        return true;
    }

    private CompletableFuture<Void> replace(Cid cid, ByteBuffer good) {
        return job.step(() -> replacer.replace(cid, good, () -> {})).thenCompose(replaced -> protection.acquire());
    }

    @Override
    public CompletableFuture<@Nullable Void> end() {
        return passedOn.thenCompose(all -> whileOpen(upload::end)).thenCompose(stored -> replacePostponed()).thenRun(this::linger);
    }

    private synchronized CompletableFuture<Void> replacePostponed() {
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (Map.Entry<Cid, ByteBuffer> block : postponed.entrySet()) {
            all = all.thenCompose(before -> replace(block.getKey(), block.getValue()));
        }
        return all;
    }

    private synchronized CompletableFuture<@Nullable Void> whileOpen(Supplier<CompletableFuture<@Nullable Void>> call) {
        return isClosed ? CompletableFuture.failedFuture(new ClusterException.Refused("the upload has been given up")) : call.get();
    }

    private void linger() {
        hasEnded = true;
        protection.linger(last);
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            upload.close();
        }
        closed.complete(null);
        if (!hasEnded) {
            protection.close();
        }
    }
}
