package io.holdfast.state.internal;

import io.holdfast.model.Cid;
import java.util.Arrays;

/** The keys in the store: a byte that says what it is, then the name. Those of the index are {@link Index}'s. */
final class Keys {
    private static final byte META = 0;
    private static final byte PIN = 1;
    // 2 is the index
    private static final byte CHANGE = 3;
    private static final byte RECORD = 4;

    /** See {@link Standing}. */
    static final byte[] STANDING = {META, 's'};
    /** There while the State is being cleared: whatever else is left then is to go, too. */
    static final byte[] CLEARING = {META, 'c'};
    /** See {@link io.holdfast.spi.state.State#history}; comes with the first change. */
    static final byte[] HISTORY = {META, 'h'};
    /** See {@link FeedEnd}. */
    static final byte[] FEED = {META, 'f'};
    /** See {@link KeptDigest}. */
    static final byte[] DIGEST = {META, 'd'};
    /** After the last pin. */
    static final byte[] PINS_END = {PIN + 1};
    /** After the last key of the index. */
    static final byte[] INDEX_END = {CHANGE};

    /** After the last record. */
    static final byte[] RECORDS_END = {RECORD + 1};

    private Keys() {
    }

    /** The record with this key, see {@link io.holdfast.spi.state.State#records}. */
    static byte[] record(byte[] name) {
        return prefixed(RECORD, name);
    }

    private static byte[] prefixed(byte kind, byte[] name) {
        byte[] key = new byte[name.length + 1];
        key[0] = kind;
        System.arraycopy(name, 0, key, 1, name.length);
        return key;
    }

    /** The place in the ring of the {@link ChangeFeed}. */
    static byte[] change(int place) {
        return new byte[] {CHANGE, (byte) (place >>> 8), (byte) place};
    }

    /** The pin of this CID. */
    static byte[] pin(Cid cid) {
        return pin(cid.toBytes());
    }

    /** The pin of the CID that has these bytes. */
    static byte[] pin(byte[] bytes) {
        return prefixed(PIN, bytes);
    }

    /** Where the pins after this CID begin; null = the first. */
    static byte[] pinsAfter(Cid cid) {
        return pinsAfterBytes(cid == null ? new byte[0] : cid.toBytes());
    }

    /** The same for the bytes of a CID; empty = the first. */
    static byte[] pinsAfterBytes(byte[] cid) {
        byte[] key = pin(cid);
        return cid.length == 0 ? key : Arrays.copyOf(key, key.length + 1);
    }

    /** The CID that this key of a pin names. */
    static Cid cid(byte[] key) {
        return Cid.ofBytes(cidBytes(key));
    }

    /** The bytes of that CID, or the key of a record. */
    static byte[] cidBytes(byte[] key) {
        return Arrays.copyOfRange(key, 1, key.length);
    }
}
