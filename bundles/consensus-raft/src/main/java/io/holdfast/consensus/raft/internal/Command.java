package io.holdfast.consensus.raft.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PinProto;
import io.holdfast.spi.consensus.PinsetWriter;
import io.holdfast.spi.state.PinChange;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A change of the pinset as an entry of the log: {@code kind 1 · length of the CID 2 · CID · pin (protobuf of IPFS Cluster)}. It says what
 * is to be, not what is to be done to what is there; so applying it twice in a row is the same as applying it once. One that changes nothing
 * is its kind alone. Any that changes something may stand behind a number: {@code kind 1 · writer 8 · count 8 · command}. A
 * {@link MoveCommand}, a {@link RequestCommand} and a {@link ClaimCommand} depend on what is there.
 */
final class Command {
    private static final byte PUT = 1;
    private static final byte REMOVE = 2;
    private static final byte NOTHING = 3;
    private static final byte NUMBERED = 4;
    private static final int HEADER = 3;
    /** A command stores the length in two bytes. No member could apply one with a longer CID. */
    static final int MAX_CID_BYTES = 0xffff;

    private Command() {
    }

    static byte[] encode(PinChange change) {
        byte[] cid = change.cid().toBytes();
        byte[] pin = change.isRemoval() ? new byte[0] : PinProto.encode(change.pin());
        return ByteBuffer.allocate(HEADER + cid.length + pin.length).put(change.isRemoval() ? REMOVE : PUT).putShort((short) cid.length)
                .put(cid).put(pin).array();
    }

    /** One that changes nothing: what counts is its place among the others. */
    static byte[] nothing() {
        return new byte[] {NOTHING};
    }

    static boolean isNothing(byte[] bytes, int offset, int length) {
        return length == 1 && bytes[offset] == NOTHING;
    }

    /** This command behind a number that no other one has. */
    static byte[] numbered(NumberedCommand.Number number, byte[] command) {
        return number.write(ByteBuffer.allocate(1 + NumberedCommand.Number.BYTES + command.length).put(NUMBERED)).put(command).array();
    }

    /** The number that this command stands behind; null = it has none. */
    static NumberedCommand.Number number(byte[] bytes, int offset, int length) {
        return length > NumberedCommand.Number.BYTES && bytes[offset] == NUMBERED
                ? NumberedCommand.Number.read(ByteBuffer.wrap(bytes, offset + 1, length - 1)) : null;
    }

    /** What kind of change this is, whether or not it stands behind a number; 0 = it is cut off. */
    static byte kind(byte[] bytes, int offset, int length) {
        int head = head(bytes, offset, length);
        return length > head ? bytes[offset + head] : 0;
    }

    private static int head(byte[] bytes, int offset, int length) {
        return number(bytes, offset, length) == null ? 0 : 1 + NumberedCommand.Number.BYTES;
    }

    /** @throws ClusterException.Internal when it is none: this peer must not go on then, for the others may know it */
    static PinChange decode(byte[] bytes, int offset, int length) {
        int head = head(bytes, offset, length);
        return change(bytes, offset + head, length - head);
    }

    /** Has a writer make the change that this entry is. @throws ClusterException.Internal as {@link #decode} */
    static void apply(byte[] bytes, int offset, int length, PinsetWriter writer, long position) {
        int head = head(bytes, offset, length);
        try {
            switch (kind(bytes, offset, length)) {
                case MoveCommand.KIND -> writer.add(MoveCommand.decode(bytes, offset + head, length - head), position);
                case RequestCommand.KIND -> writer.add(RequestCommand.decode(bytes, offset + head, length - head), position);
                case ClaimCommand.KIND -> writer.add(ClaimCommand.decode(bytes, offset + head, length - head), position);
                default -> writer.add(change(bytes, offset + head, length - head), position);
            }
        } catch (IllegalArgumentException e) {
            throw new ClusterException.Internal("a command that cannot be read: " + e.getMessage(), e);
        }
    }

    private static PinChange change(byte[] bytes, int offset, int length) {
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
            byte kind = in.get();
            int size = Short.toUnsignedInt(in.getShort());
            Cid cid = Cid.ofBytes(bytes, offset + HEADER, size);
            int rest = length - HEADER - size;
            if (kind == REMOVE && rest == 0) {
                return PinChange.remove(cid);
            }
            if (kind == PUT) {
                int at = offset + HEADER + size;
                return PinChange.put(PinProto.decode(Arrays.copyOfRange(bytes, at, at + rest), cid));
            }
            throw new ClusterException.Internal("a command of kind " + kind + " with " + rest + " bytes, expected " + PUT + " or " + REMOVE, null);
        } catch (java.nio.BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new ClusterException.Internal("a command that cannot be read: " + e.getMessage(), e);
        }
    }
}
