package io.holdfast.cluster.internal.listing;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.model.PinType;
import io.holdfast.spi.part.Lease;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.HeapSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * What passes a filter of the pinset, in the order of the CIDs. When the State is swapped meanwhile, the listing goes on in the next
 * one, after the CID where it was.
 */
public final class PinsetFeed implements Feed<Pin> {
    /** The first batch looks at no more: only then the State can be taken back from a reader that finds nothing for long. */
    private static final int FIRST_LOOKS = 4096;

    private final Part<State> state;
    private final Set<PinType> types;
    private final PinFilter filter;
    private Lease<State> lease;
    private State.Pins pins;
    private Cid last;
    private boolean ended;
    // set before the monitor is waited for: a reader that finds nothing for long looks at them after each pin
    private volatile Lease<State> revoked;
    private volatile boolean closed;

    /** @param after only what comes after this CID; null = from the first */
    public PinsetFeed(Part<State> state, Set<PinType> types, PinFilter filter, Cid after) {
        this.state = state;
        this.types = types;
        this.filter = filter;
        this.last = after;
    }

    @Override
    public CompletionStage<List<Pin>> next(int max) {
        CompletionStage<List<Pin>> batch = null;
        synchronized (this) {
            if (ended) {
                return CompletableFuture.completedFuture(List.of());
            }
            batch = pins == null ? null : batch(max, Long.MAX_VALUE);
        }
        return batch != null ? batch : state.lease().thenCompose(l -> open(l, max));
    }

    private CompletionStage<List<Pin>> open(Lease<State> l, int max) {
        CompletionStage<List<Pin>> first;
        synchronized (this) {
            if (closed) {
                l.close();
                return CompletableFuture.failedFuture(new IllegalStateException("the listing is closed"));
            }
            lease = l;
            first = batch(max, FIRST_LOOKS);
        }
        // only now: of a State that is being let go already it is called back at once, on this thread
        l.onRevoke(() -> revoke(l));
        return first != null ? first : next(max);
    }

    /** Null = nothing was found yet, and there is more to look at. */
    private CompletionStage<List<Pin>> batch(int max, long looks) {
        try {
            if (pins == null) {
                pins = lease.service().candidates(filter, last);
            }
            List<Pin> out = new ArrayList<>(Math.min(max, 512));
            long bytes = 0;
            for (long look = 0; look < looks && out.size() < max && bytes < HeapSize.BATCH
                    && !ended && !closed && revoked != lease; look++) {
                ended = !pins.next();
                if (!ended) {
                    bytes += add(out);
                }
            }
            if (closed) {
                return CompletableFuture.failedFuture(new IllegalStateException("the listing is closed"));
            }
            if (revoked == lease) {
                release(lease);
            }
            return out.isEmpty() && !ended ? null : CompletableFuture.completedFuture(out);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Adds the current pin if it matches, and returns the bytes of heap that this added. */
    private long add(List<Pin> out) {
        Pin pin = pins.pin();
        last = pin.cid();
        if (types.contains(pin.type()) && filter.matches(pin)) {
            out.add(pin);
            return HeapSize.of(pin);
        }
        return 0;
    }

    private void revoke(Lease<State> held) {
        revoked = held;
        release(held);
    }

    /** The reader may come back late, so nothing is held for it. */
    private synchronized void release(Lease<State> held) {
        if (held == null || held != lease) {
            return;
        }
        if (pins != null) {
            pins.close();
            pins = null;
        }
        lease.close();
        lease = null;
    }

    @Override
    public void close() {
        closed = true;
        synchronized (this) {
            release(lease);
        }
    }
}
