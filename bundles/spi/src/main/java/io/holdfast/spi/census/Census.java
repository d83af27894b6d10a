package io.holdfast.spi.census;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.spi.stream.Feed;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Counts the copies that the members really hold. Every report on the safety of a pin comes from this service. Thread-safe; never blocks.
 * Failures are {@link io.holdfast.model.ClusterException}s. If a member does not answer, its copies do not count.
 */
@NullMarked
@ProviderType
public interface Census {
    /** The latest totals; empty until a count has ended. If pins or members have changed, starts a new count and waits briefly for it. */
    CompletionStage<Optional<CopyCount>> count();

    /** Asks the members about one pin. Empty if the CID is not in the pinset. */
    CompletionStage<Optional<PinReport>> report(Cid cid);

    /** Finds up to {@code limit} pins. The page may end early, even empty. Cancelling the result ends the search. */
    CompletionStage<ReportPage> search(CopyQuery query, int limit);

    /** All pins that match, ordered by CID. It waits for a current count first. */
    Feed<PinReport> list(CopyQuery query);

    /** The pins that are not {@link Safety#SAFE}, ordered by CID. Cheaper than {@link #list}. */
    Feed<Pin> shortPins();
}
