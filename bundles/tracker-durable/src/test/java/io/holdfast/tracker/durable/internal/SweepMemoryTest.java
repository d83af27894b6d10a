package io.holdfast.tracker.durable.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The daemon's list, in no order and larger than the heap, is compared with a pinset as large, exactly. The number of pins is
 * {@code holdfast.sweep.pins}; the heap is the same for any.
 */
@Timeout(1200)
@Tag("slow")
class SweepMemoryTest {
    private static final int PINS = Integer.getInteger("holdfast.sweep.pins", 1_000_000);

    @TempDir
    Path data;

    @Test
    void whatDoesNotFitIntoTheHeapIsCompared() throws Exception {
        Process child = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xshare:auto",
                "-XX:+UseSerialGC", "-Xmx40m", "-XX:+ExitOnOutOfMemoryError", "-cp", System.getProperty("java.class.path"), SweepChild.class.getName(),
                data.toString(), Integer.toString(PINS)).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        List<String> said;
        try (BufferedReader out = child.inputReader()) {
            said = out.lines().filter(line -> line.startsWith("first:") || line.startsWith("second:")).toList();
        } finally {
            child.destroyForcibly().waitFor();
        }
        int extra = PINS / 10;
        int listed = PINS + extra - (PINS + extra + 999) / 1000;
        // what was never known and is not there is pinned without a word; what was known and is gone is told
        assertThat(said).containsExactly("first: DONE, listed " + listed + ", compared " + PINS + ", found 0",
                "second: DONE, listed " + listed + ", compared " + PINS + ", found " + (PINS + 999) / 1000);
        try (Stream<Path> files = Files.list(data)) {
            assertThat(files.map(f -> f.getFileName().toString())).noneMatch(f -> f.startsWith("pins-of-ipfs"));
        }
    }
}
