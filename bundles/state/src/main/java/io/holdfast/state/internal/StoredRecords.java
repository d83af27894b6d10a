package io.holdfast.state.internal;

import io.holdfast.spi.store.OrderedStore;
import java.io.IOException;
import java.util.NoSuchElementException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A snapshot of the records beside the pins. Their keys lack the prefix that they have in the store. */
@NullMarked
final class StoredRecords implements OrderedStore.Snapshot {
    private final RecentRecords recent;
    private final long version;
    private final OrderedStore.Snapshot snapshot;

    StoredRecords(OrderedStore store, RecentRecords recent) throws IOException {
        this.recent = recent;
        this.version = recent.version();
        this.snapshot = store.snapshot();
    }

    @Override
    public byte @Nullable [] get(byte[] name) throws IOException {
        byte[] key = Keys.record(name);
        RecentRecords.Value known = recent.value(key, version);
        if (known != null) {
            return known.bytes();
        }
        byte[] value = snapshot.get(key);
        recent.found(key, value, version);
        return value;
    }

    @Override
    public OrderedStore.Cursor range(byte @Nullable [] from, byte @Nullable [] to) throws IOException {
        byte[] first = Keys.record(from == null ? Index.NOTHING : from);
        byte[] end = to == null ? Keys.RECORDS_END : Keys.record(to);
        RecentRecords.Range range = RecentRecords.Range.of(first, end);
        return new Records(range, recent.isEmpty(range, version) ? null : snapshot.range(first, end));
    }

    @Override
    public void close() {
        snapshot.close();
    }

    private final class Records implements OrderedStore.Cursor {
        private final RecentRecords.Range range;
        /** Null if the range is known to be empty. */
        private final OrderedStore.@Nullable Cursor keys;
        private boolean hasBegun;

        Records(RecentRecords.Range range, OrderedStore.@Nullable Cursor keys) {
            this.range = range;
            this.keys = keys;
        }

        @Override
        public boolean next() throws IOException {
            if (keys == null) {
                return false;
            }
            boolean isFirst = !hasBegun;
            hasBegun = true;
            boolean hasNext = keys.next();
            if (isFirst && !hasNext) {
                recent.foundEmpty(range, version);
            }
            return hasNext;
        }

        @Override
        public byte[] key() {
            return Keys.cidBytes(current().key());
        }

        @Override
        public byte[] value() {
            return current().value();
        }

        private OrderedStore.Cursor current() {
            if (keys == null) {
                throw new NoSuchElementException("the range has no records");
            }
            return keys;
        }

        @Override
        public void close() {
            if (keys != null) {
                keys.close();
            }
        }
    }
}
