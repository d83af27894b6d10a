package io.holdfast.cluster.internal.listing;

import io.holdfast.model.Cid;
import io.holdfast.model.PinInfo;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.stream.HeapSize;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Sorts a peer's list by CID and drops entries without one. If memory runs out, the rest follows unsorted. So a peer that lists in
 * order, as Holdfast does, can list any number of pins. {@link MergeSource} reports a peer that does not.
 */
@NullMarked
final class SortedStatuses implements Feed<PinInfo> {
    private static final int BATCH = 256;

    private final Feed<PinInfo> source;
    private final AtomicLong freeBytes;
    private final TreeMap<Cid, PinInfo> sorted = new TreeMap<>();
    private long heldBytes;
    private volatile boolean isCollecting = true;
    private boolean hasEnded;

    /** @param freeBytes the memory that all such lists share */
    SortedStatuses(Feed<PinInfo> source, AtomicLong freeBytes) {
        this.source = Feeds.map(source, info -> info.cid() == null ? null : info);
        this.freeBytes = freeBytes;
    }

    @Override
    public CompletionStage<List<PinInfo>> next(int max) {
        while (isCollecting) {
            CompletableFuture<Void> added = source.next(BATCH).thenAccept(this::add).toCompletableFuture();
            if (!added.isDone() || added.isCompletedExceptionally()) {
                return added.thenCompose(v -> next(max));
            }
        }
        synchronized (this) {
            if (hasEnded || !sorted.isEmpty()) {
                return CompletableFuture.completedFuture(take(max));
            }
        }
        return source.next(max);
    }

    private synchronized void add(List<PinInfo> batch) {
        if (isCollecting) {
            batch.forEach(info -> sorted.put(info.cid(), info));
            long bytes = HeapSize.of(batch);
            heldBytes += bytes;
            hasEnded = batch.isEmpty();
            isCollecting = freeBytes.addAndGet(-bytes) > 0 && !hasEnded;
        }
    }

    private List<PinInfo> take(int max) {
        List<PinInfo> batch = new ArrayList<>();
        for (long bytes = 0; batch.size() < max && bytes < HeapSize.BATCH && !sorted.isEmpty();) {
            PinInfo first = sorted.pollFirstEntry().getValue();
            batch.add(first);
            bytes += HeapSize.of(first);
        }
        if (sorted.isEmpty()) {
            release();
        }
        return batch;
    }

    private synchronized void release() {
        isCollecting = false;
        sorted.clear();
        freeBytes.addAndGet(heldBytes);
        heldBytes = 0;
    }

    @Override
    public void close() {
        release();
        source.close();
    }
}
