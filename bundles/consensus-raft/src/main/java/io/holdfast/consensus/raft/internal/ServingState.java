package io.holdfast.consensus.raft.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.spi.part.Lease;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.Checkpoint;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Whichever State serves at the moment of each call; blocks a bounded time while none does, and then is not ready. */
final class ServingState implements State {
    private final Part<State> part;

    ServingState(Part<State> part) {
        this.part = part;
    }

    @Override
    public String storeId() {
        return part.get(State::storeId);
    }

    @Override
    public String history() {
        return part.get(State::history);
    }

    @Override
    public long position() {
        return part.get(State::position);
    }

    @Override
    public long count() {
        return part.get(State::count);
    }

    @Override
    public Optional<Pin> get(Cid cid) {
        return part.get(s -> s.get(cid));
    }

    @Override
    public void apply(List<PinChange> changes, long position, boolean sync) {
        try (Lease<State> lease = part.acquire()) {
            lease.service().apply(changes, position, sync);
        }
    }

    @Override
    public void apply(List<PinChange> changes, WriteBatch records, long position, boolean sync) {
        try (Lease<State> lease = part.acquire()) {
            lease.service().apply(changes, records, position, sync);
        }
    }

    @Override
    public Optional<OrderedStore.Snapshot> records() {
        Lease<State> lease = part.acquire();
        Optional<OrderedStore.Snapshot> records = Optional.empty();
        try {
            records = lease.service().records();
            return records.map(all -> new LeasedRecords(lease, all));
        } finally {
            if (records.isEmpty()) {
                lease.close();
            }
        }
    }

    @Override
    public Pins list(Cid after) {
        return leased(s -> s.list(after));
    }

    @Override
    public Pins candidates(PinFilter filter, Cid after) {
        return leased(s -> s.candidates(filter, after));
    }

    @Override
    public List<Expiry> expiring(Expiry after, int max) {
        return part.get(s -> s.expiring(after, max));
    }

    private Pins leased(Function<State, Pins> listing) {
        Lease<State> lease = part.acquire();
        try {
            return new LeasedPins(lease, listing.apply(lease.service()));
        } catch (RuntimeException e) {
            lease.close();
            throw e;
        }
    }

    @Override
    public void clear() {
        try (Lease<State> lease = part.acquire()) {
            lease.service().clear();
        }
    }

    @Override
    public long sync() {
        return part.get(State::sync);
    }

    @Override
    public Optional<PinsetDigest> digest() {
        return part.get(State::digest);
    }

    @Override
    public Optional<PinsetDigest> recomputeDigest() {
        return withoutHoldingUp(State::recomputeDigest);
    }

    @Override
    public String kind() {
        return part.get(State::kind);
    }

    /** Takes as long as it takes, and holds nothing up: when the State is to go meanwhile, this fails, and the next one can be asked. */
    @Override
    public Checkpoint checkpoint(Path folder, boolean portable) {
        return withoutHoldingUp(s -> s.checkpoint(folder, portable));
    }

    /** As {@link #checkpoint}: what was staged in a State that has gone is not there in the next one. */
    @Override
    public void stage(Path folder) {
        withoutHoldingUp(s -> {
            s.stage(folder);
            return null;
        });
    }

    private <T> T withoutHoldingUp(Function<State, T> work) {
        try (Lease<State> lease = part.acquire()) {
            lease.onRevoke(lease::close);
            return work.apply(lease.service());
        }
    }

    @Override
    public OptionalLong staged() {
        return part.get(State::staged);
    }

    @Override
    public void discard() {
        try (Lease<State> lease = part.acquire()) {
            lease.service().discard();
        }
    }

    @Override
    public void install(Runnable commit) {
        try (Lease<State> lease = part.acquire()) {
            lease.service().install(commit);
        }
    }

    private record LeasedRecords(Lease<State> lease, OrderedStore.Snapshot records) implements OrderedStore.Snapshot {
        @Override
        public byte[] get(byte[] key) throws IOException {
            return records.get(key);
        }

        @Override
        public OrderedStore.Cursor range(byte[] from, byte[] to) throws IOException {
            return records.range(from, to);
        }

        @Override
        public void close() {
            try {
                records.close();
            } finally {
                lease.close();
            }
        }
    }

    private record LeasedPins(Lease<State> lease, Pins pins) implements Pins {
        @Override
        public boolean next() {
            return pins.next();
        }

        @Override
        public Cid cid() {
            return pins.cid();
        }

        @Override
        public Pin pin() {
            return pins.pin();
        }

        @Override
        public void close() {
            try {
                pins.close();
            } finally {
                lease.close();
            }
        }
    }
}
