package io.holdfast.tracker.durable.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.TrackerStatus;
import io.holdfast.tracker.durable.internal.PendingWrites.Kept;
import io.holdfast.tracker.durable.internal.StatusStore.BookmarkWrite;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A write-behind cache in front of the {@link StatusStore}. One thread writes the changes in batches. It writes and syncs errors at once,
 * because nothing else records them. It writes all other changes within 0.1 s, or sooner if somebody waits for them, and syncs them
 * within about a second. After a kill or a power cut the tracker learns those again from the State and the daemon.
 *
 * <p>If the store takes no writes, the changes stay in memory, and the thread opens the store again from time to time until it takes them.
 */
final class StatusCache implements AutoCloseable {
    /** A CID and its status. */
    record Item(Cid cid, StoredStatus entry) {}

    /** A CID and the time it was planned for. */
    record Plan(long due, Cid cid) {}

    /**
     * A change to be written.
     *
     * @param entry  null = forget
     * @param oldDue the plan that this ends; 0 = none
     */
    record Change(StoredStatus entry, long oldDue) {
        Change then(Change next) {
            return next.oldDue != 0 || oldDue == 0 ? next : new Change(next.entry, oldDue);
        }
    }

    /** A look at the store and, while it takes no writes, at what is kept in memory (else null). */
    private interface Reading<T> {
        List<T> over(PendingWrites kept) throws IOException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(StatusCache.class);
    /** So many changes are not made to wait for more. */
    private static final int MANY = 2048;
    /** Beyond this many unwritten changes, {@link #awaitRoom} waits. */
    static final int MAX_QUEUED = 4 * MANY;
    private static final long MAX_WAIT_MS = 100;
    private static final long LAG_MS = 100;
    private static final long SHORT_LAG_MS = 5;
    private static final long SYNC_MS = 1000;

    private final StatusStore store;
    private final long retryMillis;
    private final Runnable onLoss;
    private final Object writeLock = new Object();
    private final Thread writer;
    // guarded by this
    private Map<Cid, Change> queued = new HashMap<>();
    private Map<Cid, Change> batch = Map.of();
    // complete when these have been written, or have to stay in memory
    private CompletableFuture<Void> queuedWritten = new CompletableFuture<>();
    private CompletableFuture<Void> batchWritten = CompletableFuture.completedFuture(null);
    private boolean urgent;
    private boolean awaited;
    private boolean closed;
    // guarded by writeLock
    private long syncedAt = System.nanoTime();
    // changed under that only, read anywhere
    private volatile boolean unsynced;
    // changed under both; null = the store takes writes
    private volatile PendingWrites pending;

    /** @param onLoss is called on a thread of this when changes were lost, and all has to be compared anew */
    StatusCache(StatusStore store, long retryMillis, Runnable onLoss) {
        this.store = store;
        this.retryMillis = retryMillis;
        this.onLoss = onLoss;
        this.writer = new Thread(this::write, "holdfast-tracker-writer");
        writer.setDaemon(true);
    }

    void start() {
        writer.start();
    }

    /** Takes in a change; see {@link Change}. */
    synchronized void put(Cid cid, StoredStatus entry, long oldDue) {
        if (closed) {
            return;
        }
        Change change = new Change(entry, oldDue);
        if (pending != null) {
            pending.put(cid, change);
            return;
        }
        queued.merge(cid, change, Change::then);
        boolean hurry = entry != null && entry.isNews() && !urgent;
        urgent |= hurry;
        if (hurry || queued.size() == 1 || queued.size() == MANY) {
            notifyAll();
        }
    }

    /** Waits briefly if the writer is far behind, so that changes cannot fill the heap. Call this without the lock of the operations. */
    synchronized void awaitRoom() {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MAX_WAIT_MS);
        try {
            while (queued.size() >= MAX_QUEUED && !closed && System.nanoTime() - end < 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Completes when what was taken in of this CID is in the store, which a kill leaves, or cannot be written now. */
    synchronized CompletableFuture<Void> written(Cid cid) {
        if (!awaited && queued.containsKey(cid)) {
            awaited = true;
            notifyAll();
        }
        return queued.containsKey(cid) ? queuedWritten : batch.containsKey(cid) ? batchWritten : CompletableFuture.completedFuture(null);
    }

    StoredStatus get(Cid cid) {
        return get(cid, false);
    }

    /** As {@link #get(Cid)}, but null for what is steady: cheaper. */
    StoredStatus getTrouble(Cid cid) {
        return get(cid, true);
    }

    private StoredStatus get(Cid cid, boolean troubleOnly) {
        PendingWrites kept;
        synchronized (this) {
            kept = pending;
            Change change = kept != null ? kept.get(cid) : queued.get(cid);
            change = change != null ? change : batch.get(cid);
            if (change != null || kept != null && kept.isPartial()) {
                return change == null ? null : change.entry;
            }
        }
        try {
            return troubleOnly ? store.getTrouble(cid) : store.get(cid);
        } catch (IOException e) {
            if (kept != null) {
                // being opened anew; nothing known is what makes a status ask the daemon
                return null;
            }
            throw unreadable(e);
        }
    }

    private static ClusterException unreadable(IOException e) {
        return new ClusterException.Internal("the tracker's store cannot be read: " + e.getMessage(), e);
    }

    /** The entries after this CID (null: from the first), ascending, at most so many. */
    List<Item> after(Cid after, int max, boolean troubleOnly) {
        return read(kept -> kept == null ? store.after(after, max, troubleOnly)
                : kept.over(a -> store.after(a, max, troubleOnly), after, max, troubleOnly));
    }

    private <T> List<T> read(Reading<T> reading) {
        flush();
        if (pending == null) {
            try {
                return reading.over(null);
            } catch (IOException e) {
                LOG.debug("the tracker's store is read again: it may have been closed just now, to be opened anew", e);
            }
        }
        // under the lock it is not being opened anew
        synchronized (writeLock) {
            flush();
            try {
                return reading.over(pending);
            } catch (IOException e) {
                throw unreadable(e);
            }
        }
    }

    /** How many have each status; null = that cannot be told now. */
    Map<TrackerStatus, Long> counts() {
        flush();
        StatusCounts tally;
        try {
            synchronized (writeLock) {
                if (pending != null) {
                    return null;
                }
                tally = store.tally();
            }
            return tally.count();
        } catch (IOException e) {
            synchronized (writeLock) {
                store.forgetTally();
            }
            throw unreadable(e);
        }
    }

    /** Which pinset and which daemon the statuses agree with. */
    TrackerBookmarks bookmarks() {
        return store.bookmarks();
    }

    /** Stores a bookmark after all statuses that were taken in. If the store takes no writes, the earlier bookmark stays. */
    void remember(BookmarkWrite bookmark) {
        synchronized (writeLock) {
            flush();
            if (pending == null) {
                try {
                    store.remember(bookmark);
                } catch (IOException e) {
                    failed(Map.of(), e);
                }
            }
        }
    }

    /** The plans, to pin or the others, in the order of their times, the void ones included, at most so many. */
    List<Plan> plans(boolean pins, int max) {
        return read(kept -> kept == null ? store.plans(pins, max) : kept.plans(store.plans(pins, max), pins, max));
    }

    /** Drops a void plan. */
    void drop(Plan plan) {
        synchronized (writeLock) {
            try {
                if (pending == null) {
                    store.drop(plan);
                }
            } catch (IOException e) {
                failed(Map.of(), e);
            }
        }
    }

    /** Whether changes do not reach the store now. */
    boolean isFailing() {
        return pending != null;
    }

    private void write() {
        try {
            while (awaitWork()) {
                if (pending != null) {
                    retry();
                } else {
                    flush(true);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("the tracker is closed while its store takes no writes");
        }
    }

    // false = the end
    private synchronized boolean awaitWork() throws InterruptedException {
        while (!closed && pending == null && queued.isEmpty()) {
            if (unsynced) {
                wait(SYNC_MS);
                if (queued.isEmpty()) {
                    return !closed;
                }
            } else {
                wait();
            }
        }
        long begun = System.nanoTime();
        long wait = lag();
        while (!closed && wait > 0 && (pending != null || !urgent && queued.size() < MANY)) {
            wait(wait);
            wait = lag() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
        }
        return !closed;
    }

    // what is queued and done within it is written once
    private long lag() {
        return pending != null ? retryMillis : awaited ? SHORT_LAG_MS : LAG_MS;
    }

    /** Returns when everything taken in so far is in the store, if it takes writes. */
    void flush() {
        flush(false);
    }

    private void flush(boolean syncsOld) {
        synchronized (writeLock) {
            Map<Cid, Change> changes;
            boolean sync;
            synchronized (this) {
                if (pending != null || queued.isEmpty() && !(syncsOld && unsynced)) {
                    return;
                }
                sync = urgent || syncsOld && System.nanoTime() - syncedAt > TimeUnit.MILLISECONDS.toNanos(SYNC_MS);
                changes = queued;
                batch = changes;
                queued = new HashMap<>();
                batchWritten = queuedWritten;
                queuedWritten = new CompletableFuture<>();
                urgent = false;
                awaited = false;
                if (changes.size() >= MAX_QUEUED) {
                    notifyAll();
                }
            }
            try {
                if (sync || !changes.isEmpty()) {
                    store.write(changes, sync);
                    synced(sync);
                }
            } catch (IOException e) {
                failed(changes, e);
            } finally {
                synchronized (this) {
                    batch = Map.of();
                }
                batchWritten.complete(null);
            }
        }
    }

    // under writeLock
    private void synced(boolean all) {
        unsynced = !all;
        syncedAt = all ? System.nanoTime() : syncedAt;
    }

    // under writeLock
    private void failed(Map<Cid, Change> changes, IOException e) {
        CompletableFuture<Void> waiting;
        synchronized (this) {
            pending = new PendingWrites(changes);
            queued.forEach(pending::put);
            queued.clear();
            waiting = queuedWritten;
            queuedWritten = new CompletableFuture<>();
            urgent = false;
            notifyAll();
        }
        waiting.complete(null);
        LOG.error("the tracker's store takes no writes: {}. Statuses are kept in memory, and it is tried again every {} ms", e.getMessage(),
                retryMillis);
    }

    private void retry() {
        Kept kept;
        synchronized (writeLock) {
            try {
                synchronized (this) {
                    kept = pending.take();
                }
                store.reopen(kept.partial());
                store.write(kept.changes(), true);
            } catch (IOException e) {
                LOG.debug("the tracker's store still takes no writes: {}", e.getMessage());
                return;
            }
            synchronized (this) {
                if (pending.isPartial() && !kept.partial()) {
                    // some were lost just now: the next try begins with an empty store
                    return;
                }
                pending.since(kept).forEach((cid, change) -> queued.merge(cid, change, Change::then));
                pending = null;
            }
        }
        LOG.info("the tracker's store takes writes again; {} statuses were kept in memory meanwhile", kept.changes().size());
        if (kept.partial()) {
            onLoss.run();
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            notifyAll();
        }
        if (pending != null) {
            // it may wait for the store to open
            writer.interrupt();
        }
        try {
            writer.join(1000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!writer.isAlive()) {
            flush();
        }
        if (pending != null) {
            LOG.warn("the tracker is closed while its store takes no writes: the next one compares itself with IPFS");
        }
        store.close();
    }
}
