package io.holdfast.keeper.internal.store;

import io.holdfast.model.Cid;
import io.holdfast.spi.store.WriteBatch;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The kept copies, by CID and in the order in which they are due. Any thread may call {@link #get}; the rest is for one thread. */
@NullMarked
public final class KeptCopies {

    private static final byte DUE = 'q';
    private static final byte[] ESSENTIAL = {2};
    private static final int HEAD = 1 + Long.BYTES;

    private final CopyDatabase database;
    private final CopyTable<KeptCopy> table;
    private volatile long essential;
    /** No copy is due earlier. A scan from here skips the removed keys that the store has not compacted yet. */
    private long earliest;

    /** A place in the order of due times. */
    public record Due(long time, Cid cid) {}

    KeptCopies(CopyDatabase database) {
        this.database = database;
        this.table = new CopyTable<>(database, 'k', KeptCopy::write, KeptCopy::read);
    }

    void load() {
        table.load();
        byte[] stored = database.get(ESSENTIAL);
        essential = stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
        earliest = 0;
    }

    public long count() {
        return table.count();
    }

    /** The number of copies whose reason {@link KeepReason#preventsLeaving}. */
    public long essential() {
        return essential;
    }

    public @Nullable KeptCopy get(Cid cid) {
        return table.get(cid);
    }

    /** As {@link CopyTable#after}. */
    public List<CopyTable.Row<KeptCopy>> after(@Nullable Cid after, int max) {
        return table.after(after, max);
    }

    /** Stores the record; null removes it. */
    public void set(Cid cid, @Nullable KeptCopy copy) {
        KeptCopy old = table.get(cid);
        WriteBatch batch = new WriteBatch();
        if (old != null) {
            batch.delete(key(old.due(), cid.toBytes()));
        }
        if (copy != null) {
            batch.put(key(copy.due(), cid.toBytes()), new byte[0]);
            earliest = Math.min(earliest, copy.due());
        }
        long next = essential + essential(copy) - essential(old);
        table.set(cid, copy, batch.put(ESSENTIAL, ByteBuffer.allocate(Long.BYTES).putLong(next).array()));
        essential = next;
    }

    private static int essential(@Nullable KeptCopy copy) {
        return copy != null && copy.reason().preventsLeaving() ? 1 : 0;
    }

    /** Up to {@code max} copies that are due by now, after this one (null: from the first). */
    public List<Due> due(@Nullable Due after, long now, int max) {
        if (count() == 0 || earliest > now || (after != null && after.time() > now)) {
            return List.of();
        }
        byte[] from = after == null ? key(earliest, new byte[0])
                : key(after.time(), Arrays.copyOf(after.cid().toBytes(), after.cid().size() + 1));
        List<Due> found = database.range(from, key(now + 1, new byte[0]), max).stream().map(WriteBatch.Change::key)
                .map(key -> new Due(ByteBuffer.wrap(key).getLong(1), Cid.ofBytes(key, HEAD, key.length - HEAD))).toList();
        if (after == null) {
            earliest = found.isEmpty() ? now : found.get(0).time();
        }
        return found;
    }

    private static byte[] key(long due, byte[] cid) {
        return ByteBuffer.allocate(HEAD + cid.length).put(DUE).putLong(due).put(cid).array();
    }
}
