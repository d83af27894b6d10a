package io.holdfast.state.internal;

import io.holdfast.spi.state.PinsFile;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.spi.stream.HeapSize;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** From a store to the file that any State can read, and back; memory does not depend on how many pins there are. */
@NullMarked
final class PortablePins {
    private static final int BATCH = 1_000;
    /** After so many batches what was written is synced, so that not all of it is left to the end. */
    private static final int SYNC_EVERY = 64;

    private final OrderedStore store;
    private WriteBatch batch = new WriteBatch();
    private int batches;
    private long batchBytes;

    private PortablePins(OrderedStore store) {
        this.store = store;
    }

    /** @return where the pinset in the file stands */
    static Standing export(OrderedStore store, Path file) throws IOException {
        try (OrderedStore.Snapshot now = store.snapshot();
                OrderedStore.Cursor pins = now.range(Keys.pinsAfter(null), Keys.PINS_END);
                OrderedStore.Cursor records = now.range(Keys.record(Index.NOTHING), Keys.RECORDS_END)) {
            boolean some = records.next();
            try (PinsFile.Writer out = new PinsFile.Writer(file, some)) {
                while (pins.next()) {
                    out.add(Keys.cidBytes(pins.key()), pins.value());
                }
                long count = some ? out.records() : out.end();
                if (some) {
                    do {
                        out.add(Keys.cidBytes(records.key()), records.value());
                    } while (records.next());
                    out.end();
                }
                return Standing.indexed(StateFiles.standing(now.get(Keys.STANDING)).position(), count);
            }
        }
    }

    /** Fills an empty store. */
    static void fill(OrderedStore store, Path file, long position) throws IOException {
        try (PinsFile.Reader in = new PinsFile.Reader(file, true)) {
            new PortablePins(store).fill(in, position);
        }
    }

    private void fill(PinsFile.Reader in, long position) throws IOException {
        long count = 0;
        PinsetDigest digest = PinsetDigest.EMPTY.at(position);
        while (in.next()) {
            batch.put(Keys.pin(in.cid()), in.pin());
            Index.keys(in.cid(), in.pin()).forEach(key -> batch.put(key, Index.NOTHING));
            digest = digest.plus(KeptDigest.canonical(in.cid(), in.pin()));
            count++;
            writeWhenFull(in.pin().length);
        }
        Standing standing = Standing.indexed(position, count);
        if (in.records()) {
            standing = standing.withRecords();
            while (in.next()) {
                batch.put(Keys.record(in.cid()), in.pin());
                writeWhenFull(in.pin().length);
            }
        }
        store.write(batch.put(Keys.DIGEST, KeptDigest.encode(digest)).put(Keys.STANDING, standing.encode()), true);
    }

    private void writeWhenFull(int addedBytes) throws IOException {
        batchBytes += addedBytes;
        if (batch.changes().size() >= BATCH || batchBytes >= HeapSize.BATCH) {
            batchBytes = 0;
            store.write(batch, ++batches % SYNC_EVERY == 0);
            batch = new WriteBatch();
        }
    }
}
