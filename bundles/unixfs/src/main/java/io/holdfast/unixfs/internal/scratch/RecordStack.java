package io.holdfast.unixfs.internal.scratch;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A stack of frames in a {@link ScratchSpace}. Each frame is a queue of records, so siblings come back in their order, and before the
 * siblings of their parent. For one thread at a time.
 */
@NullMarked
public final class RecordStack implements AutoCloseable {
    private static final int HEAP_BYTES = 64 * 1024;
    /** A frame begins with the start and the cursor of the frame below it. */
    private static final int HEADER = 2 * Long.BYTES;

    private final ScratchSpace space;
    // positions of the top frame
    private long start;
    private long cursor;
    private long end;

    public RecordStack(long diskReserve) {
        this(HEAP_BYTES, diskReserve);
    }

    public RecordStack(int heapBytes, long diskReserve) {
        space = new ScratchSpace(heapBytes, diskReserve);
    }

    public void beginFrame() {
        dropFinishedFrames();
        space.put(end, ByteBuffer.allocate(HEADER).putLong(start).putLong(cursor).array());
        start = end;
        end += HEADER;
        cursor = end;
    }

    /** Appends a record to the frame that was just begun. */
    public void add(byte[] record) {
        space.put(end, ByteBuffer.allocate(Integer.BYTES).putInt(record.length).array());
        space.put(end + Integer.BYTES, record);
        end += Integer.BYTES + record.length;
    }

    public boolean isEmpty() {
        dropFinishedFrames();
        return end == 0;
    }

    /** Removes the next record; null if there is none. */
    public @Nullable ByteBuffer poll() {
        if (isEmpty()) {
            return null;
        }
        ByteBuffer record = recordAt(cursor);
        cursor += Integer.BYTES + record.remaining();
        return record;
    }

    /** Returns the next records of the top frame, and leaves them there. */
    public List<ByteBuffer> peek(int max) {
        List<ByteBuffer> records = new ArrayList<>(max);
        for (long at = cursor; at < end && records.size() < max;) {
            ByteBuffer record = recordAt(at);
            records.add(record);
            at += Integer.BYTES + record.remaining();
        }
        return records;
    }

    private ByteBuffer recordAt(long position) {
        return space.get(position + Integer.BYTES, space.get(position, Integer.BYTES).getInt());
    }

    private void dropFinishedFrames() {
        while (cursor == end && end > 0) {
            ByteBuffer header = space.get(start, HEADER);
            end = start;
            start = header.getLong();
            cursor = header.getLong();
        }
    }

    @Override
    public void close() {
        space.close();
    }
}
