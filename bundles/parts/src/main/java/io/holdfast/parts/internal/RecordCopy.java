package io.holdfast.parts.internal;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.spi.stream.HeapSize;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** How far the records beside the pins have been copied. */
@NullMarked
final class RecordCopy {
    private final int chunk;
    /** Up to here, included; null = nothing. */
    private byte @Nullable [] cursor;
    private boolean everything;

    RecordCopy(int chunk) {
        this.chunk = chunk;
    }

    /** The next records; none when all have been given. */
    WriteBatch next(State from) {
        WriteBatch batch = new WriteBatch();
        Optional<OrderedStore.Snapshot> records = from.records();
        if (records.isPresent()) {
            try (OrderedStore.Snapshot all = records.get();
                    OrderedStore.Cursor rest = all.range(cursor == null ? null : Arrays.copyOf(cursor, cursor.length + 1), null)) {
                for (long bytes = 0; batch.changes().size() < chunk && bytes < HeapSize.BATCH && rest.next();) {
                    cursor = rest.key();
                    byte[] value = rest.value();
                    batch.put(cursor, value);
                    bytes += value.length;
                }
            } catch (IOException e) {
                throw new ClusterException.Internal("copying the records beside the pins: " + e.getMessage(), e);
            }
        }
        everything = batch.isEmpty();
        return batch;
    }

    /** What of these changes lies in the part that has been copied: the rest will be found there. */
    WriteBatch behind(WriteBatch changes) {
        byte[] reached = cursor;
        if (everything || changes.isEmpty()) {
            return changes;
        }
        WriteBatch some = new WriteBatch();
        changes.changes().stream().filter(c -> reached != null && Arrays.compareUnsigned(c.key(), reached) <= 0)
                .forEach(some.changes()::add);
        return some;
    }
}
