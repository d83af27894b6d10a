package io.holdfast.spi.census;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.spi.stream.Feed;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Counts the copies that the members really hold. Whatever says whether a pin is safe asks this service. Thread-safe; never blocks.
 * Failures are {@link io.holdfast.model.ClusterException}s. A member that does not answer is no failure: its copies do not count.
 */
@NullMarked
@ProviderType
public interface Census {
    /** The latest totals. Begins a new count if pins or members have changed, and waits a moment for it. Empty until a count has ended. */
    CompletionStage<Optional<CopyCount>> count();

    /** Asks the members about one pin. Empty if the CID is not in the pinset. */
    CompletionStage<Optional<PinReport>> report(Cid cid);

    /** Finds at most so many pins. The page may end early, even empty. Cancelling the result ends the search. */
    CompletionStage<ReportPage> search(CopyQuery query, int limit);

    /** All pins that match, ordered by CID. It waits for a current count first. */
    Feed<PinReport> list(CopyQuery query);

    /** The pins that are not {@link Safety#SAFE}, ordered by CID. Cheaper than {@link #list}. */
    Feed<Pin> shortPins();
}
