package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStore.Cursor;
import io.holdfast.spi.store.OrderedStore.Snapshot;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.spi.stream.HeapSize;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A State's records, with changes on top that the State does not have yet. It opens the State's snapshot when it needs one, and again
 * after {@link #close}. A State without records looks empty. Not thread-safe. Calls throw {@link ClusterException.Internal} if the store
 * fails.
 */
@NullMarked
final class RecordView implements Snapshot {
    static final byte[] NOTHING = {};
    /** Stands for a deleted key; compared by identity. */
    private static final byte[] DELETED = {};

    private final State state;
    private final NavigableMap<byte[], byte[]> pending = new TreeMap<>(Arrays::compareUnsigned);
    private @Nullable Snapshot stored;
    private boolean keepsNone;
    private long pendingBytes;

    /** One record. */
    @SuppressWarnings("ArrayRecordComponent")
    record Entry(byte[] key, byte[] value) {}

    RecordView(State state) {
        this.state = state;
    }

    static <T> T read(State state, Function<RecordView, T> reader) {
        try (RecordView records = new RecordView(state)) {
            return reader.apply(records);
        }
    }

    private @Nullable Snapshot stored() {
        if (stored == null && !keepsNone) {
            stored = state.records().orElse(null);
            keepsNone = stored == null;
        }
        return stored;
    }

    /** Whether the State keeps records. */
    boolean isSupported() {
        return stored() != null;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        byte[] value = pending.get(key);
        if (value != null) {
            return value == DELETED ? null : value;
        }
        try {
            Snapshot snapshot = stored();
            return snapshot == null ? null : snapshot.get(key);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public Cursor range(byte[] from, byte[] to) throws IOException {
        Snapshot snapshot = stored();
        return new MergedCursor(snapshot == null ? null : snapshot.range(from, to), pending.subMap(from, true, to, false));
    }

    /**
     * The next records with this prefix, in key order. A page ends early if its values are large, so only an empty page is the end.
     *
     * @param after the last key of the previous page; null for the first page
     */
    List<Entry> page(byte[] prefix, byte @Nullable [] after, int max) {
        List<Entry> page = new ArrayList<>();
        try (Cursor keys = range(after == null ? prefix : Arrays.copyOf(after, after.length + 1), end(prefix))) {
            for (long bytes = 0; page.size() < max && bytes < HeapSize.BATCH && keys.next();) {
                Entry entry = new Entry(keys.key(), keys.value());
                page.add(entry);
                bytes += entry.key().length + entry.value().length;
            }
        } catch (IOException e) {
            throw failure(e);
        }
        return page;
    }

    /** The CIDs that end the next keys with this prefix. */
    List<Cid> cids(byte[] prefix, @Nullable Cid after, int max) {
        return page(prefix, after == null ? null : ClaimKeys.join(prefix, after), max).stream()
                .map(entry -> ClaimKeys.cid(entry.key(), prefix.length)).toList();
    }

    /** The first key after all keys with this prefix. */
    private static byte[] end(byte[] prefix) {
        int length = prefix.length;
        while (prefix[length - 1] == (byte) 0xff) {
            length--;
        }
        byte[] end = Arrays.copyOf(prefix, length);
        end[length - 1]++;
        return end;
    }

    void put(byte[] key, byte[] value) {
        pending.put(key, value);
        pendingBytes += key.length + value.length;
    }

    void delete(byte[] key) {
        put(key, DELETED);
    }

    void add(WriteBatch batch) {
        batch.changes().forEach(change -> put(change.key(), change.value() == null ? DELETED : change.value()));
    }

    long pendingBytes() {
        return pendingBytes;
    }

    /** Moves the changes into this batch, which the caller writes before the next read. A State without records gets none. */
    void drainTo(WriteBatch batch) {
        if (!keepsNone) {
            pending.forEach((key, value) -> batch.changes().add(new WriteBatch.Change(key, value == DELETED ? null : value)));
        }
        pending.clear();
        pendingBytes = 0;
    }

    private static ClusterException failure(IOException e) {
        return new ClusterException.Internal("reading the records beside the pins: " + e.getMessage(), e);
    }

    /** Releases the State's snapshot and keeps the changes. */
    @Override
    public void close() {
        if (stored != null) {
            stored.close();
            stored = null;
        }
    }

    /** Merges stored and pending records. The pending ones must not change while it is open. */
    private static final class MergedCursor implements Cursor {
        private final @Nullable Cursor stored;
        private final Iterator<Map.Entry<byte[], byte[]>> pending;
        private Map.@Nullable Entry<byte[], byte[]> nextPending;
        private byte @Nullable [] storedKey;
        private boolean mustAdvance = true;
        private byte[] key = NOTHING;
        private byte[] value = NOTHING;

        MergedCursor(@Nullable Cursor stored, Map<byte[], byte[]> pending) {
            this.stored = stored;
            this.pending = pending.entrySet().iterator();
        }

        @Override
        public boolean next() throws IOException {
            while (step()) {
                if (value != DELETED) {
                    return true;
                }
            }
            return false;
        }

        private boolean step() throws IOException {
            if (mustAdvance) {
                storedKey = stored != null && stored.next() ? stored.key() : null;
                mustAdvance = false;
            }
            if (nextPending == null && pending.hasNext()) {
                nextPending = pending.next();
            }
            if (nextPending != null && (storedKey == null || Arrays.compareUnsigned(nextPending.getKey(), storedKey) <= 0)) {
                key = nextPending.getKey();
                value = nextPending.getValue();
                nextPending = null;
                mustAdvance = Arrays.equals(key, storedKey);
                return true;
            }
            if (stored == null || storedKey == null) {
                return false;
            }
            key = storedKey;
            value = stored.value();
            mustAdvance = true;
            return true;
        }

        @Override
        public byte[] key() {
            return key;
        }

        @Override
        public byte[] value() {
            return value;
        }

        @Override
        public void close() {
            if (stored != null) {
                stored.close();
            }
        }
    }
}
