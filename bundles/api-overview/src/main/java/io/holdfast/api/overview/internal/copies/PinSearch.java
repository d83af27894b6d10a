package io.holdfast.api.overview.internal.copies;

import io.holdfast.api.overview.internal.copies.Shortage.Reason;
import io.holdfast.api.overview.internal.peers.Fields;
import io.holdfast.api.overview.internal.peers.PeerReport;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.model.PinType;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.StatusQuery;
import io.holdfast.spi.cluster.Cluster;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A search for one page of pins with their copies.
 *
 * @param status empty, {@code safe}, {@code short}, or the text of a {@link Reason}
 * @param peer   only pins that this peer should hold, and only its shortages; null for all
 */
public record PinSearch(PinFilter pins, String status, @Nullable PeerId peer, @Nullable Cid after, int limit) {
    /** A page ends after so many pins were examined, even if it is not full. */
    static final int MAX_EXAMINED = 200_000;
    /** A page also ends when its pin names have this many characters in total. */
    private static final int MAX_NAME_CHARS = 1 << 20;

    private static final List<String> STATUSES =
            Stream.concat(Stream.of("safe", "short"), Stream.of(Reason.values()).map(Reason::text)).toList();

    /** @throws ClusterException.Invalid for an unknown status */
    public PinSearch {
        if (!status.isEmpty() && !STATUSES.contains(status)) {
            throw new ClusterException.Invalid("parameter status: found '" + status + "', expected one of " + String.join(", ", STATUSES));
        }
    }

    /** Finds the page; blocks. */
    public Fields run(Cluster cluster, List<PeerReport> members, CopyJudge.StatusLists lists, BooleanSupplier isCancelled) {
        boolean needsAll = status.isEmpty() || status.equals("safe") || status.equals(Reason.BEHIND.text());
        try (CopyJudge judge =
                new CopyJudge(members, lists, new StatusQuery(needsAll ? StatusFilter.ALL : CopyJudge.TROUBLE, pins, after))) {
            if (Stream.of(Reason.values()).anyMatch(reason -> reason.isListed() && reason.text().equals(status))) {
                return page(judge, isCancelled, last -> nextListed(cluster, judge, last));
            }
            try (FeedCursor<Pin> pinset = new FeedCursor<>(cluster.allocations(EnumSet.allOf(PinType.class), pins, after))) {
                return page(judge, isCancelled, last -> {
                    if (last != null) {
                        pinset.skip();
                    }
                    return pinset.peek();
                });
            }
        }
    }

    private interface Candidates {
        @Nullable
        Pin after(@Nullable Cid last);
    }

    private static @Nullable Pin nextListed(Cluster cluster, CopyJudge judge, @Nullable Cid last) {
        for (Cid cid = judge.nextListed(last); cid != null; cid = judge.nextListed(cid)) {
            try {
                return FeedCursor.await(cluster.allocation(cid));
            } catch (ClusterException.NotFound ignored) {
                // It was unpinned a moment ago.
            }
        }
        return null;
    }

    private Fields page(CopyJudge judge, BooleanSupplier isCancelled, Candidates candidates) {
        List<Fields> found = new ArrayList<>();
        Cid last = null;
        int examined = 0;
        long nameChars = 0;
        for (Pin pin = candidates.after(null); pin != null; pin = candidates.after(last)) {
            PinCopies copies = peer == null || judge.owners(pin).contains(peer) ? judge.judge(pin) : null;
            Fields match = copies != null && matches(copies) ? copies.toFields() : null;
            boolean isFull = found.size() == limit || nameChars > MAX_NAME_CHARS;
            if (++examined > MAX_EXAMINED || isCancelled.getAsBoolean() || (match != null && isFull)) {
                return new Fields().put("pins", found).put("next", last);
            }
            if (match != null) {
                found.add(match);
                nameChars += pin.options().name().length();
            }
            last = pin.cid();
        }
        return new Fields().put("pins", found);
    }

    private boolean matches(PinCopies copies) {
        if (status.isEmpty() || copies.shortages().isEmpty()) {
            return status.isEmpty() || status.equals("safe");
        }
        return copies.shortages().stream().anyMatch(shortage -> (peer == null || shortage.peer() == null || peer.equals(shortage.peer()))
                && (status.equals("short") || status.equals(shortage.reason().text())));
    }
}
