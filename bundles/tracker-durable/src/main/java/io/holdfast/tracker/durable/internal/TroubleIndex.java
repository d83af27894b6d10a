package io.holdfast.tracker.durable.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.TrackerStatus;
import io.holdfast.tracker.durable.internal.StatusCache.Item;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The statuses of all stored entries that are not steady, while there are few. It saves a read and a deletion for most changes. */
@NullMarked
final class TroubleIndex {
    /** Well below the maximum, so that it is not loaded and dropped in turns. */
    static final int MAX_LOADED = 2048;
    static final int MAX_ENTRIES = 8 * MAX_LOADED;

    private @Nullable Map<Cid, TrackerStatus> statuses;

    boolean isLoaded() {
        return statuses != null;
    }

    /** @param all every entry that is not steady */
    void load(List<Item> all) {
        Map<Cid, TrackerStatus> loaded = new HashMap<>();
        all.forEach(item -> loaded.put(item.cid(), item.entry().status()));
        statuses = loaded;
    }

    void drop() {
        statuses = null;
    }

    /** False only if the store certainly has no such entry. */
    boolean mayHave(Cid cid) {
        return statuses == null || statuses.containsKey(cid);
    }

    /** Null if the store has no such entry, or if the index is not loaded. */
    @Nullable
    TrackerStatus get(Cid cid) {
        return statuses == null ? null : statuses.get(cid);
    }

    /** @param entry null if the CID's entry was removed */
    void written(Cid cid, @Nullable StoredStatus entry) {
        if (statuses == null) {
            return;
        }
        if (entry == null || entry.isSteady()) {
            statuses.remove(cid);
        } else if (statuses.put(cid, entry.status()) == null && statuses.size() > MAX_ENTRIES) {
            drop();
        }
    }
}
