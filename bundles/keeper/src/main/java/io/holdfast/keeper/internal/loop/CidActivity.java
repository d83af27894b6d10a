package io.holdfast.keeper.internal.loop;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.keeper.internal.store.CopyTable;
import io.holdfast.model.Cid;
import io.holdfast.spi.ipfs.IpfsConnector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What is under way for each CID on this peer. This is where releases, confirmations, adds and verifications exclude each other: each
 * opens a {@link Watch} before it reads anything, and acts only if the watch is still valid. Thread-safe; no lock is held during a call.
 */
@NullMarked
public final class CidActivity {

    /** A daemon may still carry out an unpin for this long after the call has failed. */
    public static final long DOUBT_MILLIS = 120_000;
    private static final int MAX_DOUBTS = 10_000;

    private final KeeperLoop loop;
    private final Map<Cid, List<Watch>> watches = new HashMap<>();
    private final Map<Cid, CompletableFuture<Void>> unpins = new HashMap<>();
    /** When each doubt ends, the earliest first. */
    private final Map<Cid, Long> doubts = new LinkedHashMap<>();
    private final CopyTable<Long> storedDoubts;
    private long allInDoubtUntil;

    /** What a watch is for. */
    public enum Purpose {
        /** A decision to release the copy. */
        RELEASE,
        /** Evidence that the copy is there. */
        CHECK
    }

    /** Valid until something happens to its CID that voids what was read. Must be closed. */
    public final class Watch implements AutoCloseable {
        private final Cid cid;
        private final Purpose purpose;
        private volatile boolean isValid = true;

        private Watch(Cid cid, Purpose purpose) {
            this.cid = cid;
            this.purpose = purpose;
        }

        public boolean isValid() {
            return isValid;
        }

        @Override
        public void close() {
            synchronized (CidActivity.this) {
                watches.computeIfPresent(cid, (key, open) -> open.remove(this) && open.isEmpty() ? null : open);
            }
        }
    }

    /** @param storedDoubts carries the doubts over a restart, which the daemon and its pending unpins may outlive */
    public CidActivity(KeeperLoop loop, CopyTable<Long> storedDoubts) {
        this.loop = loop;
        this.storedDoubts = storedDoubts;
        storedDoubts.after(null, MAX_DOUBTS).stream().sorted(Comparator.comparing(CopyTable.Row::value))
                .forEach(row -> doubts.put(row.cid(), Math.min(row.value(), loop.now() + DOUBT_MILLIS)));
    }

    /** The watch is void from the start if an unpin of the CID is running. */
    public synchronized Watch watch(Cid cid, Purpose purpose) {
        Watch watch = new Watch(cid, purpose);
        watch.isValid = !unpins.containsKey(cid);
        watches.computeIfAbsent(cid, key -> new ArrayList<>(1)).add(watch);
        return watch;
    }

    /** Voids the open watches of this CID and purpose. */
    public synchronized void cancel(Cid cid, Purpose purpose) {
        watches.getOrDefault(cid, List.of()).stream().filter(watch -> watch.purpose == purpose).forEach(watch -> watch.isValid = false);
    }

    /** Voids all open watches, because another daemon may answer now. */
    public synchronized void cancelAll() {
        watches.values().forEach(open -> open.forEach(watch -> watch.isValid = false));
    }

    /**
     * Stops each release that has not reached the daemon, because somebody relies on the copy from now on.
     *
     * @return completes, never with a failure, when the running unpin has ended; null if none is running
     */
    public synchronized @Nullable CompletableFuture<Void> claim(Cid cid) {
        cancel(cid, Purpose.RELEASE);
        return unpins.get(cid);
    }

    /** Unpins if the watch is still valid. Returns the call, or null if it is not. */
    public @Nullable CompletableFuture<Void> unpin(Watch watch, IpfsConnector daemon) {
        Cid cid = watch.cid;
        CompletableFuture<Void> ended = new CompletableFuture<>();
        synchronized (this) {
            if (!watch.isValid) {
                return null;
            }
            watches.getOrDefault(cid, List.of()).stream().filter(other -> !other.equals(watch)).forEach(other -> other.isValid = false);
            unpins.put(cid, ended);
        }
        return completedFuture(daemon).thenCompose(connector -> connector.unpin(cid)).whenComplete((none, e) -> {
            endUnpin(cid, e == null);
            ended.complete(null);
        });
    }

    private synchronized void endUnpin(Cid cid, boolean isDone) {
        unpins.remove(cid);
        if (!isDone) {
            long until = loop.now() + DOUBT_MILLIS;
            doubts.remove(cid);
            if (doubts.size() < MAX_DOUBTS) {
                doubts.put(cid, until);
                loop.run(() -> storedDoubts.set(cid, until));
            } else {
                allInDoubtUntil = until;
            }
        }
    }

    /** Whether an unpin of this CID is running, or has failed and may still take effect. */
    public synchronized boolean mayBeUnpinned(Cid cid) {
        return unpins.containsKey(cid) || doubts.containsKey(cid) || loop.now() < allInDoubtUntil;
    }

    /** Removes the doubts whose time is over, and returns their CIDs. */
    public synchronized List<Cid> endDoubts() {
        long now = loop.now();
        List<Cid> over = doubts.entrySet().stream().takeWhile(doubt -> doubt.getValue() <= now).map(Map.Entry::getKey).toList();
        over.forEach(doubts::remove);
        over.forEach(cid -> loop.run(() -> storedDoubts.set(cid, null)));
        return over;
    }
}
