package io.holdfast.cluster.internal.members;

import io.holdfast.model.PeerRepoGc;
import io.holdfast.model.RepoGc;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the lines that the answer to a garbage collection lists. A collection can remove more blocks than the heap could name.
 * A shortened list says so in its peer's error, which clients print.
 */
@NullMarked
final class ListedKeys {
    private static final int MAX_KEYS = 100_000;
    private static final int MAX_ERRORS = 1000;

    private long keys;
    private long errors;

    boolean admits(RepoGc line) {
        return line.error().isEmpty() ? ++keys <= MAX_KEYS : ++errors <= MAX_ERRORS;
    }

    /** Empty if all lines were admitted. */
    String notice() {
        return keys > MAX_KEYS || errors > MAX_ERRORS ? notice(keys, errors) : "";
    }

    private static String notice(long removed, long failed) {
        return "the collection finished: it removed " + removed + " blocks and had " + failed + " errors. The list is incomplete, "
                + "because an answer holds at most " + MAX_KEYS + " CIDs and " + MAX_ERRORS + " errors";
    }

    PeerRepoGc shorten(PeerRepoGc gc) {
        if (gc.keys() == null) {
            return gc;
        }
        long keysBefore = keys;
        long errorsBefore = errors;
        List<RepoGc> listed = gc.keys().stream().filter(this::admits).toList();
        boolean needsNotice = listed.size() < gc.keys().size() && gc.error().isEmpty();
        return new PeerRepoGc(gc.peer(), gc.peername(), listed,
                needsNotice ? notice(keys - keysBefore, errors - errorsBefore) : gc.error());
    }
}
