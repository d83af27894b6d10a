package io.holdfast.cluster.internal.members;

import io.holdfast.model.PeerRepoGc;
import io.holdfast.model.RepoGc;
import org.jspecify.annotations.NullMarked;

/** Limits the lines in the answer to a garbage collection. The CIDs of all removed blocks may not fit in the heap. */
@NullMarked
final class ListedKeys {
    private static final int MAX_KEYS = 100_000;
    private static final int MAX_ERRORS = 1000;

    private long keys;
    private long errors;

    boolean admits(RepoGc line) {
        return line.error().isEmpty() ? ++keys <= MAX_KEYS : ++errors <= MAX_ERRORS;
    }

    PeerRepoGc shorten(PeerRepoGc gc) {
        return gc.keys() == null
                ? gc
                : new PeerRepoGc(gc.peer(), gc.peername(), gc.keys().stream().filter(this::admits).toList(), gc.error());
    }
}
