package io.holdfast.ipfs.embedded.internal;

import io.holdfast.ipfs.embedded.internal.segment.BlockSegment;
import io.holdfast.ipfs.embedded.internal.segment.BlockSegments;
import io.holdfast.ipfs.embedded.internal.segment.Location;
import io.holdfast.ipfs.embedded.internal.segment.SegmentProbe;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.unixfs.WalkScale;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blocks by multihash, in segment files, with an index in an ordered store. The index never knows of a block that is not safely on
 * disk: entries wait in memory until {@link #sync}. What a crash kept out of the index is read from the files again. Thread-safe;
 * calls block for the disk. See docs/rationale/006-embedded-block-store.md.
 */
final class BlockStore implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(BlockStore.class);
    /** Entries not yet in the index at which {@link #wantsSync}, and at which a put itself syncs. */
    private static final int PENDING_SOFT = 8192;
    private static final int PENDING_HARD = 32768;
    private static final long UNSYNCED_SOFT = 64L << 20;
    /** Seconds after which a block that is put again counts as put then, unless the grace time is that short. */
    private static final int REFRESH = 30;

    private final OrderedStore index;
    private final BlockSegments segments;
    private final Clock clock;
    private final long storageMax;
    private final long refreshAfter;
    private final Map<Multihash, Location> pending = new ConcurrentHashMap<>();
    private final Object appendLock = new Object();
    private final Object syncLock = new Object();
    private final ReadWriteLock gate = new ReentrantReadWriteLock();
    private volatile Marks marks;
    private volatile IOException failure;
    private volatile long used;
    private volatile long unsynced;

    BlockStore(Path folder, OrderedStore index, EmbeddedSettings settings, Clock clock) throws IOException {
        IndexRecovery.checkFormat(index);
        this.index = index;
        this.clock = clock;
        this.storageMax = settings.storageMax();
        this.refreshAfter = Math.min(REFRESH, settings.gcGrace().toSeconds() / 10);
        this.segments = new BlockSegments(folder, settings.segmentSize());
        try {
            new IndexRecovery(folder, index, segments, now()).run();
            used = segments.bytes();
        } catch (IOException | RuntimeException e) {
            segments.close();
            throw e;
        }
    }

    private int now() {
        return (int) clock.instant().getEpochSecond();
    }

    OrderedStore index() {
        return index;
    }

    long used() {
        return used;
    }

    /** Whether so much waits that a sync in the background is due. */
    boolean wantsSync() {
        return pending.size() >= PENDING_SOFT || unsynced >= UNSYNCED_SOFT;
    }

    /** Stores a block if its bytes match its CID. A stored block counts as put now, and a damaged record is replaced. */
    void put(Cid cid, ByteBuffer data) throws IOException {
        BlockRules.check(cid, data);
        putChecked(cid, data);
    }

    /** As {@link #put}, for bytes that are known to be those of the CID. */
    void putChecked(Cid cid, ByteBuffer data) throws IOException {
        BlockRules.checkSize(cid, data);
        Multihash hash = cid.multihash();
        if (hash.code() == Multihash.IDENTITY) {
            return;
        }
        gate.readLock().lock();
        try {
            mark(hash);
            Location there = locate(hash);
            if (there != null && segments.hasRecord(there, hash, data)) {
                refresh(hash, there);
            } else if (there != null) {
                // storage_max does not apply: a full store must still heal
                append(hash, there, (byte) (BlockRules.leafCodec(cid, data) | Location.RELOCATED), data, now());
            } else if (used + data.remaining() <= storageMax) {
                append(hash, null, BlockRules.leafCodec(cid, data), data, now());
            } else {
                throw new ClusterException.NoSpace("the block store is full: " + used + " bytes used of " + storageMax
                        + " (storage_max); unpin and collect garbage, or raise holdfast.ipfs_embedded.storage_max");
            }
        } finally {
            gate.readLock().unlock();
        }
        limitPending();
    }

    private void limitPending() throws IOException {
        if (pending.size() >= PENDING_HARD) {
            sync(new WriteBatch());
        }
    }

    private void refresh(Multihash hash, Location there) throws IOException {
        int now = now();
        if (there.isDamaged() || Math.abs(now - there.stamp()) > refreshAfter) {
            update(hash, there, current -> current.with(now, false));
        }
    }

    /** The stamp of a block that is put at this time, or later, is greater than the result. */
    int stampBefore(Instant time) {
        return (int) (time.getEpochSecond() - refreshAfter - 1);
    }

    /** Changes the entry of a block, unless it has moved or gone since it was seen. */
    private void update(Multihash hash, Location seen, UnaryOperator<Location> change) throws IOException {
        gate.readLock().lock();
        try {
            synchronized (appendLock) {
                Location current = locate(hash);
                if (current != null && current.position() == seen.position()) {
                    pending.put(hash, change.apply(current));
                }
            }
        } finally {
            gate.readLock().unlock();
        }
    }

    /** @param replaced the record that the new one replaces; null if there is none */
    private void append(Multihash hash, Location replaced, byte flags, ByteBuffer data, int stamp) throws IOException {
        synchronized (appendLock) {
            if (failure != null) {
                throw new IOException("the block store has failed: " + failure.getMessage(), failure);
            }
            Location concurrent = pending.get(hash);
            if (concurrent == null || replaced != null && concurrent.position() == replaced.position()) {
                pending.put(hash, segments.append(hash, flags, data, stamp));
                used += data.remaining() + 50;
                unsynced += data.remaining();
            }
        }
    }

    /** Where the block lies; null when it is not here. */
    Location locate(Multihash hash) throws IOException {
        Location at = pending.get(hash);
        if (at != null) {
            return at;
        }
        byte[] value = index.get(Keys.block(hash));
        return value == null ? null : Location.ofBytes(value);
    }

    private void mark(Multihash hash) {
        Marks current = marks;
        if (current != null) {
            current.add(hash);
        }
    }

    /** The bytes of this block, checked; null if it is missing or damaged. */
    byte[] get(Cid cid) throws IOException {
        Multihash hash = cid.multihash();
        return hash.code() == Multihash.IDENTITY ? hash.digest() : read(hash, null);
    }

    /** As {@link #get}, for a caller that checks the hash itself. A block in a deleted file is missing, although the file is still open. */
    byte[] readUnchecked(Multihash hash, SegmentProbe probe) throws IOException {
        return read(hash, probe);
    }

    private byte[] read(Multihash hash, SegmentProbe probe) throws IOException {
        Location at = locate(hash);
        while (at != null) {
            byte[] bytes = probe == null || probe.reaches(at) ? readAt(hash, at, probe == null || at.isDamaged()) : null;
            if (bytes != null) {
                return bytes;
            }
            // compaction moves blocks; the index has the new location before the old file goes
            Location now = locate(hash);
            at = now == null || now.position() == at.position() ? null : now;
        }
        return null;
    }

    private byte[] readAt(Multihash hash, Location at, boolean needsCheck) throws IOException {
        BlockSegment segment = segments.get(at.segment());
        if (segment == null) {
            return null;
        }
        byte[] bytes = null;
        String problem;
        try {
            bytes = segment.read(at);
            problem = needsCheck && hash.verify(bytes) != Multihash.Verdict.MATCHES ? "its bytes do not match its hash" : null;
        } catch (ClosedChannelException e) {
            if (segments.get(at.segment()) == null) {
                return null;
            }
            throw e;
        } catch (IOException e) {
            problem = e.toString();
        }
        boolean isDamaged = problem != null;
        if (isDamaged && segment.isFirstDamage()) {
            LOG.warn("block {} in {} is damaged: {}", BlockRules.quote(Cid.v1(Cid.RAW, hash)), segment.path(), problem);
        }
        if (isDamaged != at.isDamaged()) {
            update(hash, at, current -> current.with(current.stamp(), isDamaged));
            limitPending();
        }
        return isDamaged ? null : bytes;
    }

    /** Whether a power cut could lose the latest put of this block. */
    boolean isUnsynced(Multihash hash) {
        return pending.containsKey(hash);
    }

    SegmentProbe probe() {
        return new SegmentProbe(segments);
    }

    /** Makes everything put before durable, and these changes with it, in one go. */
    void sync(WriteBatch more) throws IOException {
        synchronized (syncLock) {
            Map<Multihash, Location> entries;
            long tail;
            synchronized (appendLock) {
                if (failure != null) {
                    throw new IOException("the block store has failed: " + failure.getMessage(), failure);
                }
                entries = Map.copyOf(pending);
                tail = segments.tail();
                unsynced = 0;
            }
            if (entries.isEmpty() && more.isEmpty()) {
                return;
            }
            try {
                segments.force();
                WriteBatch batch = entries(entries);
                batch.put(Keys.CHECKPOINT, ByteBuffer.allocate(8).putLong(tail).array());
                batch.changes().addAll(more.changes());
                index.write(batch, true);
            } catch (IOException e) {
                failure = e;
                throw e;
            }
            entries.forEach(pending::remove);
        }
    }

    private static WriteBatch entries(Map<Multihash, Location> entries) {
        WriteBatch batch = new WriteBatch();
        entries.forEach((hash, at) -> batch.put(Keys.block(hash), at.toBytes()));
        return batch;
    }

    /** From now on what is put or visited is kept; gives the marks. Null when marks are being kept already. */
    Marks beginMarking() {
        // waits for puts that have looked before they could mark
        gate.writeLock().lock();
        try {
            if (marks != null) {
                return null;
            }
            marks = new Marks(WalkScale.STORE);
            return marks;
        } finally {
            gate.writeLock().unlock();
        }
    }

    boolean isMarking() {
        return marks != null;
    }

    void endMarking() {
        marks = null;
    }

    /** Forgets those of these blocks that still lie where they were seen and that nothing has marked; gives how they ended. */
    boolean[] forget(Multihash[] hashes, Location[] seen, int n) throws IOException {
        boolean[] gone = new boolean[n];
        // no put or visit can mark between the look and the removal
        gate.writeLock().lock();
        try {
            WriteBatch batch = new WriteBatch();
            Marks current = marks;
            for (int i = 0; i < n; i++) {
                byte[] key = Keys.block(hashes[i]);
                gone[i] = current != null && !current.contains(hashes[i]) && !pending.containsKey(hashes[i])
                        && Arrays.equals(index.get(key), seen[i].toBytes());
                if (gone[i]) {
                    batch.delete(key);
                }
            }
            index.write(batch, false);
        } finally {
            gate.writeLock().unlock();
        }
        return gone;
    }

    /**
     * As {@link #locate}, but null if the block is known to be damaged or its file is gone. A running garbage collection keeps the block
     * from now on.
     */
    Location visit(Multihash hash, SegmentProbe probe) throws IOException {
        // must not fall between the look and the removal of forget()
        gate.readLock().lock();
        try {
            mark(hash);
            Location at = locate(hash);
            return at != null && !at.isDamaged() && probe.reaches(at) ? at : null;
        } finally {
            gate.readLock().unlock();
        }
    }

    /** The file that is written to: never one to be emptied. */
    int activeSegment() {
        synchronized (appendLock) {
            return segments.activeId();
        }
    }

    Iterable<BlockSegment> segments() {
        return segments.from(0);
    }

    /** Appends these bytes of a block again, if the index still has the block at that location. */
    void move(Multihash hash, Location from, byte[] bytes) throws IOException {
        // no put may refresh the old location while the block moves
        gate.writeLock().lock();
        try {
            Location there = locate(hash);
            if (there != null && there.position() == from.position()) {
                append(hash, there, (byte) (there.flags() | Location.RELOCATED), ByteBuffer.wrap(bytes), there.stamp());
            }
        } finally {
            gate.writeLock().unlock();
        }
        // one file can hold a million small blocks
        limitPending();
    }

    /** Deletes a file whose live blocks were moved and synced. */
    void delete(BlockSegment file) throws IOException {
        // the removal of its garbage from the index must be durable first
        index.write(new WriteBatch(), true);
        segments.delete(file.id());
        used = segments.bytes();
    }

    @Override
    public void close() throws IOException {
        try {
            if (failure == null) {
                sync(new WriteBatch());
            }
        } finally {
            synchronized (appendLock) {
                segments.close();
            }
        }
    }
}
