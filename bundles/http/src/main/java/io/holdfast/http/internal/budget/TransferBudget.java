package io.holdfast.http.internal.budget;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The memory of downloads, uploads, listings and other long requests. New large transfers are refused first, then new small ones,
 * and last those whose answer has begun. No listener gets all of it, so the open gateway cannot starve the REST API. Thread-safe.
 */
@NullMarked
final class TransferBudget {
    private static final long SMALL = 256 << 10;

    final Budget total;
    private final Map<String, Long> bySlot = new HashMap<>();
    private boolean hasRefused;

    TransferBudget(long capacity) {
        total = new Budget("transfers", capacity);
    }

    /** @throws ClusterException.NotReady if a transfer cannot grow from the bytes that it holds to those that it wants */
    synchronized void grow(String slot, long held, long wanted, boolean isAnswering) {
        long sixteenth = total.capacity() / 16;
        long limit = (isAnswering ? 16 : wanted <= SMALL ? 15 : 14) * sixteenth;
        long more = wanted - held;
        if (total.used() + more > limit || bySlot.getOrDefault(slot, 0L) + more > limit - 3 * sixteenth) {
            hasRefused = true;
            throw total.refuse(wanted);
        }
        bySlot.merge(slot, more, Long::sum);
        total.add(more);
    }

    synchronized void release(String slot, long held) {
        bySlot.merge(slot, -held, Long::sum);
        total.add(-held);
    }

    /** Whether a transfer was refused since the last call. */
    synchronized boolean pollRefusal() {
        boolean result = hasRefused;
        hasRefused = false;
        return result;
    }
}
