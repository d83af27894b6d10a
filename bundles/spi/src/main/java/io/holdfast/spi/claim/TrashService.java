package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.GoDuration;
import io.holdfast.model.GoTime;
import io.holdfast.model.Pin;
import io.holdfast.model.Quote;
import io.holdfast.spi.stream.Feed;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Lists and restores the pins that were removed in the last {@link Trash#MAX_AGE}. Never blocks. Every restore is safe to repeat.
 *
 * <p>A restored pin has its former options and pin requests, and a sharded root gets its shards back. If the CID was pinned again
 * meanwhile, the newer options stay and only the missing claims return.
 */
@NullMarked
@ProviderType
public interface TrashService {
    /** The removed pins that are not in the pinset, newest first, without the parts of sharded content. */
    Feed<RemovedPin> list(Instant since);

    /**
     * Restores one pin. If its expiry has passed, it returns without one.
     *
     * @return the pin of the pinset; fails with {@code NotFound} if the trash does not have the CID
     */
    CompletionStage<Pin> restore(Cid cid);

    /** Restores the pins that were removed at or after this time, except those whose expiry has passed. Reading the feed does the work. */
    Feed<Restoration> restoreAll(Instant since);

    /**
     * Reads a time as operators give it: in RFC 3339, or as a duration before now.
     *
     * @throws IllegalArgumentException if it is neither
     */
    static Instant parseSince(String text, Instant now) {
        String problem = "found " + Quote.of(text) + ", expected a time such as 2026-01-31T12:00:00Z or a duration such as 2h";
        if (text.startsWith("-")) {
            throw new IllegalArgumentException(problem);
        }
        try {
            return text.contains(":") ? GoTime.parse(text) : now.minus(GoDuration.parse(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(problem, e);
        }
    }

    /** @param error why the pin was not restored; empty unless it has failed */
    record Restoration(Cid cid, Outcome outcome, String error) {}

    /** What {@link #restoreAll} did with a pin. */
    enum Outcome {
        RESTORED, EXPIRED, FAILED
    }
}
