package io.holdfast.keeper.internal.store;

import io.holdfast.model.Cid;
import io.holdfast.model.msgpack.Msgpack;
import io.holdfast.model.msgpack.MsgpackReader;
import io.holdfast.model.msgpack.MsgpackWriter;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A copy that stays on the daemon until the keeper has decided that it may go. Times are milliseconds since 1970.
 *
 * @param detail    the reason in words, for operators
 * @param since     when the keeper began to keep it for this reason
 * @param due       when the keeper looks at it again
 * @param adds      the adds that protect it, each with the time at which its protection ends
 * @param position  it stays until the State has reached this position
 * @param successor the last known pin that has replaced it; null if there is none
 */
@NullMarked
public record KeptCopy(KeepReason reason, String detail, long since, long due, Map<Long, Long> adds, long position,
        @Nullable Cid successor) {

    public KeptCopy {
        adds = Map.copyOf(adds);
    }

    /** A record that is due at once. It keeps what the earlier one knows of adds and successors. */
    public static KeptCopy dueNow(@Nullable KeptCopy earlier, long now) {
        String detail = "it waits for a check";
        return earlier == null ? new KeptCopy(KeepReason.UNDECIDED, detail, now, now, Map.of(), 0, null)
                : new KeptCopy(KeepReason.UNDECIDED, detail, now, now, earlier.adds, earlier.position, earlier.successor);
    }

    public KeptCopy because(KeepReason why, String text, long now) {
        return new KeptCopy(why, text, why == reason ? since : now, due, adds, position, successor);
    }

    public KeptCopy dueAt(long time) {
        return new KeptCopy(reason, detail, since, time, adds, position, successor);
    }

    public KeptCopy withSuccessor(Cid cid) {
        return new KeptCopy(reason, detail, since, due, adds, position, cid);
    }

    public KeptCopy withAdd(long add, long until) {
        Map<Long, Long> more = new TreeMap<>(adds);
        more.put(add, until);
        return new KeptCopy(reason, detail, since, due, more, position, successor);
    }

    /** Ends the protection of this add, whose commit is included in this position of the State if it was made. */
    public KeptCopy settled(long add, long at) {
        Map<Long, Long> rest = new TreeMap<>(adds);
        rest.remove(add);
        return new KeptCopy(reason, detail, since, due, rest, Math.max(position, at), successor);
    }

    /** The State has every change that was committed so far, and stands at this position. A later one is of another pinset. */
    public KeptCopy caughtUpAt(long at) {
        return new KeptCopy(reason, detail, since, due, adds, Math.min(position, at), successor);
    }

    void write(MsgpackWriter out) {
        out.signed(reason.ordinal()).text(detail).signed(since).signed(due).signed(position).map(adds.size());
        new TreeMap<>(adds).forEach((add, until) -> out.signed(add).signed(until));
        Msgpack.CID.write(out, successor);
    }

    static KeptCopy read(MsgpackReader in) {
        int ordinal = in.int32();
        KeepReason reason = ordinal < KeepReason.values().length ? KeepReason.values()[ordinal] : KeepReason.UNDECIDED;
        String detail = in.text();
        long since = in.signed();
        long due = in.signed();
        long position = in.signed();
        Map<Long, Long> adds = new TreeMap<>();
        for (int n = in.map(); n > 0; n--) {
            adds.put(in.signed(), in.signed());
        }
        return new KeptCopy(reason, detail, since, due, adds, position, Msgpack.CID.read(in));
    }
}
