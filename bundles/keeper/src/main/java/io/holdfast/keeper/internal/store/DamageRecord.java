package io.holdfast.keeper.internal.store;

import io.holdfast.model.msgpack.MsgpackReader;
import io.holdfast.model.msgpack.MsgpackWriter;
import org.jspecify.annotations.NullMarked;

/**
 * A missing or altered block of a copy.
 *
 * @param since when it was found, in milliseconds since 1970
 */
@NullMarked
public record DamageRecord(String problem, long since) {

    void write(MsgpackWriter out) {
        out.text(problem).signed(since);
    }

    static DamageRecord read(MsgpackReader in) {
        return new DamageRecord(in.text(), in.signed());
    }
}
