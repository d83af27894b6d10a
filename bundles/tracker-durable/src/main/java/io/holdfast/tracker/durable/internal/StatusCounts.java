package io.holdfast.tracker.durable.internal;

import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.store.OrderedStore;
import java.io.IOException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * How many entries have each status: counted once in a picture of the store, and kept by what has been written since the picture. So
 * whoever never asks pays nothing, and who asks again pays nothing either.
 */
final class StatusCounts {
    private static final TrackerStatus[] ALL = TrackerStatus.values();

    private final AtomicLongArray counts = new AtomicLongArray(ALL.length);
    private OrderedStore.Snapshot picture;
    private volatile boolean isCounted;

    /** Takes the picture over; {@link #moved} is to be told of all that is written after it. */
    StatusCounts(OrderedStore.Snapshot picture) {
        this.picture = picture;
    }

    /** An entry was replaced; null = there was none, there is none. */
    void moved(TrackerStatus from, StoredStatus to) {
        if (from != null) {
            counts.decrementAndGet(from.ordinal());
        }
        if (to != null) {
            counts.incrementAndGet(to.status().ordinal());
        }
    }

    /** Whether fewer than this many entries have another status than pinned. False before the first count. */
    boolean hasFewerTroubles(long limit) {
        long troubles = 0;
        for (TrackerStatus status : ALL) {
            troubles += status == TrackerStatus.PINNED ? 0 : counts.get(status.ordinal());
        }
        return isCounted && troubles < limit;
    }

    /** Counts what is in the picture, if that has not been done; others wait for it. */
    synchronized Map<TrackerStatus, Long> count() throws IOException {
        if (picture != null) {
            long[] found = new long[ALL.length];
            count(found);
            for (int i = 0; i < found.length; i++) {
                counts.addAndGet(i, found[i]);
            }
            isCounted = true;
            close();
        }
        Map<TrackerStatus, Long> out = new EnumMap<>(TrackerStatus.class);
        for (TrackerStatus status : ALL) {
            long n = counts.get(status.ordinal());
            if (n > 0) {
                out.put(status, n);
            }
        }
        return out;
    }

    private void count(long[] found) throws IOException {
        try (OrderedStore.Cursor steady = space(StatusStore.STEADY); OrderedStore.Cursor trouble = space(StatusStore.TROUBLE)) {
            boolean more = trouble.next();
            while (steady.next()) {
                int order = more ? order(trouble, steady) : 1;
                for (; order < 0; order = more ? order(trouble, steady) : 1) {
                    add(trouble, found);
                    more = trouble.next();
                }
                if (order > 0) {
                    add(steady, found);
                }
            }
            for (; more; more = trouble.next()) {
                add(trouble, found);
            }
        }
    }

    private OrderedStore.Cursor space(byte space) throws IOException {
        return picture.range(new byte[] {space}, new byte[] {(byte) (space + 1)});
    }

    private static int order(OrderedStore.Cursor a, OrderedStore.Cursor b) {
        return Arrays.compareUnsigned(a.key(), 1, a.key().length, b.key(), 1, b.key().length);
    }

    private static void add(OrderedStore.Cursor entry, long[] found) {
        found[StoredStatus.status(entry.value()).ordinal()]++;
    }

    /** Lets go of the picture. */
    synchronized void close() {
        if (picture != null) {
            picture.close();
            picture = null;
        }
    }
}
