package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.spi.request.PinRequest;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adds items to the trash and keeps it within its bounds. Items wait in two queues, and the oldest leave first.
 *
 * <p>Replaced pins have a queue of their own, and never age out. The keeper needs these entries to protect their blocks until the
 * replacement has its copies.
 */
@NullMarked
final class TrashWriter {
    static final int PLAIN = 0;
    static final int REPLACED = 1;
    private static final int MAX_TRIMMED = 1024;

    private final RecordView records;
    private final Limits limits;

    /**
     * The bounds of each queue. All members must use the same.
     *
     * @param slack the number of further items that a full queue drops, so that most removals drop none
     */
    record Limits(long items, long bytes, int slack) {
        static final Limits DEFAULT = new Limits(1 << 20, 256 << 20, 64);
    }

    /** The place of an item in its queue. */
    @SuppressWarnings("ArrayRecordComponent")
    record Ticket(Instant at, int size, byte[] item) {
        static Ticket decode(byte[] value) {
            FieldReader in = new FieldReader(value);
            return new Ticket(in.time(), in.count(), in.bytes());
        }
    }

    /** The items from {@code first} to {@code next - 1} are in the queue. An item that was restored or removed again still counts. */
    private record Head(long first, long next, long bytes) {
        boolean isEmpty() {
            return first == next;
        }
    }

    TrashWriter(RecordView records, Limits limits) {
        this.records = records;
        this.limits = limits;
    }

    /** @return takes the requests that go with the pin */
    Consumer<PinRequest> add(RemovedPin removed, Claims claims) {
        int queue = queue(removed.replacedBy());
        FieldWriter value = new FieldWriter().time(removed.removedAt()).cid(removed.replacedBy()).pin(removed.pin());
        value.optional(claims.requested() == null ? null : claims, all -> all.write(value));
        byte[] ticket = append(queue, removed.removedAt(), ClaimKeys.removal(removed.pin().cid()), value.toBytes());
        return request -> append(queue, removed.removedAt(), ClaimKeys.removedRequest(ticket, request),
                new FieldWriter().bytes(request.encode()).toBytes());
    }

    /** Notes that this task releases a complete set. The note comes before the links, so it leaves the trash before any of them. */
    void addSet(ShardTask task, Instant at) {
        byte[] key = ClaimKeys.removedSet(task.set());
        byte[] noted = records.get(key);
        if (noted == null || ByteBuffer.wrap(noted).getLong(noted.length - Long.BYTES) != task.generation()) {
            append(queue(task.replacedBy()), at, key, new FieldWriter().number(task.generation()).toBytes());
        }
    }

    void addLink(ShardSet set, Cid part, Instant at, @Nullable Cid replacedBy) {
        append(queue(replacedBy), at, ClaimKeys.join(ClaimKeys.removedParts(set), part), RecordView.NOTHING);
    }

    private static int queue(@Nullable Cid replacedBy) {
        return replacedBy == null ? PLAIN : REPLACED;
    }

    void forget(Cid cid) {
        if (records.get(ClaimKeys.removal(cid)) != null) {
            records.delete(ClaimKeys.removal(cid));
        }
    }

    private byte[] append(int queue, Instant at, byte[] key, byte[] content) {
        Head head = head(records, queue);
        byte[] ticket = ClaimKeys.ticket(queue, head.next());
        byte[] value = new FieldWriter().bytes(ticket).raw(content).toBytes();
        int size = ticket.length + 2 * key.length + value.length;
        records.put(key, value);
        records.put(ticket, new FieldWriter().time(at).count(size).bytes(key).toBytes());
        save(queue, bounded(queue, new Head(head.first(), head.next() + 1, head.bytes() + size)));
        return ticket;
    }

    private Head bounded(int queue, Head grown) {
        Head head = grown;
        int slack = isOverfull(head) ? limits.slack() : 0;
        while (head.next() - head.first() > 1 && (isOverfull(head) || slack-- > 0)) {
            head = dropOldest(queue, head);
        }
        return head;
    }

    private boolean isOverfull(Head head) {
        return head.next() - head.first() > limits.items() || head.bytes() > limits.bytes();
    }

    /** Drops some of the items that are too old at this time. */
    void trim(Instant now) {
        for (int i = 0; i < MAX_TRIMMED && needsTrim(records, now); i++) {
            save(PLAIN, dropOldest(PLAIN, head(records, PLAIN)));
        }
    }

    static boolean needsTrim(RecordView records, Instant now) {
        Head head = head(records, PLAIN);
        return !head.isEmpty() && oldest(records, PLAIN, head).at().isBefore(now.minus(Trash.MAX_AGE));
    }

    private Head dropOldest(int queue, Head head) {
        byte[] key = ClaimKeys.ticket(queue, head.first());
        Ticket ticket = oldest(records, queue, head);
        if (item(records, key, ticket) != null) {
            records.delete(ticket.item());
        }
        records.delete(key);
        return new Head(head.first() + 1, head.next(), head.bytes() - ticket.size());
    }

    /** The value of a ticket's item; null if it was restored, or if a later removal has taken its key. */
    static byte @Nullable [] item(RecordView records, byte[] key, Ticket ticket) {
        byte[] value = records.get(ticket.item());
        return value != null && Arrays.equals(new FieldReader(value).bytes(), key) ? value : null;
    }

    private static Ticket oldest(RecordView records, int queue, Head head) {
        byte[] value = records.get(ClaimKeys.ticket(queue, head.first()));
        // a damaged trash must not stop the pinset: a missing ticket counts as an old, empty one
        return value == null ? new Ticket(Instant.EPOCH, 0, ClaimKeys.ticket(queue, head.first())) : Ticket.decode(value);
    }

    private static Head head(RecordView records, int queue) {
        byte[] value = records.get(ClaimKeys.head(queue));
        if (value == null) {
            return new Head(0, 0, 0);
        }
        FieldReader in = new FieldReader(value);
        return new Head(in.number(), in.number(), in.number());
    }

    private void save(int queue, Head head) {
        records.put(ClaimKeys.head(queue), new FieldWriter().number(head.first()).number(head.next()).number(head.bytes()).toBytes());
    }
}
