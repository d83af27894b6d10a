package io.holdfast.keeper.internal.store;

import io.holdfast.model.msgpack.MsgpackReader;
import io.holdfast.model.msgpack.MsgpackWriter;
import org.jspecify.annotations.NullMarked;

/**
 * The last time that all blocks of a copy matched their hashes.
 *
 * @param at when the verification began, in milliseconds since 1970
 */
@NullMarked
public record LastVerification(long at, long bytes) {

    void write(MsgpackWriter out) {
        out.signed(at).signed(bytes);
    }

    static LastVerification read(MsgpackReader in) {
        return new LastVerification(in.signed(), in.signed());
    }
}
