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
public record Damage(String problem, long since) {

    void write(MsgpackWriter out) {
        out.text(problem).signed(since);
    }

    static Damage read(MsgpackReader in) {
        return new Damage(in.text(), in.signed());
    }
}
