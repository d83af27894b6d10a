package io.holdfast.transfer.internal.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A hash table from a block's key to its places in the CAR files. It lives in a scratch file of 40 bytes per block, and takes no heap.
 * One thread fills it, then any number read it.
 */
final class LocationTable implements AutoCloseable {
    private static final int SLOT_BYTES = BlockLocation.BYTES + Integer.BYTES;

    private final FileChannel file;
    private final long slots;
    private long size;

    /** A location, and the number of its CAR file. */
    record Place(BlockLocation location, int car) {}

    LocationTable(Path scratch, long capacity) throws IOException {
        slots = 2 * capacity + 1;
        Files.createDirectories(scratch);
        file = FileChannel.open(scratch.resolve("backup-" + UUID.randomUUID()), StandardOpenOption.CREATE_NEW, StandardOpenOption.READ,
                StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }

    void add(BlockLocation location, int car) throws IOException {
        if (++size == slots) {
            throw new IOException("the CAR files changed while they were read");
        }
        long slot = collect(location.key(), new ArrayList<>());
        ByteBuffer bytes = location.write(ByteBuffer.allocate(SLOT_BYTES)).putInt(car).flip();
        while (bytes.hasRemaining()) {
            file.write(bytes, slot * SLOT_BYTES + bytes.position());
        }
    }

    /** The places with this key, in the order in which they were added. */
    List<Place> find(long key) throws IOException {
        List<Place> found = new ArrayList<>(1);
        collect(key, found);
        return found;
    }

    /** Adds the places of this key to the list, and returns the first empty slot behind them. */
    private long collect(long key, List<Place> found) throws IOException {
        for (long slot = Long.remainderUnsigned(key >>> 1, slots);; slot = (slot + 1) % slots) {
            ByteBuffer bytes = CarIndex.readAt(file, slot * SLOT_BYTES, SLOT_BYTES);
            if (bytes.remaining() < SLOT_BYTES || bytes.getLong(0) == 0) {
                return slot;
            }
            if (bytes.getLong(0) == key) {
                found.add(new Place(BlockLocation.read(bytes), bytes.getInt()));
            }
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
