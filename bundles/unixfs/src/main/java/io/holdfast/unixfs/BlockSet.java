package io.holdfast.unixfs;

import io.holdfast.unixfs.internal.scratch.ScratchSpace;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import org.jspecify.annotations.NullMarked;

/**
 * Holds any number of block keys in a fixed amount of heap. A large set takes 22 to 43 bytes of a scratch file for each key.
 *
 * <p>The set stores 127 bits of a salted SHA-256 of each key, so content cannot provoke a collision. For one thread at a time.
 * The caller closes it. After an {@link java.io.UncheckedIOException}, its answers are no longer valid.
 */
@NullMarked
public final class BlockSet implements AutoCloseable {
    private static final int SLOT = 2 * Long.BYTES;
    private static final byte[] SALT = new byte[16];

    static {
        new SecureRandom().nextBytes(SALT);
    }

    private final WalkScale scale;
    private ScratchSpace table;
    private int slotBits = 6;
    private long size;

    /** Creates an empty set. */
    public BlockSet(WalkScale scale) {
        this.scale = scale;
        this.table = new ScratchSpace(scale.setBytes, scale.diskReserve);
    }

    /** Adds a key, and returns whether it is new. */
    public boolean add(byte[] key) {
        ByteBuffer hash = hash(key);
        boolean isNew = insert(hash.getLong() | 1, hash.getLong());
        if (isNew && ++size * 4 > 3L << slotBits) {
            grow();
        }
        return isNew;
    }

    /** Returns whether the set contains the key. */
    public boolean contains(byte[] key) {
        ByteBuffer hash = hash(key);
        return table.getLong(find(hash.getLong() | 1, hash.getLong())) != 0;
    }

    private static ByteBuffer hash(byte[] key) {
        try {
            MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
            sha256.update(SALT);
            return ByteBuffer.wrap(sha256.digest(key));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java 17 has SHA-256", e);
        }
    }

    private boolean insert(long high, long low) {
        long at = find(high, low);
        if (table.getLong(at) != 0) {
            return false;
        }
        table.putLong(at, high);
        table.putLong(at + Long.BYTES, low);
        return true;
    }

    /** Returns the position of this hash, or of the empty slot for it. */
    private long find(long high, long low) {
        // the top bits choose the slot, so growing reads and writes both tables in order
        for (long at = (high >>> (Long.SIZE - slotBits)) * SLOT;; at = (at + SLOT) % tableBytes()) {
            long found = table.getLong(at);
            if (found == 0 || (found == high && table.getLong(at + Long.BYTES) == low)) {
                return at;
            }
        }
    }

    private long tableBytes() {
        return (long) SLOT << slotBits;
    }

    private void grow() {
        try (ScratchSpace old = table) {
            long end = tableBytes();
            table = new ScratchSpace(scale.setBytes, scale.diskReserve);
            slotBits++;
            for (long at = 0; at < end; at += SLOT) {
                long high = old.getLong(at);
                if (high != 0) {
                    insert(high, old.getLong(at + Long.BYTES));
                }
            }
        }
    }

    @Override
    public void close() {
        table.close();
    }
}
