package io.holdfast.ipfs.embedded.internal;

import io.holdfast.ipfs.embedded.internal.segment.BlockSegment;
import io.holdfast.ipfs.embedded.internal.segment.BlockSegments;
import io.holdfast.ipfs.embedded.internal.segment.RecordScanner;
import io.holdfast.spi.store.DamagedStoreException;
import io.holdfast.spi.store.Folders;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.OrderedStores;
import io.holdfast.spi.store.WriteBatch;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings the index in line with the segment files at a start. A crash at any step only makes the next start repeat it. */
@NullMarked
final class IndexRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(IndexRecovery.class);
    private static final String STORE = "blocks";
    private static final byte FORMAT = 1;
    private static final int BATCH = 8192;
    /** Two random ids differ in far more characters. */
    private static final int MAX_DAMAGED_CHARACTERS = 4;

    private final Path ownerFile;
    private final OrderedStore index;
    private final BlockSegments segments;
    private final int now;
    private WriteBatch batch = new WriteBatch();

    IndexRecovery(Path folder, OrderedStore index, BlockSegments segments, int now) {
        this.ownerFile = folder.resolve("index");
        this.index = index;
        this.segments = segments;
        this.now = now;
    }

    /** Opens the index. A damaged one is moved aside, and {@link #run} then fills a new one. */
    static OrderedStore open(OrderedStores stores) throws IOException {
        try {
            return stores.open(STORE);
        } catch (DamagedStoreException e) {
            Path aside = e.folder().resolveSibling(e.folder().getFileName() + ".damaged");
            Folders.delete(aside);
            Files.move(e.folder(), aside);
            LOG.warn("{}. It was moved to {}. The embedded node rebuilds its index from the block files", e.getMessage(), aside);
            return stores.open(STORE);
        }
    }

    static void checkFormat(OrderedStore index) throws IOException {
        byte[] format = index.get(Keys.FORMAT);
        if (format != null && !Arrays.equals(format, new byte[] {FORMAT})) {
            throw new IOException("the store of the embedded node's blocks has format " + new BigInteger(1, format)
                    + ", this version of Holdfast reads " + FORMAT + ": use the version that wrote it");
        }
    }

    void run() throws IOException {
        String owner = Files.exists(ownerFile) ? Files.readString(ownerFile, StandardCharsets.ISO_8859_1) : "";
        byte[] checkpoint = index.get(Keys.CHECKPOINT);
        if (owner.equals(index.storeId())) {
            replay(checkpoint == null ? 0 : ByteBuffer.wrap(checkpoint).getLong(), true);
            return;
        }
        if (checkpoint == null || namesAnotherIndex(owner)) {
            forgetAll();
        } else {
            forgetLocations();
        }
        replay(0, false);
        Path next = ownerFile.resolveSibling("index.next");
        Files.writeString(next, index.storeId(), StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.DSYNC);
        Files.move(next, ownerFile, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Folders.force(ownerFile.resolveSibling("."));
    }

    private boolean namesAnotherIndex(String owner) {
        String own = index.storeId();
        return owner.length() == own.length()
                && IntStream.range(0, own.length()).filter(i -> own.charAt(i) != owner.charAt(i)).count() > MAX_DAMAGED_CHARACTERS;
    }

    /** The index is new or stale, so its pins are not those of these files. */
    private void forgetAll() throws IOException {
        index.clear();
        if (segments.bytes() > 0) {
            LOG.warn("the embedded node has lost its list of pins. The tracker pins them again");
            batch.put(Keys.PINS_LOST, ByteBuffer.allocate(Integer.BYTES).putInt(now).array());
        }
    }

    /** The file that names the index is missing or damaged. The pins stay, because they protect the blocks. */
    private void forgetLocations() throws IOException {
        try (OrderedStore.Snapshot snapshot = index.snapshot(); OrderedStore.Cursor cursor = snapshot.range(Keys.BLOCKS, Keys.BLOCKS_END)) {
            while (cursor.next()) {
                batch.delete(cursor.key());
                writeIfFull();
            }
        }
    }

    /** @param isTailUnsynced whether unreadable bytes at the end of a file are an unfinished write, and not damage */
    private void replay(long from, boolean isTailUnsynced) throws IOException {
        int first = (int) (from >> 32);
        long found = 0;
        for (BlockSegment segment : segments.from(first)) {
            found += replay(segment, segment.id() == first ? (int) from : 0, isTailUnsynced);
        }
        if (segments.skipTo(from)) {
            LOG.warn("the last block file is missing or too short: expected {} bytes in file {}", (int) from, first);
        }
        if (found > 0) {
            LOG.info("reindexed {} blocks that were written before the last stop", found);
        }
        if (segments.tail() != from) {
            batch.put(Keys.CHECKPOINT, ByteBuffer.allocate(Long.BYTES).putLong(segments.tail()).array());
        }
        if (!batch.isEmpty()) {
            index.write(batch, true);
        }
    }

    private long replay(BlockSegment segment, int from, boolean isTailUnsynced) throws IOException {
        // the writes of the last process may still be in the page cache only
        segment.force();
        RecordScanner records = new RecordScanner(segment, from, now);
        long found = 0;
        for (RecordScanner.Found next = records.next(); next != null; next = records.next()) {
            batch.put(Keys.block(next.hash()), next.location().toBytes());
            writeIfFull();
            found++;
        }
        int rest = Math.max(0, segment.end() - records.position());
        if (rest > 0 && isTailUnsynced && segment.hasValidHeader()) {
            LOG.info("cut {} bytes of an unfinished write from {}", rest, segment.path().getFileName());
            segment.truncate(records.position());
            rest = 0;
        }
        if (rest > 0 && segment.id() == segments.activeId()) {
            segments.seal();
        }
        if (rest + records.skipped() > 0) {
            LOG.warn("{} is damaged: {} bytes are unreadable. Its other blocks stay in use", segment.path(), rest + records.skipped());
        }
        return found;
    }

    private void writeIfFull() throws IOException {
        if (batch.changes().size() >= BATCH) {
            index.write(batch, false);
            batch = new WriteBatch();
        }
    }
}
