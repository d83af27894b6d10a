package io.holdfast.spi.state;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.NullMarked;

/**
 * A checksum of all pins at one position. It does not depend on the order of the changes, or on the kind of State.
 *
 * <p>Each pin counts with the SHA-256 of its canonical form, {@link io.holdfast.model.PinProto#encode}. {@code high} is the sum of the
 * first 8 bytes of these hashes and {@code low} the sum of the next 8, big-endian and modulo 2^64. It detects accidents, not forgery.
 */
@NullMarked
public record PinsetDigest(long position, long high, long low) {
    /** The digest of a State that was never changed. */
    public static final PinsetDigest EMPTY = new PinsetDigest(0, 0, 0);

    /** The digest after a pin with this canonical form was added. */
    public PinsetDigest plus(byte[] pin) {
        ByteBuffer hash = hash(pin);
        return new PinsetDigest(position, high + hash.getLong(), low + hash.getLong());
    }

    /** The digest after a pin with this canonical form was removed. */
    public PinsetDigest minus(byte[] pin) {
        ByteBuffer hash = hash(pin);
        return new PinsetDigest(position, high - hash.getLong(), low - hash.getLong());
    }

    /** The same pins at another position. */
    public PinsetDigest at(long other) {
        return new PinsetDigest(other, high, low);
    }

    private static ByteBuffer hash(byte[] pin) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(pin));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no SHA-256", e);
        }
    }
}
