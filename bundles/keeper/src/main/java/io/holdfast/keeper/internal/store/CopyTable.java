package io.holdfast.keeper.internal.store;

import io.holdfast.model.Cid;
import io.holdfast.model.msgpack.MsgpackReader;
import io.holdfast.model.msgpack.MsgpackWriter;
import io.holdfast.spi.store.WriteBatch;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Records of one kind, by CID. Their number is stored with each change, so a look-up in an empty table costs no read. Any thread may
 * read; one thread writes.
 */
@NullMarked
public final class CopyTable<T> {

    private static final byte COUNT = 1;

    private final CopyDatabase database;
    private final byte kind;
    private final BiConsumer<T, MsgpackWriter> writer;
    private final Function<MsgpackReader, T> reader;
    private volatile long count;

    /** A CID with its record. */
    public record Row<T>(Cid cid, T value) {}

    CopyTable(CopyDatabase database, char kind, BiConsumer<T, MsgpackWriter> writer, Function<MsgpackReader, T> reader) {
        this.database = database;
        this.kind = (byte) kind;
        this.writer = writer;
        this.reader = reader;
    }

    void load() {
        byte[] stored = database.get(new byte[] {COUNT, kind});
        count = stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
    }

    public long count() {
        return count;
    }

    public @Nullable T get(Cid cid) {
        byte[] value = count == 0 ? null : database.get(key(cid));
        return value == null ? null : reader.apply(new MsgpackReader(value));
    }

    /** Up to {@code max} rows in the order of their CIDs, after this one (null: from the first). */
    public List<Row<T>> after(@Nullable Cid after, int max) {
        if (count == 0) {
            return List.of();
        }
        byte[] from = after == null ? new byte[] {kind} : Arrays.copyOf(key(after), after.size() + 2);
        return database.range(from, new byte[] {(byte) (kind + 1)}, max).stream()
                .map(row -> new Row<>(Cid.ofBytes(row.key(), 1, row.key().length - 1), reader.apply(new MsgpackReader(row.value()))))
                .toList();
    }

    /** Stores the record; null removes it. */
    public void set(Cid cid, @Nullable T value) {
        set(cid, value, new WriteBatch());
    }

    /** As {@link #set(Cid, Object)}, atomically with this batch. */
    void set(Cid cid, @Nullable T value, WriteBatch batch) {
        boolean existed = count > 0 && database.get(key(cid)) != null;
        if (value != null) {
            MsgpackWriter out = new MsgpackWriter();
            writer.accept(value, out);
            batch.put(key(cid), out.toBytes());
        } else if (existed) {
            batch.delete(key(cid));
        } else {
            return;
        }
        long next = count + (value == null ? 0 : 1) - (existed ? 1 : 0);
        database.write(batch.put(new byte[] {COUNT, kind}, ByteBuffer.allocate(Long.BYTES).putLong(next).array()));
        count = next;
    }

    private byte[] key(Cid cid) {
        return ByteBuffer.allocate(1 + cid.size()).put(kind).put(cid.toBytes()).array();
    }
}
