package io.holdfast.spi.consensus;

import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * The result of comparing this peer's pinset with those of the other members.
 *
 * @param at     when the comparison ended
 * @param detail a sentence for operators: which members differ or could not be compared, and why
 */
@NullMarked
public record PinsetComparison(Result result, Instant at, String detail) {
    /** How this peer's pinset relates to the others. */
    public enum Result {
        /** A majority of the members, including this peer, has the same pinset. */
        AGREES,
        /** This peer's pinset is considered wrong. The peer does not serve it, and unpins nothing. */
        DIFFERS,
        /** Pinsets differ, and none is known to have a majority. The peer keeps working. */
        NO_MAJORITY,
        /** Too few members could be compared. The peer keeps working. */
        COULD_NOT_COMPARE;

        /** The name that clients see: {@code no_majority}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
