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
    /** The index loads only below this size. The gap to the maximum prevents repeated reloads. */
    static final int MAX_LOADED = 2048;
    static final int MAX_ENTRIES = 8 * MAX_LOADED;
    /** The index leaves out longer CIDs, so that its memory is bounded. */
    private static final int MAX_CID_BYTES = 128;

    private @Nullable Map<Cid, TrackerStatus> statuses;

    boolean isLoaded() {
        return statuses != null;
    }

    /** @param all every entry that is not steady */
    void load(List<Item> all) {
        Map<Cid, TrackerStatus> loaded = new HashMap<>();
        all.stream().filter(item -> isIndexed(item.cid())).forEach(item -> loaded.put(item.cid(), item.entry().status()));
        statuses = loaded;
    }

    private static boolean isIndexed(Cid cid) {
        return cid.size() <= MAX_CID_BYTES;
    }

    void drop() {
        statuses = null;
    }

    /** False only if the store certainly has no such entry. */
    boolean mayHave(Cid cid) {
        return statuses == null || !isIndexed(cid) || statuses.containsKey(cid);
    }

    /** Null if the store has no such entry, or if the index does not know. */
    @Nullable
    TrackerStatus get(Cid cid) {
        return statuses == null ? null : statuses.get(cid);
    }

    /** @param entry null if the CID's entry was removed */
    void written(Cid cid, @Nullable StoredStatus entry) {
        if (statuses == null || !isIndexed(cid)) {
            return;
        }
        if (entry == null || entry.isSteady()) {
            statuses.remove(cid);
        } else if (statuses.put(cid, entry.status()) == null && statuses.size() > MAX_ENTRIES) {
            drop();
        }
    }
}
