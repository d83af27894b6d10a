package io.holdfast.state.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinProto;
import io.holdfast.spi.state.ChangedPin;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Changes of the pinset as changes of the store: pins and their index, and the records beside them. The store only knows how it was before all of them. */
final class Changes {
    /** Each stored pin may be large. */
    private static final int PINS_PER_READ = 16;
    /** A batch of this many keys takes no further deletions of metadata keys. */
    private static final int MAX_KEYS = 50_000;

    private final PinValues pins;
    private final Standing before;
    private final WriteBatch batch = new WriteBatch();
    private final Map<Cid, PinChange> last = new HashMap<>();
    private final Map<Cid, byte[]> values = new HashMap<>();
    private final List<ChangedPin> feed = new ArrayList<>();
    private final List<Cid> withStaleKeys = new ArrayList<>();
    private long growth;
    private PinsetDigest digest;

    /** @param before how far the store is indexed: what is further on gets its keys when the index comes there */
    Changes(PinValues pins, Standing before, PinsetDigest digest) {
        this.pins = pins;
        this.before = before;
        this.digest = digest;
    }

    void add(List<PinChange> changes) throws IOException {
        for (int from = 0; from < changes.size(); from += PINS_PER_READ) {
            List<PinChange> some = changes.subList(from, Math.min(changes.size(), from + PINS_PER_READ));
            List<byte[]> stored = pins.beforeChange(some.stream().map(PinChange::cid).toList());
            for (int i = 0; i < some.size(); i++) {
                add(some.get(i), stored.get(i));
            }
        }
    }

    /** @param value the pin that the store has; null = none */
    private void add(PinChange change, byte[] value) {
        byte[] key = Keys.pin(change.cid());
        byte[] cid = Keys.cidBytes(key);
        boolean indexed = before.covers(cid);
        PinChange earlier = last.put(change.cid(), change);
        boolean wasThere = earlier != null ? !earlier.isRemoval() : value != null;
        Pin old = earlier != null ? earlier.pin() : read(change.cid(), value);
        feed.add(ChangedPin.of(change.cid(), old));
        if (wasThere) {
            digest = digest.minus(old != null ? PinProto.encode(old) : KeptDigest.canonical(cid, value));
        }
        if (earlier == null && old != null && batch.changes().size() >= MAX_KEYS) {
            withStaleKeys.add(change.cid());
            old = old.withOptions(old.options().withMetadata(null));
        }
        if (change.isRemoval()) {
            batch.delete(key);
            values.put(change.cid(), null);
        } else {
            byte[] encoded = PinProto.encode(change.pin());
            values.put(change.cid(), encoded);
            batch.put(key, encoded);
            digest = digest.plus(encoded);
        }
        move(indexed && old != null ? Index.keys(old) : List.of(), indexed && !change.isRemoval() ? Index.keys(change.pin()) : List.of());
        growth += (change.isRemoval() ? 0 : 1) - (wasThere ? 1 : 0);
    }

    /** One of the records beside the pins. */
    void add(WriteBatch.Change record) {
        byte[] key = Keys.record(record.key());
        if (record.value() == null) {
            batch.delete(key);
        } else {
            batch.put(key, record.value());
        }
    }

    /** Null also for a pin that cannot be read, which no listing gives. */
    private static Pin read(Cid cid, byte[] value) {
        try {
            return value == null ? null : PinProto.decode(value, cid);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** What is the same before and after is left alone. */
    private void move(List<byte[]> from, List<byte[]> to) {
        if (from.isEmpty()) {
            to.forEach(k -> batch.put(k, Index.NOTHING));
            return;
        }
        Set<byte[]> old = set(from);
        Set<byte[]> next = set(to);
        old.stream().filter(k -> !next.contains(k)).forEach(batch::delete);
        next.stream().filter(k -> !old.contains(k)).forEach(k -> batch.put(k, Index.NOTHING));
    }

    private static Set<byte[]> set(List<byte[]> keys) {
        Set<byte[]> set = new TreeSet<>(Arrays::compareUnsigned);
        set.addAll(keys);
        return set;
    }

    boolean leavesStaleKeys() {
        return !withStaleKeys.isEmpty();
    }

    /**
     * Deletes the metadata keys that did not fit into the batch, after the batch was written. A crash may leave some behind. That is
     * harmless, because a search checks each pin that the index names.
     */
    void deleteStaleKeys(OrderedStore.Snapshot beforeBatch, OrderedStore store) throws IOException {
        for (Cid cid : withStaleKeys) {
            Set<byte[]> stale = set(Index.keys(cid.toBytes(), beforeBatch.get(Keys.pin(cid))));
            PinChange change = last.get(cid);
            if (!change.isRemoval()) {
                Index.keys(change.pin()).forEach(stale::remove);
            }
            WriteBatch deletions = new WriteBatch();
            stale.forEach(deletions::delete);
            store.write(deletions, false);
        }
    }

    /** The new value of each pin that they change; null for a removed one. */
    Map<Cid, byte[]> values() {
        return values;
    }

    /** The same changes for the feed, with the allocations before each. */
    List<ChangedPin> feed() {
        return feed;
    }

    WriteBatch batch() {
        return batch;
    }

    /** The digest after these changes, still with the old position. */
    PinsetDigest digest() {
        return digest;
    }

    /** By how much they change the number of pins. */
    long growth() {
        return growth;
    }
}
