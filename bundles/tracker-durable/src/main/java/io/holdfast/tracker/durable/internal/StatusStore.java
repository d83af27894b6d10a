package io.holdfast.tracker.durable.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.store.DamagedStoreException;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.OrderedStores;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.tracker.durable.internal.StatusCache.Change;
import io.holdfast.tracker.durable.internal.StatusCache.Item;
import io.holdfast.tracker.durable.internal.StatusCache.Plan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entries in the store, under four first bytes: what is steady and what is not, each by CID, and what is planned, by time, the pins
 * and the rest. So a listing of all that is not pinned, and the next thing to retry, are found without reading past what is pinned; and
 * the next unpin without reading past pins that wait for a daemon that is full.
 *
 * <p>Where a CID has both, the steady one is how it was before, and does not count: what is queued is one change and no more.
 *
 * <p>A plan whose entry no longer says so is void; it is dropped when its time comes. So a change needs no read before.
 */
final class StatusStore {
    private static final Logger LOG = LoggerFactory.getLogger(StatusStore.class);
    private static final String NAME = "tracker";
    static final byte STEADY = 0x10;
    static final byte TROUBLE = 0x20;
    private static final byte PLAN_PIN = 0x30;
    private static final byte PLAN_OTHER = 0x31;
    private static final int PLAN_HEAD = 1 + Long.BYTES;
    private static final byte[] NOTHING = new byte[0];

    private final OrderedStores stores;
    private final RetryLowWatermark pinPlans = new RetryLowWatermark();
    private final RetryLowWatermark otherPlans = new RetryLowWatermark();
    // null while it does not open
    private volatile OrderedStore store;
    private final TrackerBookmarks bookmarks;
    private boolean closed;
    // null = nobody has asked; only while nothing is written
    private StatusCounts tally;
    private final TroubleIndex troubles = new TroubleIndex();

    StatusStore(OrderedStores stores) throws IOException {
        this.stores = stores;
        store = open(stores);
        bookmarks = new TrackerBookmarks(store);
    }

    /** A damaged store is put aside: the pinset and the daemon can tell again almost all that was in it. */
    private static OrderedStore open(OrderedStores stores) throws IOException {
        try {
            return stores.open(NAME);
        } catch (DamagedStoreException e) {
            LOG.warn(
                    "{}. It was moved to {}, and the tracker begins with a new one. What waited to be unpinned may stay on the IPFS daemon",
                    e.getMessage(), e.setAside());
            return stores.open(NAME);
        }
    }

    private OrderedStore store() throws IOException {
        OrderedStore now = store;
        if (now == null) {
            throw new IOException("the store " + NAME + " does not open");
        }
        return now;
    }

    TrackerBookmarks bookmarks() {
        return bookmarks;
    }

    /** Changes a bookmark. */
    interface BookmarkWrite {
        void to(TrackerBookmarks bookmarks, OrderedStore store) throws IOException;
    }

    void remember(BookmarkWrite write) throws IOException {
        write.to(bookmarks, store());
    }

    StoredStatus get(Cid cid) throws IOException {
        StoredStatus trouble = getTrouble(cid);
        if (trouble != null) {
            return trouble;
        }
        byte[] value = store().get(key(STEADY, cid));
        return value == null ? null : StoredStatus.decode(value);
    }

    /** As {@link #get}, but null for what is steady: a read less. */
    StoredStatus getTrouble(Cid cid) throws IOException {
        byte[] value = store().get(key(TROUBLE, cid));
        return value == null ? null : StoredStatus.decode(value);
    }

    /** The entries after this CID (null: from the first), ascending, at most so many. */
    List<Item> after(Cid after, int max, boolean troubleOnly) throws IOException {
        try (OrderedStore.Snapshot snapshot = store().snapshot()) {
            List<Item> steady = troubleOnly ? List.of() : items(snapshot, STEADY, after, null, max);
            // no further than those: behind them each piece of a listing would step over all that has been deleted there
            Cid last = steady.size() == max ? steady.get(max - 1).cid() : null;
            return merge(items(snapshot, TROUBLE, after, last, max), steady, max);
        }
    }

    /** What this space has after one CID (null: from the first) up to another, which may be in it (null: to the last). */
    private static List<Item> items(OrderedStore.Snapshot snapshot, byte space, Cid after, Cid last, int max) throws IOException {
        byte[] from = after == null ? new byte[] {space} : behind(space, after);
        byte[] to = last == null ? new byte[] {(byte) (space + 1)} : behind(space, last);
        List<Item> out = new ArrayList<>();
        try (OrderedStore.Cursor cursor = snapshot.range(from, to)) {
            while (out.size() < max && cursor.next()) {
                byte[] key = cursor.key();
                out.add(new Item(Cid.ofBytes(key, 1, key.length - 1), StoredStatus.decode(cursor.value())));
            }
        }
        return out;
    }

    // the first key after a key is that key with a zero byte behind it
    private static byte[] behind(byte space, Cid cid) {
        byte[] key = key(space, cid);
        return Arrays.copyOf(key, key.length + 1);
    }

    private static List<Item> merge(List<Item> trouble, List<Item> steady, int max) {
        if (trouble.isEmpty() || steady.isEmpty()) {
            return trouble.isEmpty() ? steady : trouble;
        }
        List<Item> out = new ArrayList<>(max);
        int i = 0;
        int j = 0;
        while (out.size() < max && (i < trouble.size() || j < steady.size())) {
            int order = j == steady.size() ? -1 : i == trouble.size() ? 1 : trouble.get(i).cid().compareTo(steady.get(j).cid());
            out.add(order <= 0 ? trouble.get(i) : steady.get(j));
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
        }
        return out;
    }

    /** The plans, to pin or the others, in the order of their times, the void ones included, at most so many. */
    List<Plan> plans(boolean pins, int max) throws IOException {
        byte space = pins ? PLAN_PIN : PLAN_OTHER;
        RetryLowWatermark beginning = pins ? pinPlans : otherPlans;
        RetryLowWatermark.Mark mark = beginning.mark();
        List<Plan> out = new ArrayList<>();
        try (OrderedStore.Snapshot snapshot = store().snapshot();
                OrderedStore.Cursor cursor = snapshot.range(planKey(space, mark.due(), NOTHING), new byte[] {(byte) (space + 1)})) {
            while (out.size() < max && cursor.next()) {
                byte[] key = cursor.key();
                out.add(new Plan(ByteBuffer.wrap(key).getLong(1), Cid.ofBytes(key, PLAN_HEAD, key.length - PLAN_HEAD)));
            }
        }
        beginning.found(mark, out.isEmpty() ? Long.MAX_VALUE : out.get(0).due());
        return out;
    }

    void drop(Plan plan) throws IOException {
        store().write(dropped(new WriteBatch(), plan.due(), plan.cid()), false);
    }

    /** @param sync whether this, and all before it, is to outlive a kill and a power cut; not every store does so otherwise */
    void write(Map<Cid, Change> changes, boolean sync) throws IOException {
        if (!troubles.isLoaded() && tally != null && tally.hasFewerTroubles(TroubleIndex.MAX_LOADED)) {
            List<Item> all = after(null, TroubleIndex.MAX_LOADED, true);
            if (all.size() < TroubleIndex.MAX_LOADED) {
                troubles.load(all);
            }
        }
        WriteBatch batch = new WriteBatch();
        changes.forEach((cid, change) -> add(batch, cid, change));
        Map<Cid, TrackerStatus> before = new HashMap<>();
        if (tally != null) {
            for (Cid cid : changes.keySet()) {
                before.put(cid, status(cid));
            }
        }
        store().write(batch, sync);
        changes.forEach((cid, change) -> troubles.written(cid, change.entry()));
        planned(changes.values());
        if (tally != null) {
            changes.forEach((cid, change) -> tally.moved(before.get(cid), change.entry()));
        }
    }

    /** Null if the CID has no entry. */
    private TrackerStatus status(Cid cid) throws IOException {
        TrackerStatus trouble = troubles.get(cid);
        if (trouble != null) {
            return trouble;
        }
        byte[] value = troubles.mayHave(cid) ? store().get(key(TROUBLE, cid)) : null;
        value = value != null ? value : store().get(key(STEADY, cid));
        return value == null ? null : StoredStatus.status(value);
    }

    private void planned(Collection<Change> changes) {
        long pins = Long.MAX_VALUE;
        long others = Long.MAX_VALUE;
        for (Change change : changes) {
            StoredStatus entry = change.entry();
            if (entry != null && entry.due() != 0) {
                pins = entry.plansPin() ? Math.min(pins, entry.due()) : pins;
                others = entry.plansPin() ? others : Math.min(others, entry.due());
            }
        }
        pinPlans.written(pins);
        otherPlans.written(others);
    }

    /** Begins to count, if nobody has asked before. To be called while nothing is written. */
    StatusCounts tally() throws IOException {
        if (tally == null) {
            tally = new StatusCounts(store().snapshot());
        }
        return tally;
    }

    /** What was counted is not to be trusted any more. To be called while nothing is written. */
    void forgetTally() {
        if (tally != null) {
            tally.close();
            tally = null;
        }
    }

    private void add(WriteBatch batch, Cid cid, Change change) {
        StoredStatus entry = change.entry();
        byte[] steady = key(STEADY, cid);
        byte[] trouble = key(TROUBLE, cid);
        if (change.oldDue() != 0) {
            dropped(batch, change.oldDue(), cid);
        }
        if (entry == null) {
            batch.delete(steady);
        }
        if ((entry == null || entry.isSteady()) && troubles.mayHave(cid)) {
            batch.delete(trouble);
        }
        if (entry != null) {
            batch.put(entry.isSteady() ? steady : trouble, entry.encode());
            if (entry.due() != 0) {
                batch.put(planKey(entry.plansPin() ? PLAN_PIN : PLAN_OTHER, entry.due(), cid.toBytes()), NOTHING);
            }
        }
    }

    /** A store that failed takes writes again at the earliest when it was opened again. */
    void reopen(boolean empty) throws IOException {
        forgetTally();
        troubles.drop();
        OrderedStore old = store;
        store = null;
        if (old != null) {
            try {
                old.close();
            } catch (IOException e) {
                LOG.debug("a store that had failed did not close well", e);
            }
        }
        OrderedStore next = open(stores);
        synchronized (this) {
            if (closed) {
                next.close();
                throw new IOException("the tracker is closed");
            }
            store = next;
        }
        if (empty) {
            next.clear();
            bookmarks.forget();
        }
        // what had been deleted and not synced may be there again
        pinPlans.written(0);
        otherPlans.written(0);
    }

    void close() throws IOException {
        OrderedStore last;
        synchronized (this) {
            closed = true;
            last = store;
        }
        if (last != null) {
            last.close();
        }
    }

    private static byte[] key(byte space, Cid cid) {
        byte[] bytes = cid.toBytes();
        byte[] key = new byte[bytes.length + 1];
        key[0] = space;
        System.arraycopy(bytes, 0, key, 1, bytes.length);
        return key;
    }

    // what it was for is not known any more
    private static WriteBatch dropped(WriteBatch batch, long due, Cid cid) {
        byte[] bytes = cid.toBytes();
        return batch.delete(planKey(PLAN_PIN, due, bytes)).delete(planKey(PLAN_OTHER, due, bytes));
    }

    private static byte[] planKey(byte space, long due, byte[] bytes) {
        return ByteBuffer.allocate(PLAN_HEAD + bytes.length).put(space).putLong(due).put(bytes).array();
    }
}
