package io.holdfast.state.internal;

import io.holdfast.model.Cid;
import io.holdfast.spi.store.OrderedStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Caches the encoded pins that were last read or written, because the validation of a change and its write read the same pins.
 * Thread-safe.
 */
final class PinValues {
    /** More than are on their way through a consensus at a time. */
    private static final int MOST = 8192;
    /** Bytes; longer values and longer CIDs are not remembered. */
    private static final int LONGEST = 512;
    private static final Predicate<Cid> NONE = cid -> false;

    private final OrderedStore store;
    // these under the lock of this; null = there is no such pin
    private final Map<Cid, byte[]> remembered = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Cid, byte[]> eldest) {
            return size() > MOST;
        }
    };
    private final Set<Look> looking = Collections.newSetFromMap(new IdentityHashMap<>());
    /** The pins of the write that is under way. Their remembered values may be older than the store's. */
    private Predicate<Cid> isChanging = NONE;

    /** A look-up under way: what changes meanwhile may have been found as it was before. */
    private static final class Look {
        private final Set<Cid> changed = new HashSet<>();
        private boolean allChanged;
    }

    PinValues(OrderedStore store) {
        this.store = store;
    }

    /** The value of one pin, from memory if it is remembered; null if there is no such pin. */
    byte[] get(Cid cid) throws IOException {
        synchronized (this) {
            if (!isChanging.test(cid) && remembered.containsKey(cid)) {
                return remembered.get(cid);
            }
        }
        Look look = begin();
        List<byte[]> values = null;
        try {
            values = Collections.singletonList(store.get(Keys.pin(cid)));
            return values.get(0);
        } finally {
            ended(look, List.of(cid), values);
        }
    }

    /** What is there under each of these, null = nothing. */
    List<byte[]> get(List<Cid> cids) throws IOException {
        Look look = begin();
        List<byte[]> values = null;
        try {
            values = store.get(cids.stream().map(Keys::pin).toList());
            return values;
        } finally {
            ended(look, cids, values);
        }
    }

    private synchronized Look begin() {
        Look look = new Look();
        looking.add(look);
        return look;
    }

    private synchronized void ended(Look look, List<Cid> cids, List<byte[]> values) {
        looking.remove(look);
        for (int i = 0; values != null && !look.allChanged && i < cids.size(); i++) {
            if (!look.changed.contains(cids.get(i))) {
                remember(cids.get(i), values.get(i));
            }
        }
    }

    private void remember(Cid cid, byte[] value) {
        remembered.remove(cid);
        if (cid.size() <= LONGEST && (value == null || value.length <= LONGEST)) {
            remembered.put(cid, value);
        }
    }

    /** As {@link #get}, but what is remembered is not looked up again; only while nothing else changes pins. */
    List<byte[]> beforeChange(List<Cid> cids) throws IOException {
        List<byte[]> values = new ArrayList<>(cids.size());
        List<Integer> unknown = new ArrayList<>();
        synchronized (this) {
            for (int i = 0; i < cids.size(); i++) {
                values.add(remembered.get(cids.get(i)));
                if (values.get(i) == null && !remembered.containsKey(cids.get(i))) {
                    unknown.add(i);
                }
            }
        }
        List<byte[]> found = store.get(unknown.stream().map(i -> Keys.pin(cids.get(i))).toList());
        for (int i = 0; i < found.size(); i++) {
            values.set(unknown.get(i), found.get(i));
        }
        return values;
    }

    /** Call this before these pins change. Until {@link #changed}, each read of one of them goes to the store. */
    synchronized void changing(Set<Cid> cids) {
        isChanging = cids::contains;
    }

    /** Call this before any pin may change. Until {@link #allChanged}, each read goes to the store. */
    synchronized void changing() {
        isChanging = cid -> true;
    }

    /** Call this when the store has these values, and before the next change. A removed pin has the value null. */
    synchronized void changed(Map<Cid, byte[]> values) {
        isChanging = NONE;
        values.forEach(this::remember);
        looking.forEach(l -> l.changed.addAll(values.keySet()));
    }

    /** As {@link #changed}, for all there are. */
    synchronized void allChanged() {
        isChanging = NONE;
        remembered.clear();
        looking.forEach(l -> l.allChanged = true);
    }
}
