package io.holdfast.state.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.model.PinProto;
import io.holdfast.spi.state.ChangeCursor;
import io.holdfast.spi.state.ChangePage;
import io.holdfast.spi.state.Checkpoint;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The pinset in an ordered store. Position, count and how far the pins are indexed lie in one record that is written with each batch,
 * so they always tell of the very pins beside them.
 */
final class StoreState implements State, AutoCloseable {
    private static final Duration RETRY = Duration.ofSeconds(2);
    /** Pins that are indexed at a time, while changes wait. */
    private static final int PAGE = 256;

    private final OrderedStore store;
    private final PinValues pins;
    private final RecentRecords recent = new RecentRecords();
    private final ChangeFeed feed;
    private final KeptDigest digest = new KeptDigest();
    /** One scan at a time, because each corrects the sum that it began with. */
    private final Object recomputing = new Object();
    private final Object writing = new Object();
    // of what is put together beside it: by one at a time
    private final ReentrantLock staging = new ReentrantLock();
    private final IndexBuilder indexing = new IndexBuilder(this::indexPage);
    private volatile Standing standing;
    private volatile String history;
    /** Whether the store has it, too. */
    private boolean hasHistory;
    private volatile ClusterException.Internal failure;

    /** Takes the store over: it is closed with this, also when this constructor throws. */
    StoreState(OrderedStore store) throws IOException {
        this.store = store;
        pins = new PinValues(store);
        feed = new ChangeFeed(store);
        try {
            standing = load();
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private Standing load() throws IOException {
        Standing found = found();
        feed.load(found.position());
        digest.load(store.get(Keys.DIGEST), found);
        return found;
    }

    private Standing found() throws IOException {
        byte[] record = store.get(Keys.STANDING);
        byte[] begun = store.get(Keys.HISTORY);
        hasHistory = begun != null;
        history = hasHistory ? new String(begun, StandardCharsets.US_ASCII) : store.storeId();
        if (record != null) {
            return Standing.decode(record);
        }
        if (store.get(Keys.CLEARING) != null || !hasHistory) {
            // a clear() was cut off; the first release did not mark that, nor did it write a history
            empty();
        } else if (hasPins()) {
            throw new IOException(store + " is damaged: it holds pins, but not the record that says how many. Nothing in it was changed");
        }
        return Standing.EMPTY;
    }

    private boolean hasPins() throws IOException {
        try (OrderedStore.Snapshot now = store.snapshot(); OrderedStore.Cursor pins = now.range(Keys.pinsAfter(null), Keys.PINS_END)) {
            return pins.next();
        }
    }

    /** Removes everything. Another history begins with the next change. */
    private void empty() throws IOException {
        feed.begin();
        store.clear();
        history = UUID.randomUUID().toString();
        hasHistory = false;
    }

    @Override
    public String storeId() {
        return store.storeId();
    }

    @Override
    public String history() {
        return history;
    }

    @Override
    public void continueHistory(String of) {
        synchronized (writing) {
            history = of;
            hasHistory = false;
        }
    }

    @Override
    public long position() {
        return standing.position();
    }

    @Override
    public long count() {
        return standing.count();
    }

    @Override
    public Optional<Pin> get(Cid cid) {
        try {
            byte[] value = pins.get(cid);
            return value == null ? Optional.empty() : Optional.of(PinProto.decode(value, cid));
        } catch (IOException e) {
            throw internal("reading a pin", e);
        }
    }

    @Override
    public List<Optional<Pin>> get(List<Cid> cids) {
        try {
            List<byte[]> values = pins.get(cids);
            List<Optional<Pin>> found = new ArrayList<>(cids.size());
            for (int i = 0; i < cids.size(); i++) {
                found.add(values.get(i) == null ? Optional.empty() : Optional.of(PinProto.decode(values.get(i), cids.get(i))));
            }
            return found;
        } catch (IOException e) {
            throw internal("reading pins", e);
        }
    }

    @Override
    public void apply(List<PinChange> changes, long position, boolean sync) {
        apply(changes, new WriteBatch(), position, sync);
    }

    @Override
    public void apply(List<PinChange> changes, WriteBatch records, long position, boolean sync) {
        synchronized (writing) {
            refuseAfterFailure();
            Standing now = standing;
            if (position < now.position()) {
                throw new IllegalArgumentException("position " + position + " is below the present one, " + now.position());
            }
            Changes collected = new Changes(pins, now, digest.sum());
            try {
                collected.add(changes);
                records.changes().forEach(collected::add);
                FeedEnd next = feed.add(collected.batch(), collected.feed(), position);
                PinsetDigest sum = collected.digest().at(position);
                digest.add(collected.batch(), sum);
                Standing moved = now.moved(position, now.count() + collected.growth());
                try (OrderedStore.Snapshot before = collected.leavesStaleKeys() ? store.snapshot() : null) {
                    pins.changing(collected.values().keySet());
                    recent.changing(records.changes());
                    write(collected.batch(), records.isEmpty() ? moved : moved.withRecords(), sync);
                    feed.written(next);
                    digest.written(sum);
                    pins.changed(collected.values());
                    recent.changed();
                    collected.deleteStaleKeys(before, store);
                }
            } catch (IOException e) {
                throw fail("applying changes", e);
            }
        }
    }

    private void write(WriteBatch batch, Standing next, boolean sync) throws IOException {
        if (!hasHistory) {
            batch.put(Keys.HISTORY, history.getBytes(StandardCharsets.US_ASCII));
        }
        store.write(batch.put(Keys.STANDING, next.encode()), sync);
        hasHistory = true;
        standing = next;
    }

    /** Begins to index in the background what is not indexed yet. */
    void index() {
        if (!standing.isIndexed()) {
            indexing.begin();
        }
    }

    /** @return whether there is more to index */
    private boolean indexPage() {
        synchronized (writing) {
            refuseAfterFailure();
            Standing now = standing;
            if (now.isIndexed()) {
                return false;
            }
            try {
                WriteBatch batch = new WriteBatch();
                write(batch, now.reaching(IndexBuilder.collect(store, now.reach(), PAGE, batch)), false);
                return !standing.isIndexed();
            } catch (IOException e) {
                throw fail("indexing", e);
            }
        }
    }

    @Override
    public Optional<OrderedStore.Snapshot> records() {
        try {
            return Optional.of(new StoredRecords(store, recent));
        } catch (IOException e) {
            throw internal("opening the records", e);
        }
    }

    @Override
    public Pins list(Cid after) {
        try {
            return new StorePins(store.snapshot(), after);
        } catch (IOException e) {
            throw internal("opening a listing", e);
        }
    }

    @Override
    public Pins candidates(PinFilter filter, Cid after) {
        try {
            return filter.isAll() ? list(after) : Lookup.candidates(store, filter, after);
        } catch (IOException e) {
            throw internal("opening a listing", e);
        }
    }

    @Override
    public List<Expiry> expiring(Expiry after, int max) {
        try {
            List<Expiry> first = Lookup.expiring(store, after, max);
            return first != null ? first : State.super.expiring(after, max);
        } catch (IOException e) {
            throw internal("looking for what expires", e);
        }
    }

    @Override
    public Set<PeerId> allocated() {
        try {
            Set<PeerId> peers = Lookup.allocated(store);
            return peers != null ? peers : State.super.allocated();
        } catch (IOException e) {
            throw internal("looking for who holds pins", e);
        }
    }

    @Override
    public void clear() {
        synchronized (writing) {
            refuseAfterFailure();
            try {
                // first and durably: whatever a crash leaves of the pins is not taken for a pinset, see load()
                store.write(new WriteBatch().delete(Keys.STANDING).put(Keys.CLEARING, Index.NOTHING), true);
                pins.changing();
                recent.changingAll();
                empty();
                pins.allChanged();
                recent.changed();
                standing = Standing.EMPTY;
                digest.load(null, standing);
                unstage();
            } catch (IOException e) {
                throw fail("clearing", e);
            }
        }
    }

    @Override
    public long sync() {
        refuseAfterFailure();
        long position = position();
        try {
            keepFeed();
            store.write(new WriteBatch(), true);
            return position;
        } catch (IOException e) {
            throw fail("making it durable", e);
        }
    }

    /** A reader may come back to a feed that has begun and had no change yet. */
    private void keepFeed() throws IOException {
        if (!feed.isStored()) {
            synchronized (writing) {
                WriteBatch batch = new WriteBatch();
                FeedEnd same = feed.add(batch, List.of(), position());
                write(batch, standing, false);
                feed.written(same);
            }
        }
    }

    @Override
    public Optional<ChangeCursor> lastChange() {
        return Optional.of(feed.last());
    }

    @Override
    public Optional<ChangePage> changesAfter(ChangeCursor cursor, int max) {
        try {
            return feed.after(cursor, max);
        } catch (IOException e) {
            throw internal("reading the changes", e);
        }
    }

    @Override
    public Optional<PinsetDigest> digest() {
        return digest.get();
    }

    @Override
    public Optional<PinsetDigest> recomputeDigest() {
        synchronized (recomputing) {
            try {
                KeptDigest.Mark mark;
                OrderedStore.Snapshot snapshot;
                synchronized (writing) {
                    refuseAfterFailure();
                    mark = digest.mark();
                    snapshot = store.snapshot();
                }
                try (snapshot) {
                    return Optional.of(correctDigest(mark, KeptDigest.scan(snapshot)));
                }
            } catch (IOException e) {
                throw internal("computing the digest", e);
            }
        }
    }

    private PinsetDigest correctDigest(KeptDigest.Mark mark, PinsetDigest scanned) {
        synchronized (writing) {
            refuseAfterFailure();
            PinsetDigest now = digest.corrected(mark, scanned)
                    .orElseThrow(() -> new ClusterException.NotReady("the pinset was replaced while its digest was computed", RETRY));
            try {
                if (!digest.get().equals(Optional.of(now))) {
                    write(new WriteBatch().put(Keys.DIGEST, KeptDigest.encode(now)), standing, false);
                }
            } catch (IOException e) {
                throw fail("storing the digest", e);
            }
            digest.set(now);
            return now;
        }
    }

    @Override
    public String kind() {
        return store.kind();
    }

    @Override
    public Checkpoint checkpoint(Path folder, boolean portable) {
        try {
            return portable ? StateFiles.portable(store, folder) : StateFiles.own(store, folder);
        } catch (IOException e) {
            throw internal("writing a checkpoint", e);
        }
    }

    @Override
    public void stage(Path folder) {
        refuseAfterFailure();
        staging.lock();
        try {
            StateFiles.stage(store, folder, history);
        } catch (IOException e) {
            throw internal("staging a checkpoint", e);
        } finally {
            staging.unlock();
        }
    }

    @Override
    public OptionalLong staged() {
        try {
            return store.sealed();
        } catch (IOException e) {
            throw internal("looking for what is staged", e);
        }
    }

    @Override
    public void discard() {
        try {
            unstage();
        } catch (IOException e) {
            throw internal("removing what was staged", e);
        }
    }

    private void unstage() throws IOException {
        staging.lock();
        try {
            store.discard();
        } finally {
            staging.unlock();
        }
    }

    @Override
    public void install(Runnable commit) {
        synchronized (writing) {
            if (!staging.tryLock()) {
                // whoever waits here may be holding up a consensus
                throw new IllegalStateException("another checkpoint is being staged for the state in " + store);
            }
            try {
                become(commit);
            } finally {
                staging.unlock();
            }
        }
    }

    private void become(Runnable commit) {
        refuseAfterFailure();
        long next = staged().orElseThrow(() -> new IllegalStateException("nothing is staged for the state in " + store));
        if (next < position()) {
            throw new IllegalStateException("staged is position " + next + ", but the state in " + store + " stands at " + position());
        }
        commit.run();
        try {
            feed.begin();
            pins.changing();
            recent.changingAll();
            store.replace();
            pins.allChanged();
            recent.changed();
            standing = load();
            index();
        } catch (IOException e) {
            throw fail("replacing it", e);
        }
    }

    @Override
    public void close() throws IOException {
        indexing.stop();
        pins.changing();
        recent.changingAll();
        store.close();
    }

    private void refuseAfterFailure() {
        ClusterException.Internal earlier = failure;
        if (earlier != null) {
            throw new ClusterException.NotReady("the state takes no changes before it is opened again: " + earlier.getMessage(), RETRY);
        }
    }

    private ClusterException.Internal fail(String what, IOException e) {
        failure = internal(what, e);
        return failure;
    }

    static ClusterException.Internal internal(String what, IOException e) {
        return new ClusterException.Internal("state: " + what + ": " + e.getMessage(), e);
    }
}
