package io.holdfast.ipfs.embedded.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.IpfsPin;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.PinMode;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.spi.stream.Feed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;

/** What is pinned. Changes in flight at the same time share a disk sync. */
final class PinTable {
    private static final int MAX_ROUND = 4096;

    /** How something is pinned, as stored. A limited pin is recursive to a depth: what lies below may not be here. */
    enum Kind {
        NONE(0), DIRECT('d'), RECURSIVE('r'), LIMITED('l');

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }

        static Kind ofDepth(int maxDepth) {
            return maxDepth == 0 ? DIRECT : maxDepth < 0 ? RECURSIVE : LIMITED;
        }

        byte code() {
            return code;
        }

        static Kind of(byte[] value) {
            for (Kind kind : values()) {
                if (value != null && value[0] == kind.code) {
                    return kind;
                }
            }
            return NONE;
        }

        IpfsPinStatus status() {
            return switch (this) {
                case NONE -> IpfsPinStatus.UNPINNED;
                case DIRECT -> IpfsPinStatus.DIRECT;
                case RECURSIVE, LIMITED -> IpfsPinStatus.RECURSIVE;
            };
        }

        boolean is(PinMode mode) {
            return this != NONE && (this == DIRECT) == (mode == PinMode.DIRECT);
        }
    }

    /** @param value the stored pin; null for an unpin or a hold */
    private record Change(Cid cid, byte[] value, boolean isHold, CompletableFuture<Void> result) {
    }

    private final BlockStore blocks;
    private final Work work;
    private final LongConsumer counter;
    private final Queue<Change> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean running = new AtomicBoolean();
    private final Object commitLock = new Object();
    /** Holds are rare, so most changes need not remove one. */
    private boolean mayHaveHolds;

    /** @param counter is told how many pins there are more than before; negative = less */
    PinTable(BlockStore blocks, Work work, LongConsumer counter) throws IOException {
        this.blocks = blocks;
        this.work = work;
        this.counter = counter;
        try (OrderedStore.Snapshot snapshot = blocks.index().snapshot();
                OrderedStore.Cursor holds = snapshot.range(Keys.HOLDS, Keys.HOLDS_END)) {
            mayHaveHolds = holds.next();
        }
    }

    /** How this CID is pinned on disk. */
    Kind kind(Cid cid) throws IOException {
        return Kind.of(blocks.index().get(Keys.pin(cid)));
    }

    /** Completes the result when the pin is on disk, with all blocks that were put before. */
    void pin(Cid cid, PinEntry pin, CompletableFuture<Void> result) {
        change(new Change(cid, pin.toBytes(), false, result));
    }

    void unpin(Cid cid, CompletableFuture<Void> result) {
        change(new Change(cid, null, false, result));
    }

    /** Protects the stored blocks below this CID from garbage collection until its next pin or unpin. The CID does not count as pinned. */
    void hold(Cid cid, CompletableFuture<Void> result) {
        change(new Change(cid, null, true, result));
    }

    private void change(Change change) {
        waiting.add(change);
        kick();
    }

    /** Waits for the running write. It may record a pin that was cancelled too late, and that no job protects any more. */
    OrderedStore.Snapshot snapshot() throws IOException {
        synchronized (commitLock) {
            return blocks.index().snapshot();
        }
    }

    private void kick() {
        if (!waiting.isEmpty() && running.compareAndSet(false, true)) {
            CompletableFuture<Void> round = new CompletableFuture<>();
            round.whenComplete((ok, e) -> {
                running.set(false);
                if (e != null) {
                    fail(e);
                }
                kick();
            });
            work.run(round, () -> {
                commit();
                round.complete(null);
            });
        }
    }

    private void fail(Throwable e) {
        for (Change left = waiting.poll(); left != null; left = waiting.poll()) {
            left.result().completeExceptionally(Work.failure(e));
        }
    }

    private void commit() {
        List<Change> round = new ArrayList<>();
        try {
            synchronized (commitLock) {
                for (Change c = waiting.poll(); c != null; c = round.size() < MAX_ROUND ? waiting.poll() : null) {
                    // the caller of a cancelled change does not want it
                    if (!c.result().isDone()) {
                        round.add(c);
                    }
                }
                write(round);
            }
            round.forEach(c -> c.result().complete(null));
        } catch (IOException | RuntimeException e) {
            round.forEach(c -> c.result().completeExceptionally(Work.failure(e)));
        }
    }

    private void write(List<Change> round) throws IOException {
        WriteBatch batch = new WriteBatch();
        Map<Cid, byte[]> values = new HashMap<>();
        for (Change c : round) {
            if (c.isHold()) {
                mayHaveHolds = true;
                batch.put(Keys.hold(c.cid()), new byte[] {1});
                continue;
            }
            if (mayHaveHolds) {
                batch.delete(Keys.hold(c.cid()));
            }
            values.put(c.cid(), c.value());
        }
        long more = 0;
        for (Map.Entry<Cid, byte[]> pin : values.entrySet()) {
            more += change(batch, Keys.pin(pin.getKey()), pin.getValue());
        }
        // an unchanged pin needs the sync too: some of its blocks may have been replaced
        if (!batch.isEmpty() || values.values().stream().anyMatch(Objects::nonNull)) {
            blocks.sync(batch);
            counter.accept(more);
        }
    }

    /** Returns the change in the number of pins. */
    private int change(WriteBatch batch, byte[] key, byte[] value) throws IOException {
        byte[] old = blocks.index().get(key);
        if (Arrays.equals(old, value)) {
            return 0;
        }
        if (value == null) {
            batch.delete(key);
            return -1;
        }
        batch.put(key, value);
        return old == null ? 1 : 0;
    }

    /** All pins of these modes in the order of their CIDs, on a snapshot. */
    Feed<IpfsPin> list(Set<PinMode> modes) {
        return new Listing(modes);
    }

    private final class Listing implements Feed<IpfsPin> {
        private final Set<PinMode> modes;
        private OrderedStore.Snapshot snapshot;
        private OrderedStore.Cursor cursor;
        private boolean ended;
        private boolean closed;

        Listing(Set<PinMode> modes) {
            this.modes = Set.copyOf(modes);
        }

        @Override
        public CompletionStage<List<IpfsPin>> next(int max) {
            return work.call(() -> read(max));
        }

        private synchronized List<IpfsPin> read(int max) throws IOException {
            if (closed) {
                throw new IllegalStateException("the listing of pins is closed");
            }
            if (snapshot == null) {
                snapshot = blocks.index().snapshot();
                cursor = snapshot.range(Keys.PINS, Keys.PINS_END);
            }
            List<IpfsPin> out = new ArrayList<>(Math.min(max, 1024));
            while (!ended && out.size() < max) {
                if (!cursor.next()) {
                    ended = true;
                } else {
                    Kind kind = Kind.of(cursor.value());
                    if (modes.stream().anyMatch(kind::is)) {
                        out.add(new IpfsPin(Keys.cid(cursor.key()), kind.status()));
                    }
                }
            }
            return out;
        }

        @Override
        public synchronized void close() {
            closed = true;
            if (snapshot != null) {
                cursor.close();
                snapshot.close();
                snapshot = null;
            }
        }
    }
}
