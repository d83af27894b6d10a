package io.holdfast.ipfs.embedded.internal;

import io.holdfast.ipfs.embedded.internal.segment.BlockSegment;
import io.holdfast.ipfs.embedded.internal.segment.Location;
import io.holdfast.ipfs.embedded.internal.segment.RecordScanner;
import io.holdfast.model.Multihash;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the live blocks of one file to the last file, and deletes the old one. Only blocks whose bytes are damaged go with it. */
@NullMarked
final class SegmentCompaction {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentCompaction.class);

    private final BlockStore blocks;
    private final BlockSegment file;
    private boolean hasReadError;

    SegmentCompaction(BlockStore blocks, BlockSegment file) {
        this.blocks = blocks;
        this.file = file;
    }

    void run() throws IOException {
        RecordScanner records = new RecordScanner(file, 0, 0);
        for (RecordScanner.Found found = records.next(); found != null; found = records.next()) {
            move(found.hash(), found.location(), false);
        }
        blocks.sync(new WriteBatch());
        if (records.skipped() > 0 || records.position() < file.end()) {
            salvage();
            blocks.sync(new WriteBatch());
        }
        if (!hasReadError) {
            blocks.delete(file);
        }
    }

    /** The index also finds a block whose record has a damaged length, checksum or multihash. */
    private void salvage() throws IOException {
        try (OrderedStore.Snapshot snapshot = blocks.index().snapshot();
                OrderedStore.Cursor cursor = snapshot.range(Keys.BLOCKS, Keys.BLOCKS_END)) {
            while (cursor.next()) {
                Location at = Location.ofBytes(cursor.value());
                if (at.segment() == file.id()) {
                    move(Keys.hash(cursor.key()), at, true);
                }
            }
        }
    }

    private void move(Multihash hash, Location from, boolean needsCheck) throws IOException {
        Location indexed = blocks.locate(hash);
        if (indexed == null || indexed.position() != from.position()) {
            return;
        }
        byte[] bytes;
        try {
            bytes = file.read(from);
        } catch (EOFException truncated) {
            return;
        } catch (ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            // the next read may succeed, and this may be the last copy
            if (!hasReadError) {
                LOG.warn("{} stays, because a live block in it is unreadable: {}", file.path(), e.toString());
            }
            hasReadError = true;
            return;
        }
        if (!needsCheck || hash.verify(bytes) == Multihash.Verdict.MATCHES) {
            blocks.move(hash, from, bytes);
        }
    }
}
