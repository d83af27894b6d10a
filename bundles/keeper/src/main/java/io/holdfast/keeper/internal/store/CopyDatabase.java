package io.holdfast.keeper.internal.store;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.store.DamagedStoreException;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.OrderedStores;
import io.holdfast.spi.store.WriteBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keeper's ordered store. A damaged one is set aside, which loses no content: kept copies stay on the daemon. After a failed write
 * it can still be read, until {@link #maintain} opens it again. Thread-safe. Calls throw
 * {@link ClusterException.Internal} if the store fails.
 */
@NullMarked
public final class CopyDatabase implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CopyDatabase.class);
    private static final String NAME = "copies";
    private static final byte[] FORMAT_KEY = {0};
    private static final byte FORMAT = 1;
    private static final int REOPEN_SECONDS = 5;

    private final OrderedStores stores;
    private volatile OrderedStore store;
    private volatile boolean hasFailed;
    private volatile boolean isDirty;
    private long failedSeconds;

    /** Opens the store. */
    public CopyDatabase(OrderedStores stores) {
        this.stores = stores;
        this.store = open(stores);
    }

    private static OrderedStore open(OrderedStores stores) {
        try {
            OrderedStore opened = openOrReplace(stores);
            byte[] format = opened.get(FORMAT_KEY);
            if (format != null && format[0] != FORMAT) {
                opened.close();
                throw new IOException("it has format " + format[0] + ", this version of Holdfast reads " + FORMAT
                        + ": use the version that wrote it");
            }
            return opened;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static OrderedStore openOrReplace(OrderedStores stores) throws IOException {
        try {
            return stores.open(NAME);
        } catch (DamagedStoreException e) {
            LOG.warn("{}. It was moved to {}. The next scrub finds kept and damaged copies again, but not those of removed pins",
                    e.getMessage(), e.setAside());
            return stores.open(NAME);
        }
    }

    private static ClusterException failure(IOException e) {
        return new ClusterException.Internal("the store '" + NAME + "' failed: " + e.getMessage(), e);
    }

    byte @Nullable [] get(byte[] key) {
        try {
            return store.get(key);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Up to {@code max} keys with their values, from the first key (included) to the second (excluded). */
    List<WriteBatch.Change> range(byte[] from, byte[] to, int max) {
        List<WriteBatch.Change> found = new ArrayList<>();
        try (OrderedStore.Snapshot snapshot = store.snapshot(); OrderedStore.Cursor keys = snapshot.range(from, to)) {
            while (found.size() < max && keys.next()) {
                found.add(new WriteBatch.Change(keys.key(), keys.value()));
            }
            return found;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Writes atomically. The change is durable after the next {@link #sync}. */
    void write(WriteBatch batch) {
        write(batch, false);
        isDirty = true;
    }

    private void write(WriteBatch batch, boolean sync) {
        try {
            store.write(batch, sync);
        } catch (IOException e) {
            if (!hasFailed) {
                LOG.warn("the store '{}' takes no writes: {}. Adds fail until it does", NAME, e.getMessage());
            }
            hasFailed = true;
            throw failure(e);
        }
    }

    /** Makes all writes durable. Only the thread that writes may call this. */
    public void sync() {
        if (isDirty) {
            write(new WriteBatch().put(FORMAT_KEY, new byte[] {FORMAT}), true);
            isDirty = false;
        }
    }

    /**
     * Syncs, or opens the store again after a failed write. Call this every second.
     *
     * @param hasRoom whether the disk has enough room to open a store
     * @return true if the store was opened again, and may have lost its last writes
     */
    boolean maintain(BooleanSupplier hasRoom) {
        if (!hasFailed) {
            sync();
        } else if (++failedSeconds % REOPEN_SECONDS == 0 && hasRoom.getAsBoolean()) {
            close();
            store = open(stores);
            hasFailed = false;
            return true;
        }
        return false;
    }

    @Override
    public void close() {
        try {
            store.close();
        } catch (IOException e) {
            LOG.warn("the store '{}' did not close: {}", NAME, e.getMessage());
        }
    }
}
