package io.holdfast.spi.claim;

import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.HeapSize;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Goes through the trash, newest removal first. It holds nothing open between calls, and removals after its first call may be missed.
 * One thread at a time.
 */
@NullMarked
public final class TrashScan {
    private static final int TICKETS_PER_READ = 512;

    private final Instant since;
    private final List<QueueScan> queues = List.of(new QueueScan(TrashWriter.PLAIN), new QueueScan(TrashWriter.REPLACED));
    private boolean isDone;

    /** @param since earlier removals are skipped */
    public TrashScan(Instant since) {
        this.since = since;
    }

    /** Whether it has seen the whole trash. */
    public boolean isDone() {
        return isDone;
    }

    /** The next removals. Each call reads a bounded part of the trash, so the list may be empty before the end. Blocks for the disk. */
    public List<RemovedPin> next(State state, int max) {
        return RecordView.read(state, records -> next(records, max));
    }

    private List<RemovedPin> next(RecordView records, int max) {
        List<RemovedPin> found = new ArrayList<>();
        long bytes = 0;
        for (int read = 0; read < TICKETS_PER_READ && found.size() < max && bytes < HeapSize.BATCH; read++) {
            Optional<QueueScan> newest = queues.stream().filter(queue -> queue.fill(records)).max(Comparator.comparing(QueueScan::time));
            if (newest.isEmpty()) {
                isDone = true;
                break;
            }
            RecordView.Entry entry = newest.get().tickets.remove();
            TrashWriter.Ticket ticket = TrashWriter.Ticket.decode(entry.value());
            boolean isWanted = ClaimKeys.isRemoval(ticket.item()) && !ticket.at().isBefore(since);
            byte[] item = isWanted ? TrashWriter.item(records, entry.key(), ticket) : null;
            if (item != null) {
                RemovedPin removed = Trash.Item.decode(item).removed();
                found.add(removed);
                bytes += HeapSize.of(removed.pin());
            }
        }
        return found;
    }

    private static final class QueueScan {
        private final byte[] prefix;
        private final Deque<RecordView.Entry> tickets = new ArrayDeque<>();
        private byte @Nullable [] last;
        private boolean hasEnded;

        QueueScan(int queue) {
            prefix = ClaimKeys.tickets(queue);
        }

        /** @return whether a ticket is left */
        boolean fill(RecordView records) {
            if (tickets.isEmpty() && !hasEnded) {
                tickets.addAll(records.page(prefix, last, TICKETS_PER_READ));
                hasEnded = tickets.isEmpty();
                last = hasEnded ? last : tickets.getLast().key();
            }
            return !hasEnded;
        }

        Instant time() {
            return TrashWriter.Ticket.decode(tickets.getFirst().value()).at();
        }
    }
}
