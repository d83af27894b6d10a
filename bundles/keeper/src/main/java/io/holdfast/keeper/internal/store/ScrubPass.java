package io.holdfast.keeper.internal.store;

import io.holdfast.model.Cid;
import io.holdfast.model.msgpack.Msgpack;
import io.holdfast.model.msgpack.MsgpackReader;
import io.holdfast.model.msgpack.MsgpackWriter;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How far a pass of the scrub is. Times are milliseconds since 1970.
 *
 * @param ended 0 while it runs
 * @param after the last CID that is done; null at the beginning
 */
@NullMarked
public record ScrubPass(long begun, long ended, boolean isOnDemand, @Nullable Cid after, long visited, long bytes, long damaged) {

    public static ScrubPass begin(long now, boolean isOnDemand) {
        return new ScrubPass(now, 0, isOnDemand, null, 0, 0, 0);
    }

    public boolean isRunning() {
        return ended == 0;
    }

    public ScrubPass passed(Cid last, int pins) {
        return new ScrubPass(begun, ended, isOnDemand, last, visited + pins, bytes, damaged);
    }

    public ScrubPass counted(long moreBytes, boolean isDamaged) {
        return new ScrubPass(begun, ended, isOnDemand, after, visited, bytes + moreBytes, damaged + (isDamaged ? 1 : 0));
    }

    public ScrubPass end(long now) {
        return new ScrubPass(begun, now, isOnDemand, null, visited, bytes, damaged);
    }

    void write(MsgpackWriter out) {
        Msgpack.CID.write(out.signed(begun).signed(ended).bool(isOnDemand), after);
        out.signed(visited).signed(bytes).signed(damaged);
    }

    static ScrubPass read(MsgpackReader in) {
        return new ScrubPass(in.signed(), in.signed(), in.bool(), Msgpack.CID.read(in), in.signed(), in.signed(), in.signed());
    }
}
