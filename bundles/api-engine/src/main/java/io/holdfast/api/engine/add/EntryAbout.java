package io.holdfast.api.engine.add;

import io.holdfast.api.engine.Query;
import io.holdfast.model.ClusterException;
import java.time.DateTimeException;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What kubo's clients say of an entry in the name of its part: {@code file?mode=0644&mtime=1700000000&mtime-nsecs=5}. Source: boxo, files.
 *
 * @param mode     the low 12 bits of its POSIX mode; 0 = not said
 * @param modified null = not said
 */
@NullMarked
public record EntryAbout(int mode, @Nullable Instant modified) {
    static final EntryAbout NOTHING = new EntryAbout(0, null);
    private static final int PERMISSIONS = 0777;
    /** Go's bits for setuid, setgid and sticky, which lie elsewhere than in POSIX. */
    private static final int[][] SPECIAL = {{1 << 23, 04000}, {1 << 22, 02000}, {1 << 20, 01000}};

    /** @throws IllegalArgumentException names what was found and what was expected */
    static EntryAbout of(String name) {
        int at = name.indexOf('?');
        if (at < 0) {
            return NOTHING;
        }
        Query said;
        try {
            said = Query.parse(name.substring(at + 1));
        } catch (ClusterException.Invalid e) {
            throw new IllegalArgumentException("the name of a part cannot be read: " + e.getMessage(), e);
        }
        String seconds = said.get("mtime");
        return new EntryAbout(mode(said.get("mode")), seconds.isEmpty() ? null : time(seconds, said.get("mtime-nsecs")));
    }

    private static Instant time(String seconds, String nanos) {
        try {
            return Instant.ofEpochSecond(number("mtime", seconds, 10), number("mtime-nsecs", nanos, 10));
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException("a part has the mtime '" + seconds + "' and the mtime-nsecs '" + nanos + "', expected "
                    + Instant.MIN.getEpochSecond() + " to " + Instant.MAX.getEpochSecond() + " seconds in all", e);
        }
    }

    private static int mode(String text) {
        long bits = number("mode", text, 8);
        int mode = (int) (bits & PERMISSIONS);
        for (int[] special : SPECIAL) {
            mode |= (bits & special[0]) != 0 ? special[1] : 0;
        }
        return mode;
    }

    private static long number(String what, String text, int radix) {
        try {
            return text.isEmpty() ? 0 : Long.parseLong(text, radix);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "a part has the " + what + " '" + text + "', expected " + (radix == 8 ? "an octal" : "a") + " number", e);
        }
    }
}
