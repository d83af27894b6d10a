package io.holdfast.chaos.content;

import io.holdfast.itest.Distribution;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the system's programs. */
final class Commands {
    private Commands() {}

    /** Runs a program to its end, and fails if the program does. */
    static void run(Object... words) {
        List<String> command = Stream.of(words).map(Object::toString).toList();
        Distribution.Result result = Distribution.get().run(command, Map.of());
        if (result.status() != 0) {
            throw new IllegalStateException(String.join(" ", command) + ": " + result.output());
        }
    }
}
