package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.spi.request.PinRequest;
import org.jspecify.annotations.NullMarked;

/**
 * The keys of claims and of the trash among a State's records. A set is a root's CID and its cluster DAG's CID.
 *
 * <table>
 * <caption>keys</caption>
 * <tr><td>{@code 'c' 'v'}</td><td>nothing: all members support claims</td></tr>
 * <tr><td>{@code 'c' 'k' CID}</td><td>the {@link Claims} of a pin that has several</td></tr>
 * <tr><td>{@code 'c' 'e' second 8 · CID}</td><td>nothing: the own claim in that record expires then</td></tr>
 * <tr><td>{@code 'c' 's' set}</td><td>flags: 1 = all parts are linked, 2 = uploaded to this cluster</td></tr>
 * <tr><td>{@code 'c' 'w' set}</td><td>an open {@link ShardTask}: set, generation, the CID that replaced the set</td></tr>
 * <tr><td>{@code 'c' 'l' set · part}</td><td>nothing</td></tr>
 * <tr><td>{@code 'c' 'p' part · set}</td><td>the set</td></tr>
 * <tr><td>{@code 't' 'h' queue 1}</td><td>the queue's first and next number, and its bytes</td></tr>
 * <tr><td>{@code 't' 'q' queue 1 · inverted number 8}</td><td>time, size and key of one of the items below</td></tr>
 * <tr><td>{@code 't' 'c' CID}</td><td>item: time, replacement, pin and claims of the CID's last removal</td></tr>
 * <tr><td>{@code 't' 'r' ticket of the removal · created 8}</td><td>item: a request that went with it</td></tr>
 * <tr><td>{@code 't' 'l' set · part}</td><td>item: a released link</td></tr>
 * <tr><td>{@code 't' 's' set}</td><td>item: the generation of a task that releases all links of the set</td></tr>
 * </table>
 *
 * <p>The value of an item begins with its ticket, which is its {@code 't' 'q'} key.
 */
@NullMarked
final class ClaimKeys {
    static final byte[] ENABLED = {'c', 'v'};
    static final byte[] EXPIRIES = {'c', 'e'};
    static final byte[] TASKS = {'c', 'w'};
    private static final byte[] REMOVALS = {'t', 'c'};

    private ClaimKeys() {}

    static byte[] claims(Cid cid) {
        return key('c', 'k').raw(cid.toBytes()).toBytes();
    }

    static byte[] expiry(Pin own) {
        return new FieldWriter().raw(EXPIRIES).number(own.options().expireAt().getEpochSecond()).raw(own.cid().toBytes()).toBytes();
    }

    static byte[] flags(ShardSet set) {
        return with(key('c', 's'), set).toBytes();
    }

    static byte[] task(ShardSet set) {
        return with(new FieldWriter().raw(TASKS), set).toBytes();
    }

    static byte[] parts(ShardSet set) {
        return with(key('c', 'l'), set).toBytes();
    }

    static byte[] sets(Cid part) {
        return key('c', 'p').raw(part.toBytes()).toBytes();
    }

    static byte[] set(Cid part, ShardSet set) {
        return with(new FieldWriter().raw(sets(part)), set).toBytes();
    }

    static byte[] head(int queue) {
        return key('t', 'h').tag(queue).toBytes();
    }

    static byte[] tickets(int queue) {
        return key('t', 'q').tag(queue).toBytes();
    }

    /** The newest ticket sorts first. */
    static byte[] ticket(int queue, long number) {
        return new FieldWriter().raw(tickets(queue)).number(Long.MAX_VALUE - number).toBytes();
    }

    static byte[] removal(Cid cid) {
        return join(REMOVALS, cid);
    }

    static boolean isRemoval(byte[] key) {
        return key[1] == REMOVALS[1];
    }

    static byte[] removedRequests(byte[] ticket) {
        return key('t', 'r').raw(ticket).toBytes();
    }

    static byte[] removedRequest(byte[] ticket, PinRequest request) {
        return new FieldWriter().raw(removedRequests(ticket)).time(request.created()).toBytes();
    }

    static byte[] removedParts(ShardSet set) {
        return with(key('t', 'l'), set).toBytes();
    }

    static byte[] removedSet(ShardSet set) {
        return with(key('t', 's'), set).toBytes();
    }

    static byte[] join(byte[] prefix, Cid cid) {
        return new FieldWriter().raw(prefix).raw(cid.toBytes()).toBytes();
    }

    /** The CID that fills a key from this offset on. */
    static Cid cid(byte[] key, int offset) {
        return Cid.ofBytes(key, offset, key.length - offset);
    }

    private static FieldWriter key(char family, char kind) {
        return new FieldWriter().tag(family).tag(kind);
    }

    // no CID is the beginning of another, so CIDs need no length in a key
    private static FieldWriter with(FieldWriter key, ShardSet set) {
        return key.raw(set.root().toBytes()).raw(set.dag().toBytes());
    }
}
