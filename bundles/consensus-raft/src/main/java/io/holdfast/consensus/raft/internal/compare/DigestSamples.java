package io.holdfast.consensus.raft.internal.compare;

import io.holdfast.spi.state.PinsetDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The digests that this peer's pinset had at recent log entries. Members apply entries in different batches, but every batch ends at
 * a multiple of {@link #GRID} at the latest, and idle members all stop at the last entry. So two members find a common entry without
 * writing one. Thread-safe.
 */
@NullMarked
public final class DigestSamples {
    /** No batch passes an entry whose index is a multiple of this. Part of the protocol. */
    public static final int GRID = 1024;
    private static final int RECENT = 64;
    private static final int ON_GRID = 256;
    static final int MAX_SAMPLES = RECENT + ON_GRID;

    private final TreeMap<Long, PinsetDigest> recent = new TreeMap<>();
    private final TreeMap<Long, PinsetDigest> onGrid = new TreeMap<>();

    /** @param digest of the State between two entries */
    public synchronized void add(PinsetDigest digest) {
        boolean isOnGrid = digest.position() % GRID == 0;
        TreeMap<Long, PinsetDigest> samples = isOnGrid ? onGrid : recent;
        samples.put(digest.position(), digest);
        if (samples.size() > (isOnGrid ? ON_GRID : RECENT)) {
            samples.pollFirstEntry();
        }
    }

    /** Forgets the samples, because the pinset was replaced or its digest was wrong. */
    public synchronized void clear() {
        recent.clear();
        onGrid.clear();
    }

    synchronized List<PinsetDigest> all() {
        List<PinsetDigest> all = new ArrayList<>(onGrid.values());
        all.addAll(recent.values());
        return all;
    }
}
