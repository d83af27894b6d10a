package io.holdfast.simulation.world;

import io.holdfast.simulation.runtime.SimulatedProcess;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** An open store on a simulated disk. It has no checkpoints, because simulated members catch up from the log. */
final class SimulatedStore implements OrderedStore {
    private final String id;
    private final Disk.StoreFiles files;
    private final SimulatedProcess owner;
    private final BooleanSupplier isDiskFull;
    private final boolean buffersWrites;
    private NavigableMap<byte[], byte[]> contents;
    /** Whether a snapshot may still read {@link #contents}. */
    private boolean isShared;
    private boolean hasLostWrite;
    private boolean hasFailed;

    /** @param buffersWrites whether it notices a full disk only at the next sync, as MVStore can */
    SimulatedStore(String id, Disk.StoreFiles files, SimulatedProcess owner, BooleanSupplier isDiskFull, boolean buffersWrites) {
        this.buffersWrites = buffersWrites;
        this.id = id;
        this.files = files;
        this.owner = owner;
        this.isDiskFull = isDiskFull;
        this.contents = files.read();
    }

    @Override
    public String storeId() {
        return id;
    }

    @Override
    public byte[] get(byte[] key) {
        return contents.get(key);
    }

    @Override
    public void write(WriteBatch batch, boolean sync) throws IOException {
        hasLostWrite |= isDiskFull.getAsBoolean();
        hasFailed |= hasLostWrite && (sync || !buffersWrites);
        if (hasFailed) {
            throw new IOException(id + ": no space left on device");
        }
        contents = isShared ? new TreeMap<>(contents) : contents;
        isShared = false;
        Disk.apply(batch.changes(), contents);
        // a process that was killed in the middle of a task finishes it without any effect
        if (owner.isAlive() && !hasLostWrite) {
            files.write(List.copyOf(batch.changes()), sync);
        }
    }

    @Override
    public void clear() throws IOException {
        WriteBatch all = new WriteBatch();
        contents.keySet().forEach(all::delete);
        write(all, true);
    }

    @Override
    public Snapshot snapshot() {
        isShared = true;
        return new View(contents);
    }

    private record View(NavigableMap<byte[], byte[]> contents) implements Snapshot {
        @Override
        public byte[] get(byte[] key) {
            return contents.get(key);
        }

        @Override
        public Cursor range(byte[] from, byte[] to) {
            return new Range((from == null ? contents : contents.tailMap(from, true)).entrySet().iterator(), to);
        }

        @Override
        public void close() {
            // holds nothing but memory
        }
    }

    private static final class Range implements Cursor {
        private final Iterator<Map.Entry<byte[], byte[]>> entries;
        private final byte[] end;
        private Map.Entry<byte[], byte[]> entry;

        Range(Iterator<Map.Entry<byte[], byte[]>> entries, byte[] end) {
            this.entries = entries;
            this.end = end;
        }

        @Override
        public boolean next() {
            entry = entries.hasNext() ? entries.next() : null;
            return entry != null && (end == null || Arrays.compareUnsigned(entry.getKey(), end) < 0);
        }

        @Override
        public byte[] key() {
            return entry.getKey().clone();
        }

        @Override
        public byte[] value() {
            return entry.getValue().clone();
        }

        @Override
        public void close() {
            // holds nothing but memory
        }
    }

    @Override
    public String kind() {
        return "simulated/1";
    }

    @Override
    public byte[] checkpoint(Path folder, byte[] key) throws IOException {
        throw noCheckpoints();
    }

    @Override
    public OrderedStore stage(Path checkpoint) throws IOException {
        throw noCheckpoints();
    }

    @Override
    public void seal(long mark) throws IOException {
        throw noCheckpoints();
    }

    @Override
    public void replace() throws IOException {
        throw noCheckpoints();
    }

    private IOException noCheckpoints() {
        return new IOException(id + " has no checkpoints");
    }

    @Override
    public OptionalLong sealed() {
        return OptionalLong.empty();
    }

    @Override
    public void discard() {
        // nothing is ever staged
    }

    @Override
    public void close() {
        hasFailed = true;
    }
}
