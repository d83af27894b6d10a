package io.holdfast.spi.request;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStore.Cursor;
import io.holdfast.spi.store.OrderedStore.Snapshot;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The requests of a State as they are at one moment, the newest first. One thread at a time; must be closed. Memory does not depend on how
 * many there are. All calls throw {@link ClusterException.Internal} when the store fails.
 */
@NullMarked
public final class PinRequests implements AutoCloseable {
    private final Snapshot records;

    PinRequests(Snapshot records) {
        this.records = records;
    }

    /** Those of this State; empty if it keeps none. */
    public static Optional<PinRequests> of(State state) {
        return state.records().map(PinRequests::new);
    }

    /** The pin requests in these records. Closing the result closes the records. */
    public static PinRequests in(Snapshot records) {
        return new PinRequests(records);
    }

    Snapshot records() {
        return records;
    }

    /** The request with this id. */
    public Optional<PinRequest> get(String id) {
        try {
            byte[] created = records.get(RequestKeys.id(id));
            return created == null ? Optional.empty() : Optional.of(get(RequestKeys.number(created)));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private PinRequest get(long created) throws IOException {
        byte[] request = records.get(RequestKeys.request(created));
        if (request == null) {
            throw new IOException("the index names a request created at " + created + ", which is not there");
        }
        return PinRequest.decode(request);
    }

    /** When the newest request was created, in milliseconds since 1970; -1 if there are no requests. */
    long newest() {
        try (Listing all = list(CreationRange.ALL)) {
            return all.next() ? RequestKeys.created(all.keys.key()) : -1;
        }
    }

    /** Whether there are none. */
    public boolean isEmpty() {
        return newest() < 0;
    }

    /** The number of requests that were created in this range. Takes about as long whatever the number is. */
    public long count(CreationRange range) {
        try {
            return CreationCounts.count(records, range);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** The requests that were created in this range, the newest first. */
    public Listing list(CreationRange range) {
        return open(RequestKeys.request(range.until() - 1), RequestKeys.request(range.from()));
    }

    /** Those of them that are for this CID. */
    public Listing list(Cid cid, CreationRange range) {
        return open(RequestKeys.cid(cid, range.until() - 1), RequestKeys.cid(cid, range.from()));
    }

    private Listing open(byte[] first, byte[] last) {
        try {
            return new Listing(records.range(first, RequestKeys.after(last)));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    static ClusterException.Internal failure(IOException e) {
        return new ClusterException.Internal("reading the pin requests: " + e.getMessage(), e);
    }

    @Override
    public void close() {
        records.close();
    }

    /** An open listing; must be closed before the requests that it is of. */
    public final class Listing implements AutoCloseable {
        private final Cursor keys;

        private Listing(Cursor keys) {
            this.keys = keys;
        }

        /** Moves to the next request; must be called before the first. */
        public boolean next() {
            try {
                return keys.next();
            } catch (IOException e) {
                throw failure(e);
            }
        }

        /** The request here. */
        public PinRequest request() {
            try {
                byte[] value = keys.value();
                return value.length > 0 ? PinRequest.decode(value) : get(RequestKeys.created(keys.key()));
            } catch (IOException e) {
                throw failure(e);
            }
        }

        @Override
        public void close() {
            keys.close();
        }
    }
}
