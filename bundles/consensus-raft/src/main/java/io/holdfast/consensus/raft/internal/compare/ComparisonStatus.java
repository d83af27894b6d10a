package io.holdfast.consensus.raft.internal.compare;

import io.holdfast.spi.consensus.PinsetComparison;
import io.holdfast.spi.consensus.PinsetComparison.Result;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.event.EventListener;
import io.holdfast.spi.metric.MetricSink;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last comparison's result. Reports each change of it in the log and as an event. Thread-safe. */
@NullMarked
public final class ComparisonStatus {
    private static final Logger LOG = LoggerFactory.getLogger(ComparisonStatus.class);

    private final EventListener events;
    private final Clock clock;
    private final AtomicLong refetches = new AtomicLong();
    private volatile @Nullable PinsetComparison last;
    private @Nullable Result reported;

    public ComparisonStatus(EventListener events, Clock clock) {
        this.events = events;
        this.clock = clock;
    }

    public Optional<PinsetComparison> last() {
        return Optional.ofNullable(last);
    }

    /** @param isAlone whether this peer is the only member, whose result needs no report */
    public synchronized void compared(Result result, String detail, boolean isAlone) {
        PinsetComparison now = new PinsetComparison(result, clock.instant(), detail);
        last = now;
        if (isAlone || result == reported) {
            return;
        }
        reported = result;
        switch (result) {
            case AGREES -> LOG.info("this peer's pinset agrees with the majority's: {}", detail);
            case DIFFERS -> LOG.error("this peer's pinset is wrong, so it takes no changes and unpins nothing: {}", detail);
            case NO_MAJORITY -> LOG.error("the members' pinsets differ, and none has a majority: {}. See docs/recovery.md", detail);
            case COULD_NOT_COMPARE -> LOG.info("could not compare this peer's pinset with the other members': {}", detail);
        }
        events.happened(Event.of(EventKind.PINSET_COMPARED, now.at(), Map.of("result", result.text(), "detail", detail)));
    }

    void refetched() {
        refetches.incrementAndGet();
        LOG.info("this peer has fetched the pinset again");
    }

    public void collect(MetricSink sink) {
        last().ifPresent(comparison -> {
            for (Result result : Result.values()) {
                sink.gauge("holdfast_pinset_comparison", "1 for the result of the last comparison with the other members' pinsets.",
                        result == comparison.result() ? 1 : 0, "result", result.text());
            }
            sink.gauge("holdfast_pinset_compared_timestamp_seconds", "When the last comparison ended.",
                    (double) comparison.at().getEpochSecond());
        });
        sink.counter("holdfast_pinset_refetches_total", "How often this peer has replaced a pinset that differed.",
                (double) refetches.get());
    }
}
