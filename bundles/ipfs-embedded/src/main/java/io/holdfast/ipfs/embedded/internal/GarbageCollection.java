package io.holdfast.ipfs.embedded.internal;

import io.holdfast.ipfs.embedded.internal.segment.BlockSegment;
import io.holdfast.ipfs.embedded.internal.segment.Location;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.model.RepoGc;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.spi.stream.Feed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Marks, sweeps and compacts, one step at each pull. It keeps the blocks of pins, of unfinished pins and repairs, and of open uploads. It
 * also keeps young blocks, and those that were put or visited since it began. It may be closed at any step.
 */
final class GarbageCollection implements Feed<RepoGc> {
    private static final long SLICE_NANOS = 20_000_000;
    /** After the index has lost its pins, the tracker gets this long to pin them again. */
    private static final Duration REPIN_TIME = Duration.ofHours(2);
    private static final int KEEP_ALL = Integer.MIN_VALUE;

    private enum Phase { BEGIN, MARK, SWEEP, MOVE, END }

    private final BlockStore blocks;
    private final PinTable pins;
    private final Work work;
    private final Supplier<Collection<Cid>> underWay;
    private final OpenUploads uploads;
    private final Clock clock;
    private final Duration grace;
    private final Queue<Cid> unfinished = new ArrayDeque<>();
    private final Queue<RepoGc> lines = new ArrayDeque<>();
    private final Map<Integer, Long> alive = new HashMap<>();
    /** The emptiest first: on a full disk, they make room for the live blocks of the others. */
    private final Queue<BlockSegment> toEmpty =
            new PriorityQueue<>(Comparator.comparingLong(segment -> alive.getOrDefault(segment.id(), 0L)));
    private Phase phase = Phase.BEGIN;
    private Marks marks;
    private PinMarker marker;
    private OrderedStore.Snapshot snapshot;
    private OrderedStore.Cursor cursor;
    private int keepFrom;
    private int newest;
    private boolean closed;

    /** @param underWay the roots of the pins that have begun and are not on disk yet */
    GarbageCollection(BlockStore blocks, PinTable pins, Work work, Supplier<Collection<Cid>> underWay, OpenUploads uploads, Clock clock,
            Duration grace) {
        this.blocks = blocks;
        this.pins = pins;
        this.work = work;
        this.underWay = underWay;
        this.uploads = uploads;
        this.clock = clock;
        this.grace = grace;
    }

    @Override
    public CompletionStage<List<RepoGc>> next(int max) {
        CompletableFuture<List<RepoGc>> result = new CompletableFuture<>();
        work.run(result, () -> slice(max, result));
        return result.whenComplete((removed, e) -> {
            if (e != null) {
                close();
            }
        });
    }

    private synchronized void slice(int max, CompletableFuture<List<RepoGc>> result) throws IOException {
        if (closed) {
            throw new IllegalStateException("the garbage collection is closed");
        }
        long end = System.nanoTime() + SLICE_NANOS;
        while (phase != Phase.END && lines.isEmpty() && System.nanoTime() - end < 0) {
            switch (phase) {
                case BEGIN -> begin();
                case MARK -> mark();
                case SWEEP -> sweep(max);
                case MOVE -> moveOne();
                case END -> { }
            }
        }
        if (phase == Phase.END || !lines.isEmpty()) {
            result.complete(Stream.generate(lines::remove).limit(Math.min(max, lines.size())).toList());
        } else {
            work.run(result, () -> slice(max, result));
        }
    }

    private void begin() throws IOException {
        marks = blocks.beginMarking();
        if (marks == null) {
            throw new ClusterException.Refused("garbage is being collected already");
        }
        marker = new PinMarker(blocks, marks, this::report);
        // content goes from an upload to a pin job to a pin. Looking in that order finds it in at least one of them
        keepFrom = youngestGarbage();
        unfinished.addAll(underWay.get());
        blocks.sync(new WriteBatch());
        newest = blocks.activeSegment();
        open(pins.snapshot(), Keys.HOLDS, Keys.PINS_END);
        phase = Phase.MARK;
    }

    /** The latest stamp of a block that may go. */
    private int youngestGarbage() throws IOException {
        int stamp = (int) Math.max(0, clock.instant().minus(grace).getEpochSecond());
        stamp = Math.min(stamp, uploads.oldestStart().map(blocks::stampBefore).orElse(stamp));
        byte[] value = blocks.index().get(Keys.PINS_LOST);
        Instant lost = value == null ? Instant.EPOCH : Instant.ofEpochSecond(ByteBuffer.wrap(value).getInt());
        if (value != null && Duration.between(lost, clock.instant()).abs().compareTo(REPIN_TIME) < 0) {
            report("the embedded node lost its list of pins at " + lost + ". All blocks stay until " + lost.plus(REPIN_TIME));
            return KEEP_ALL;
        }
        return stamp;
    }

    private void report(String error) {
        lines.add(new RepoGc(null, error));
    }

    private void open(OrderedStore.Snapshot next, byte[] from, byte[] to) throws IOException {
        release();
        snapshot = next;
        cursor = snapshot.range(from, to);
    }

    private void mark() throws IOException {
        if (marker.advance()) {
            return;
        }
        Cid root = unfinished.poll();
        if (root != null) {
            markUnfinished(root);
        } else if (!cursor.next()) {
            marker.close();
            open(blocks.index().snapshot(), Keys.BLOCKS, Keys.BLOCKS_END);
            phase = Phase.SWEEP;
        } else if (cursor.key()[0] == Keys.PINS[0]) {
            marker.begin(Keys.cid(cursor.key()), PinEntry.ofBytes(cursor.value()));
        } else {
            markUnfinished(Keys.cid(cursor.key()));
        }
    }

    /** A recorded pin covers the same blocks, and knows its extent. */
    private void markUnfinished(Cid root) throws IOException {
        if (PinTable.Kind.of(snapshot.get(Keys.pin(root))) != PinTable.Kind.RECURSIVE) {
            marker.beginUnfinished(root);
        }
    }

    /** What seems to come from the future is old: the system's clock was set back since. */
    private boolean isYoung(int stamp) {
        return keepFrom == KEEP_ALL || stamp > keepFrom && stamp <= clock.instant().plus(grace).getEpochSecond();
    }

    private void sweep(int max) throws IOException {
        int n = Math.min(max, 512);
        Multihash[] hashes = new Multihash[n];
        Location[] seen = new Location[n];
        int found = 0;
        boolean more = true;
        for (int i = 0; i < 4 * n && found < n && (more = cursor.next()); i++) {
            Location at = Location.ofBytes(cursor.value());
            hashes[found] = Keys.hash(cursor.key());
            seen[found] = at;
            if (isYoung(at.stamp()) || marker.mayBeNeeded(at) || marks.contains(hashes[found])) {
                live(at);
            } else {
                found++;
            }
        }
        boolean[] gone = blocks.forget(hashes, seen, found);
        for (int i = 0; i < found; i++) {
            if (gone[i]) {
                lines.add(new RepoGc(Cid.v1(Cid.RAW, hashes[i]), ""));
            } else {
                live(seen[i]);
            }
        }
        if (!more) {
            release();
            marks.close();
            plan();
            phase = Phase.MOVE;
        }
    }

    private void live(Location at) {
        alive.merge(at.segment(), (long) at.length() + 48, Long::sum);
    }

    // a file less than half alive is worth copying what lives
    private void plan() {
        for (BlockSegment segment : blocks.segments()) {
            if (segment.id() < newest && alive.getOrDefault(segment.id(), 0L) * 2 < segment.end()) {
                toEmpty.add(segment);
            }
        }
    }

    private void moveOne() throws IOException {
        BlockSegment next = toEmpty.poll();
        if (next == null) {
            phase = Phase.END;
            close();
        } else {
            new SegmentCompaction(blocks, next).run();
        }
    }

    private void release() {
        if (snapshot != null) {
            cursor.close();
            snapshot.close();
            snapshot = null;
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = phase != Phase.END;
            phase = Phase.END;
            release();
            if (marks != null) {
                marker.close();
                blocks.endMarking();
                marks.close();
                marks = null;
            }
        }
    }
}
