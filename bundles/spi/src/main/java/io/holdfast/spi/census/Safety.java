package io.holdfast.spi.census;

import io.holdfast.model.Quote;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Whether a pin has its copies. The worst comes first. */
@NullMarked
public enum Safety {
    /** No copy is left: each is damaged, has vanished from its daemon, or was on a peer that is no longer a member. */
    LOST,
    /** No peer has a copy, and nothing shows that one ever had. */
    NEVER_ARRIVED,
    /** No peer that answers has a copy. A peer that should hold one does not answer, or its daemon does not. */
    UNREACHABLE,
    /** The pin has a copy, but fewer than it should. */
    SHORT,
    /** The pin has all its copies. */
    SAFE;

    /** The values of a pin without any copy. */
    public static final Set<Safety> WITHOUT_COPY = Collections.unmodifiableSet(EnumSet.range(LOST, UNREACHABLE));
    /** All values but {@link #SAFE}. */
    public static final Set<Safety> UNSAFE = Collections.unmodifiableSet(EnumSet.range(LOST, SHORT));

    /** The name that clients see: {@code never_arrived}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Reads values of {@link #WITHOUT_COPY}, separated by commas.
     *
     * @throws IllegalArgumentException names the text and what was expected
     */
    public static Set<Safety> parseWithoutCopy(String texts) {
        Set<Safety> found = EnumSet.noneOf(Safety.class);
        for (String text : texts.split(",", -1)) {
            found.add(WITHOUT_COPY.stream().filter(safety -> safety.text().equals(text)).findFirst().orElseThrow(
                    () -> new IllegalArgumentException("found " + Quote.of(text) + ", expected lost, never_arrived or unreachable")));
        }
        return found;
    }
}
