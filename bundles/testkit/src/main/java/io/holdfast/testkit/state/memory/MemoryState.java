package io.holdfast.testkit.state.memory;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinProto;
import io.holdfast.spi.state.Checkpoint;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.PinsFile;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;

/** A pinset that ends with the object. A listing copies what it lists, which takes as long as there are pins. */
public class MemoryState implements State, AutoCloseable {
    private final String storeId = UUID.randomUUID().toString();
    private String history = storeId;
    private final ConcurrentSkipListMap<Cid, byte[]> pins = new ConcurrentSkipListMap<>();
    private long position;
    private long count;
    private PinsetDigest digest = PinsetDigest.EMPTY;
    private boolean closed;
    private Map<Cid, byte[]> staged;
    private final MemoryRecords records = new MemoryRecords();
    private WriteBatch stagedRecords;
    private long stagedPosition;

    @Override
    public String storeId() {
        return storeId;
    }

    @Override
    public synchronized String history() {
        return history;
    }

    @Override
    public synchronized void continueHistory(String of) {
        history = of;
    }

    @Override
    public synchronized long position() {
        return position;
    }

    @Override
    public synchronized long count() {
        return count;
    }

    @Override
    public synchronized Optional<Pin> get(Cid cid) {
        refuseWhenClosed();
        byte[] value = pins.get(cid);
        return value == null ? Optional.empty() : Optional.of(PinProto.decode(value, cid));
    }

    @Override
    public synchronized void apply(List<PinChange> changes, WriteBatch changedRecords, long position, boolean sync) {
        apply(changes, position, sync);
        records.apply(changedRecords);
    }

    @Override
    public synchronized Optional<OrderedStore.Snapshot> records() {
        refuseWhenClosed();
        return Optional.of(records.snapshot());
    }

    @Override
    public synchronized void apply(List<PinChange> changes, long position, boolean sync) {
        refuseWhenClosed();
        if (position < this.position) {
            throw new IllegalArgumentException("position " + position + " is below the present one, " + this.position);
        }
        for (PinChange change : changes) {
            byte[] next = change.isRemoval() ? null : PinProto.encode(change.pin());
            byte[] old = next == null ? pins.remove(change.cid()) : pins.put(change.cid(), next);
            if (old != null) {
                count--;
                digest = digest.minus(old);
            }
            if (next != null) {
                count++;
                digest = digest.plus(next);
            }
        }
        this.position = position;
    }

    @Override
    public synchronized Pins list(Cid after) {
        refuseWhenClosed();
        Map<Cid, byte[]> rest = after == null ? pins : pins.tailMap(after, false);
        List<Map.Entry<Cid, byte[]>> copy = new ArrayList<>(rest.entrySet());
        return new Listing(copy.iterator());
    }

    @Override
    public synchronized void clear() {
        refuseWhenClosed();
        pins.clear();
        records.clear();
        position = 0;
        count = 0;
        digest = PinsetDigest.EMPTY;
        history = UUID.randomUUID().toString();
    }

    @Override
    public synchronized long sync() {
        refuseWhenClosed();
        return position;
    }

    @Override
    public synchronized Optional<PinsetDigest> digest() {
        return Optional.of(digest.at(position));
    }

    @Override
    public synchronized Optional<PinsetDigest> recomputeDigest() {
        refuseWhenClosed();
        digest = sum();
        return digest();
    }

    private PinsetDigest sum() {
        PinsetDigest sum = PinsetDigest.EMPTY;
        for (byte[] pin : pins.values()) {
            sum = sum.plus(pin);
        }
        return sum;
    }

    @Override
    public String kind() {
        return Checkpoint.PORTABLE;
    }

    @Override
    public synchronized Checkpoint checkpoint(Path folder, boolean portable) {
        refuseWhenClosed();
        try {
            Files.createDirectories(Checkpoint.files(folder));
            try (PinsFile.Writer out = new PinsFile.Writer(Checkpoint.files(folder).resolve(PinsFile.NAME), true)) {
                for (Map.Entry<Cid, byte[]> pin : pins.entrySet()) {
                    out.add(pin.getKey().toBytes(), pin.getValue());
                }
                out.records();
                try (OrderedStore.Cursor all = records.snapshot().range(null, null)) {
                    while (all.next()) {
                        out.add(all.key(), all.value());
                    }
                }
                out.end();
            }
            return Checkpoint.seal(folder, Checkpoint.PORTABLE, position, count);
        } catch (IOException e) {
            throw new ClusterException.Internal("the state in memory: a checkpoint: " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized void stage(Path folder) {
        refuseWhenClosed();
        staged = null;
        try {
            Checkpoint checkpoint = Checkpoint.read(folder);
            if (!checkpoint.kind().equals(Checkpoint.PORTABLE)) {
                throw new IllegalArgumentException("a checkpoint of kind " + checkpoint.kind() + ", expected " + Checkpoint.PORTABLE);
            }
            Map<Cid, byte[]> read = new TreeMap<>();
            stagedRecords = new WriteBatch();
            try (PinsFile.Reader in = new PinsFile.Reader(Checkpoint.files(folder).resolve(PinsFile.NAME), true)) {
                while (in.next()) {
                    read.put(Cid.ofBytes(in.cid()), in.pin());
                }
                for (boolean more = in.records() && in.next(); more; more = in.next()) {
                    stagedRecords.put(in.cid(), in.pin());
                }
            }
            if (read.size() != checkpoint.count()) {
                throw new IllegalArgumentException("a checkpoint with " + read.size() + " pins, expected " + checkpoint.count());
            }
            staged = read;
            stagedPosition = checkpoint.position();
        } catch (IOException e) {
            throw new ClusterException.Internal("the state in memory: staging: " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized OptionalLong staged() {
        return staged == null ? OptionalLong.empty() : OptionalLong.of(stagedPosition);
    }

    @Override
    public synchronized void discard() {
        staged = null;
    }

    @Override
    public synchronized void install(Runnable commit) {
        refuseWhenClosed();
        if (staged == null || stagedPosition < position) {
            throw new IllegalStateException(staged == null ? "nothing is staged"
                    : "staged is position " + stagedPosition + ", but the state stands at " + position);
        }
        commit.run();
        pins.clear();
        pins.putAll(staged);
        records.clear();
        records.apply(stagedRecords);
        count = staged.size();
        position = stagedPosition;
        digest = sum();
        staged = null;
    }

    @Override
    public synchronized void close() {
        closed = true;
        pins.clear();
    }

    private synchronized void refuseWhenClosed() {
        if (closed) {
            throw new ClusterException.Internal("the state in memory is closed", null);
        }
    }

    private final class Listing implements Pins {
        private final Iterator<Map.Entry<Cid, byte[]>> rest;
        private Map.Entry<Cid, byte[]> here;

        Listing(Iterator<Map.Entry<Cid, byte[]>> rest) {
            this.rest = rest;
        }

        @Override
        public boolean next() {
            refuseWhenClosed();
            here = rest.hasNext() ? rest.next() : null;
            return here != null;
        }

        @Override
        public Cid cid() {
            return here.getKey();
        }

        @Override
        public Pin pin() {
            return PinProto.decode(here.getValue(), here.getKey());
        }

        @Override
        public void close() {
            // holds nothing but a copy
        }
    }
}
