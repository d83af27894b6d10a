package io.holdfast.simulation.world;

import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.simulation.runtime.SimulatedProcess;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.OrderedStores;
import io.holdfast.spi.store.WriteBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The stores of one machine. A kill loses no write; a power loss takes back some of the latest unsynced writes of each store. */
public final class Disk {
    private final EventLoop loop;
    private final Map<String, StoreFiles> stores = new TreeMap<>();
    private boolean isFull;
    private Runnable afterNextWrite;

    /** What one store has on the disk. */
    final class StoreFiles {
        private final NavigableMap<byte[], byte[]> synced = new TreeMap<>(Arrays::compareUnsigned);
        private final List<List<WriteBatch.Change>> unsynced = new ArrayList<>();

        NavigableMap<byte[], byte[]> read() {
            NavigableMap<byte[], byte[]> all = new TreeMap<>(synced);
            unsynced.forEach(batch -> apply(batch, all));
            return all;
        }

        void write(List<WriteBatch.Change> batch, boolean sync) {
            unsynced.add(batch);
            if (sync) {
                keep(unsynced.size());
            }
            Runnable fault = afterNextWrite;
            afterNextWrite = null;
            if (fault != null) {
                fault.run();
            }
        }

        private void keep(int batches) {
            unsynced.subList(0, batches).forEach(batch -> apply(batch, synced));
            unsynced.clear();
        }
    }

    Disk(EventLoop loop) {
        this.loop = loop;
    }

    static void apply(List<WriteBatch.Change> batch, Map<byte[], byte[]> to) {
        for (WriteBatch.Change change : batch) {
            if (change.value() == null) {
                to.remove(change.key());
            } else {
                to.put(change.key(), change.value());
            }
        }
    }

    /** The stores as this process sees them. */
    OrderedStores mount(SimulatedProcess process) {
        return new OrderedStores() {
            @Override
            public String variant() {
                return "simulated";
            }

            @Override
            public OrderedStore open(String name) {
                // a State that fails stops the consensus, which the log models as a follower that applies nothing
                BooleanSupplier fails = () -> isFull && !name.equals("state");
                return new SimulatedStore(process + "/" + name, stores.computeIfAbsent(name, n -> new StoreFiles()), process, fails,
                        name.equals("copies") && loop.chance(0.5));
            }
        };
    }

    void losePower() {
        stores.values().forEach(store -> store.keep(loop.chance(0.5) ? 0 : loop.between(0, store.unsynced.size())));
    }

    public boolean isFull() {
        return isFull;
    }

    public void setFull(boolean full) {
        isFull = full;
    }

    /** Injects this fault right after the next write, in the middle of a task. Null injects none. */
    public void afterNextWrite(Runnable fault) {
        afterNextWrite = fault;
    }
}
