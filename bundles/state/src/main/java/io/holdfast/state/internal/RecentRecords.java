package io.holdfast.state.internal;

import io.holdfast.spi.store.WriteBatch;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the records that were read last, and the ranges that were found empty. Each unpin reads the same few. Thread-safe.
 *
 * <p>Each entry has the number of the write since which it is valid. A write updates the cache before the store. A snapshot uses an entry
 * only if it includes that write.
 */
@NullMarked
final class RecentRecords {
    private static final int MAX_VALUES = 256;
    private static final int MAX_RANGES = 8;
    private static final int MAX_VALUE_BYTES = 512;

    private final Map<ByteBuffer, Value> values = lastUsed(MAX_VALUES);
    private final Map<Range, Long> emptyRanges = lastUsed(MAX_RANGES);
    private long begun;
    private volatile long finished;

    /** @param bytes null if there is no such record */
    @SuppressWarnings("ArrayRecordComponent")
    record Value(byte @Nullable [] bytes, long since) {}

    /** From the first key (included) to the second (excluded). */
    record Range(ByteBuffer from, ByteBuffer to) {
        static Range of(byte[] from, byte[] to) {
            return new Range(ByteBuffer.wrap(from), ByteBuffer.wrap(to));
        }

        boolean contains(byte[] key) {
            return Arrays.compareUnsigned(from.array(), key) <= 0 && Arrays.compareUnsigned(key, to.array()) < 0;
        }
    }

    private static <K, V> Map<K, V> lastUsed(int max) {
        return new LinkedHashMap<>(max, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > max;
            }
        };
    }

    /** The number of the last finished write. Read it before you open a snapshot. */
    long version() {
        return finished;
    }

    /** Null if the snapshot must be read. */
    synchronized @Nullable Value value(byte[] key, long version) {
        Value value = values.get(ByteBuffer.wrap(key));
        return value == null || value.since() > version ? null : new Value(copy(value.bytes()), version);
    }

    synchronized void found(byte[] key, byte @Nullable [] value, long version) {
        if (version == begun && isSmall(value)) {
            values.put(ByteBuffer.wrap(key), new Value(copy(value), version));
        }
    }

    synchronized boolean isEmpty(Range range, long version) {
        return emptyRanges.getOrDefault(range, Long.MAX_VALUE) <= version;
    }

    synchronized void foundEmpty(Range range, long version) {
        if (version == begun) {
            emptyRanges.put(range, version);
        }
    }

    /** Call this before the store gets these records, whose keys lack the prefix. */
    synchronized void changing(List<WriteBatch.Change> records) {
        begun++;
        for (WriteBatch.Change change : records) {
            byte[] key = Keys.record(change.key());
            byte[] value = change.value();
            values.computeIfPresent(ByteBuffer.wrap(key), (same, old) -> isSmall(value) ? new Value(copy(value), begun) : null);
            emptyRanges.keySet().removeIf(range -> value != null && range.contains(key));
        }
    }

    /** Call this before any record may change. */
    synchronized void changingAll() {
        begun++;
        values.clear();
        emptyRanges.clear();
    }

    /** Call this when the store has the change, and before the next one. */
    synchronized void changed() {
        finished = begun;
    }

    private static boolean isSmall(byte @Nullable [] value) {
        return value == null || value.length <= MAX_VALUE_BYTES;
    }

    private static byte @Nullable [] copy(byte @Nullable [] value) {
        return value == null ? null : value.clone();
    }
}
