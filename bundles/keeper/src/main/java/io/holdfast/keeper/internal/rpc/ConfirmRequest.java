package io.holdfast.keeper.internal.rpc;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.msgpack.MsgpackWriter;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/**
 * Asks a peer to confirm its copy of a pin.
 *
 * @param position  of the asker's State; the peer must have applied as much
 * @param placement a checksum of the pin's allocations, minimum and depth, as the asker sees them
 * @param verifies  whether the peer must read its copy; otherwise it only asks its daemon for the pin
 */
@NullMarked
public record ConfirmRequest(Cid cid, long position, long placement, boolean verifies) {

    /** The question without a verification. */
    public static ConfirmRequest about(Pin pin, long position) {
        return new ConfirmRequest(pin.cid(), position, placement(pin), false);
    }

    /** The same question with a verification. */
    public ConfirmRequest verified() {
        return new ConfirmRequest(cid, position, placement, true);
    }

    /** Whether the asker's pin asks for the same copies as this one. */
    public boolean isAbout(Pin pin) {
        return placement == placement(pin);
    }

    private static long placement(Pin pin) {
        MsgpackWriter out = new MsgpackWriter().signed(pin.options().replicationMin()).signed(pin.maxDepth());
        Objects.requireNonNullElse(pin.allocations(), List.<PeerId>of()).forEach(peer -> out.raw(peer.toBytes()));
        CRC32C sum = new CRC32C();
        sum.update(out.toBytes());
        return sum.getValue();
    }
}
