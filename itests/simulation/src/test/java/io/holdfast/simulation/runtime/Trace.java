package io.holdfast.simulation.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What has happened in a history, for its reader. */
public final class Trace {
    private static final int FRAMES = 6;

    private final EventLoop loop;
    private final List<Line> lines = new ArrayList<>();

    /** @param isDetail whether the short form leaves it out */
    private record Line(long at, String text, boolean isDetail) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%8.3f  %s", at / 1000.0, text);
        }
    }

    Trace(EventLoop loop) {
        this.loop = loop;
    }

    public void note(String text) {
        lines.add(new Line(loop.now(), text, false));
    }

    /** Notes a line for the full form only. */
    public void detail(String text) {
        lines.add(new Line(loop.now(), text, true));
    }

    public List<String> full() {
        return lines.stream().map(Line::toString).toList();
    }

    /** The last lines that pass the filter, without details. */
    public List<String> last(int count, Predicate<String> filter) {
        List<Line> chosen = lines.stream().filter(line -> !line.isDetail && filter.test(line.text)).toList();
        return chosen.stream().skip(Math.max(0, chosen.size() - count)).map(Line::toString).toList();
    }

    long fingerprint() {
        return lines.hashCode();
    }

    /** The root cause of an exception, and where it was thrown. */
    public static String describe(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause + Stream.of(cause.getStackTrace()).limit(FRAMES).map(frame -> "\n    at " + frame).collect(Collectors.joining());
    }
}
