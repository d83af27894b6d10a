package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PinProto;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStore.Snapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Reads the pins that were removed from a State's pinset. Calls block for the disk. */
@NullMarked
public final class Trash {
    private Trash() {}

    /**
     * The last removal of this CID. The CID may have been pinned again since.
     *
     * @return empty if the trash does not have it, or the State keeps no records
     * @throws ClusterException.Internal if the store fails
     */
    public static Optional<RemovedPin> find(State state, Cid cid) {
        Optional<Snapshot> opened = state.records();
        if (opened.isEmpty()) {
            return Optional.empty();
        }
        try (Snapshot records = opened.get()) {
            byte[] key = ByteBuffer.allocate(2 + cid.size()).put((byte) 't').put((byte) 'c').put(cid.toBytes()).array();
            return Optional.ofNullable(records.get(key)).map(Trash::decode);
        } catch (IOException e) {
            throw new ClusterException.Internal("reading the trash: " + e.getMessage(), e);
        }
    }

    private static RemovedPin decode(byte[] value) {
        ByteBuffer in = ByteBuffer.wrap(value);
        Instant removedAt = Instant.ofEpochMilli(in.getLong());
        byte[] replacedBy = new byte[in.getInt()];
        byte[] pin = new byte[in.get(replacedBy).remaining()];
        in.get(pin);
        return new RemovedPin(PinProto.decode(pin, null), removedAt, replacedBy.length == 0 ? null : Cid.ofBytes(replacedBy));
    }
}
