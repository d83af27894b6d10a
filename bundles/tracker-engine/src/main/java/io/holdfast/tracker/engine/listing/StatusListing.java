package io.holdfast.tracker.engine.listing;

import io.holdfast.model.Cid;
import io.holdfast.model.PinInfo;
import io.holdfast.model.StatusFilter;
import io.holdfast.spi.stream.HeapSize;
import io.holdfast.tracker.engine.operation.TrackedPin;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** A listing of what is known, without the pinset. */
public final class StatusListing implements PagedFeed.Source<PinInfo> {
    private final BiFunction<Cid, Integer, List<TrackedPin>> known;
    private final StatusFilter filter;
    private final java.util.function.Function<TrackedPin, PinInfo> info;
    private Cid after;
    private boolean ended;

    /** @param known what comes after a CID, ascending, at most so many: fewer means that it is the end */
    public StatusListing(BiFunction<Cid, Integer, List<TrackedPin>> known, StatusFilter filter,
            java.util.function.Function<TrackedPin, PinInfo> info) {
        this.known = known;
        this.filter = filter;
        this.info = info;
    }

    /** The same from after this CID on; null = from the first. */
    public StatusListing from(Cid start) {
        after = start;
        return this;
    }

    @Override
    public List<PinInfo> read(int max) {
        if (ended) {
            return null;
        }
        List<TrackedPin> piece = known.apply(after, max);
        ended = piece.size() < max;
        List<PinInfo> out = new ArrayList<>();
        long bytes = 0;
        for (TrackedPin k : piece) {
            if (bytes >= HeapSize.BATCH) {
                ended = false;
                break;
            }
            after = k.cid();
            if (filter.matches(k.status())) {
                PinInfo status = info.apply(k);
                out.add(status);
                bytes += HeapSize.of(status);
            }
        }
        return out;
    }
}
