package io.holdfast.ipfs.embedded.internal.segment;

import io.holdfast.model.Multihash;
import io.holdfast.spi.store.Folders;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of blocks, in order. Appends go to the last one. A position is never used twice, because the index may still refer to a file
 * that was deleted or truncated. One thread at a time appends, seals or closes.
 */
@NullMarked
public final class BlockSegments implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(BlockSegments.class);

    private final Path folder;
    private final int size;
    private final ConcurrentNavigableMap<Integer, BlockSegment> files = new ConcurrentSkipListMap<>();
    private final TreeSet<Integer> dirty = new TreeSet<>();
    private boolean filesAdded;
    private @Nullable BlockSegment active;
    /** The tail while no file takes appends. */
    private long sealedTail;
    private boolean closed;

    /** @param size the bytes at which the next file begins */
    public BlockSegments(Path folder, int size) throws IOException {
        this.folder = folder;
        this.size = size;
        Files.createDirectories(folder);
        try {
            for (int id : ids()) {
                open(id);
            }
            // the last process may have ended before it synced the files' names, or the folder's own name
            Folders.force(folder);
            Folders.force(folder.resolve(".."));
        } catch (IOException e) {
            close();
            throw e;
        }
        active = files.isEmpty() ? null : files.lastEntry().getValue();
        if (active != null && !active.hasValidHeader()) {
            seal();
        }
    }

    private List<Integer> ids() throws IOException {
        List<Integer> ids = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "????????.blocks")) {
            for (Path path : found) {
                ids.add(Integer.parseInt(path.getFileName().toString().substring(0, 8)));
            }
        } catch (NumberFormatException e) {
            throw new IOException(folder + " holds a file with an unexpected name: " + e.getMessage(), e);
        }
        return ids;
    }

    private void open(int id) throws IOException {
        Path path = BlockSegment.path(folder, id);
        if (Files.size(path) < BlockSegment.HEADER) {
            Files.delete(path);
            return;
        }
        BlockSegment segment = BlockSegment.open(folder, id);
        files.put(id, segment);
        if (!segment.hasValidHeader()) {
            LOG.warn("{} has a damaged header. Its undamaged blocks stay in use", path);
        }
    }

    public Location append(Multihash hash, byte flags, ByteBuffer data, int stamp) throws IOException {
        if (closed) {
            // the next owner may be at work
            throw new ClosedChannelException();
        }
        BlockSegment last = active;
        boolean isNew = false;
        if (last == null || last.end() >= size || last.sizeInFolder() < last.end()) {
            last = BlockSegment.create(folder, (int) (tail() >> 32) + 1);
            files.put(last.id(), last);
            active = last;
            isNew = true;
        }
        synchronized (dirty) {
            filesAdded |= isNew;
            dirty.add(last.id());
        }
        return last.append(hash, flags, data, stamp);
    }

    /** Makes the next append begin a new file. */
    public void seal() {
        sealedTail = tail();
        active = null;
    }

    /** Keeps appends away from all positions below this one. Returns whether the files end before it. */
    public boolean skipTo(long position) {
        if (position <= tail()) {
            return false;
        }
        sealedTail = position;
        active = null;
        return true;
    }

    /** Returns null if the file is gone. */
    public @Nullable BlockSegment get(int id) {
        return files.get(id);
    }

    public List<BlockSegment> from(int id) {
        return List.copyOf(files.tailMap(id).values());
    }

    /** Whether this location has an undamaged record of exactly these bytes. */
    public boolean hasRecord(Location location, Multihash hash, ByteBuffer data) {
        BlockSegment segment = files.get(location.segment());
        try {
            return segment != null && segment.hasRecord(location, hash, data);
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** The {@linkplain Location#position position} behind the last record. */
    public long tail() {
        return active == null ? sealedTail : (long) active.id() << 32 | active.end();
    }

    /** No file with a lower number takes appends. */
    public int activeId() {
        return (int) (tail() >> 32) + (active == null ? 1 : 0);
    }

    /** Returns when all earlier appends are on the disk. */
    public void force() throws IOException {
        List<Integer> ids;
        boolean added;
        synchronized (dirty) {
            ids = List.copyOf(dirty);
            dirty.clear();
            added = filesAdded;
            filesAdded = false;
        }
        for (int id : ids) {
            BlockSegment segment = files.get(id);
            if (segment != null) {
                segment.force();
            }
        }
        if (added) {
            Folders.force(folder);
        }
    }

    public long bytes() {
        return files.values().stream().mapToLong(BlockSegment::end).sum();
    }

    /** Deletes this file. Its readers fail, and look their block up again. */
    public void delete(int id) throws IOException {
        BlockSegment segment = files.remove(id);
        if (segment != null) {
            segment.close();
            Files.deleteIfExists(segment.path());
            Folders.force(folder);
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        for (BlockSegment segment : files.values()) {
            segment.close();
        }
    }
}
