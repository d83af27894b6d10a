package io.holdfast.cluster.internal.requests;

import io.holdfast.model.Cid;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.request.CreationRange;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.PinRequests;
import io.holdfast.spi.request.PinRequests.Listing;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.HeapSize;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Goes over requests, the newest first. Between two pages it holds no State, so a State that is swapped meanwhile is read on from the same
 * time, which no two requests have in common.
 */
final class RequestWalk {
    private static final int FIRST_PAGE = 16;
    private static final int MOST = 1024;

    private final Part<State> state;
    private final @Nullable Cid cid;
    private CreationRange rest;
    private List<PinRequest> page = List.of();
    private int next;
    private int size = FIRST_PAGE;

    /** @param cid only those for this one; null = all */
    RequestWalk(Part<State> state, @Nullable Cid cid, CreationRange range) {
        this.state = state;
        this.cid = cid;
        this.rest = range;
    }

    /** The next request; null at the end. */
    @Nullable
    PinRequest next() {
        if (next == page.size() && rest.from() < rest.until()) {
            page = state.get(this::read);
            next = 0;
            boolean isFull = page.size() == size || HeapSize.of(page) >= HeapSize.BATCH;
            rest = new CreationRange(rest.from(), isFull ? page.get(page.size() - 1).created().toEpochMilli() : rest.from());
            size = MOST;
        }
        return next < page.size() ? page.get(next++) : null;
    }

    private List<PinRequest> read(State from) {
        List<PinRequest> found = new ArrayList<>();
        PinRequests all = PinRequests.of(from).orElse(null);
        if (all != null) {
            try (all; Listing some = cid == null ? all.list(rest) : all.list(cid, rest)) {
                for (long bytes = 0; found.size() < size && bytes < HeapSize.BATCH && some.next();) {
                    PinRequest request = some.request();
                    found.add(request);
                    bytes += HeapSize.of(request);
                }
            }
        }
        return found;
    }
}
