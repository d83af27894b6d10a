package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.spi.state.State;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Records that a root was pinned, changed or removed, and that its parts need an update. It is written together with the root's change,
 * so any member can finish the work after a crash.
 *
 * @param generation differs after each change of the root
 * @param replacedBy the CID that took the place of a set that is no longer in use; null if none did
 */
@NullMarked
public record ShardTask(ShardSet set, long generation, @Nullable Cid replacedBy) {
    /** The next open tasks; empty after the last one. Blocks for the disk. @param after null for the first call */
    public static List<ShardTask> list(State state, @Nullable ShardSet after, int max) {
        return RecordView.read(state, records -> records.page(ClaimKeys.TASKS, after == null ? null : ClaimKeys.task(after), max))
                .stream().map(entry -> decode(entry.value())).toList();
    }

    /** The open task of this set. Blocks for the disk. */
    public static Optional<ShardTask> find(State state, ShardSet set) {
        return RecordView.read(state, records -> find(records, set));
    }

    static Optional<ShardTask> find(RecordView records, ShardSet set) {
        return Optional.ofNullable(records.get(ClaimKeys.task(set))).map(ShardTask::decode);
    }

    byte[] encode() {
        return new FieldWriter().set(set).number(generation).cid(replacedBy).toBytes();
    }

    private static ShardTask decode(byte[] value) {
        FieldReader in = new FieldReader(value);
        return new ShardTask(in.set(), in.number(), in.unlessAbsent(FieldReader::cid));
    }
}
