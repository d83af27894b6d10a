package io.holdfast.testkit.state;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.spi.state.ChangeCursor;
import io.holdfast.spi.state.ChangePage;
import io.holdfast.spi.state.Checkpoint;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** Another State, whose writes can be made to fail, or be held up. */
public final class FaultyState implements State {
    private final State inner;
    private final AtomicInteger writes = new AtomicInteger();
    private volatile RuntimeException failure;
    private volatile RuntimeException installCut;
    private volatile CountDownLatch held;
    private volatile CountDownLatch reached;

    public FaultyState(State inner) {
        this.inner = inner;
    }

    /** Lets each write fail with this from now on, after it was made; null = no more. */
    public void failWith(RuntimeException failure) {
        this.failure = failure;
    }

    /** Lets the next {@link #install} end with this when what it is to commit has run, and before anything changes here. */
    public void cutInstallShort(RuntimeException failure) {
        installCut = failure;
    }

    /** Holds up writes from now on; what is returned is counted down when the first one has come. */
    public CountDownLatch hold() {
        reached = new CountDownLatch(1);
        held = new CountDownLatch(1);
        return reached;
    }

    /** Lets the writes go on. */
    public void letGo() {
        CountDownLatch h = held;
        held = null;
        if (h != null) {
            h.countDown();
        }
    }

    /** How many writes have come. */
    public int writes() {
        return writes.get();
    }

    @Override
    public void apply(List<PinChange> changes, long position, boolean sync) {
        apply(changes, new WriteBatch(), position, sync);
    }

    @Override
    public void apply(List<PinChange> changes, WriteBatch records, long position, boolean sync) {
        writes.incrementAndGet();
        CountDownLatch h = held;
        if (h != null) {
            reached.countDown();
            awaitQuietly(h);
        }
        inner.apply(changes, records, position, sync);
        RuntimeException f = failure;
        if (f != null) {
            throw f;
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String history() {
        return inner.history();
    }

    @Override
    public void continueHistory(String of) {
        inner.continueHistory(of);
    }

    @Override
    public String storeId() {
        return inner.storeId();
    }

    @Override
    public long position() {
        return inner.position();
    }

    @Override
    public long count() {
        return inner.count();
    }

    @Override
    public Optional<Pin> get(Cid cid) {
        return inner.get(cid);
    }

    @Override
    public Optional<OrderedStore.Snapshot> records() {
        return inner.records();
    }

    @Override
    public Pins list(Cid after) {
        return inner.list(after);
    }

    @Override
    public Pins candidates(PinFilter filter, Cid after) {
        return inner.candidates(filter, after);
    }

    @Override
    public List<Expiry> expiring(Expiry after, int max) {
        return inner.expiring(after, max);
    }

    @Override
    public void clear() {
        inner.clear();
    }

    @Override
    public long sync() {
        return inner.sync();
    }

    @Override
    public Optional<ChangeCursor> lastChange() {
        return inner.lastChange();
    }

    @Override
    public Optional<ChangePage> changesAfter(ChangeCursor cursor, int max) {
        return inner.changesAfter(cursor, max);
    }

    @Override
    public Optional<PinsetDigest> digest() {
        return inner.digest();
    }

    @Override
    public Optional<PinsetDigest> recomputeDigest() {
        return inner.recomputeDigest();
    }

    @Override
    public String kind() {
        return inner.kind();
    }

    @Override
    public Checkpoint checkpoint(Path folder, boolean portable) {
        return inner.checkpoint(folder, portable);
    }

    @Override
    public void stage(Path folder) {
        inner.stage(folder);
    }

    @Override
    public OptionalLong staged() {
        return inner.staged();
    }

    @Override
    public void discard() {
        inner.discard();
    }

    @Override
    public void install(Runnable commit) {
        RuntimeException cut = installCut;
        installCut = null;
        inner.install(cut == null ? commit : () -> {
            commit.run();
            throw cut;
        });
    }
}
