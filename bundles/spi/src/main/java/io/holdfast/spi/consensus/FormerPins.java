package io.holdfast.spi.consensus;

import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * Pins that this peer lost when it fetched the pinset again: the new pinset lacks them, or no longer allocates them to this peer. The
 * peer keeps their content until an operator confirms the new pinset.
 *
 * @param since when the old pinset was set aside
 * @param file  lists these pins, in the format of {@code state export}
 */
@NullMarked
public record FormerPins(long count, Instant since, Path file) {
    /** Tells the operator what has happened, and what to do. */
    @Override
    public String toString() {
        return count + " pins of this peer's former pinset are missing from the pinset that it has fetched, or are allocated elsewhere."
                + " Their content stays until you confirm that the pinset is right ('holdfast:unpins confirm' or POST /unpins/confirm),"
                + " or import " + file;
    }
}
