package io.holdfast.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs Jazzer on one target after the other, each in its own JVM with the heap and the stack of a small node. */
class JazzerIT {
    private static final int SECONDS = Integer.getInteger("holdfast.fuzz.seconds", 60);

    @ParameterizedTest
    @MethodSource("io.holdfast.fuzz.FuzzTargets#selected")
    void findsNothing(String name) throws IOException, InterruptedException {
        List<byte[]> seeds = FuzzTargets.named(name).seeds();
        Path folder = Path.of("target", "jazzer", name).toAbsolutePath();
        Path corpus = Files.createDirectories(folder.resolve("corpus"));
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(corpus.resolve("seed-" + i), seeds.get(i));
        }
        Path log = folder.resolve("jazzer.log");
        Process jazzer = command(name).directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertThat(jazzer.waitFor()).as("Jazzer's exit code; see %s", log).isZero();
        } finally {
            jazzer.destroyForcibly();
        }
        assertThat(log).content(ISO_8859_1).containsPattern("Done \\d+ runs");
    }

    /** Findings go into the corpus, so the next run repeats them first. */
    private static ProcessBuilder command(String name) {
        return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx236m", "-Xss512k", "-XX:+UseSerialGC", "-XX:-OmitStackTraceInFastThrow", "-Dholdfast.fuzz.target=" + name,
                "-cp", System.getProperty("java.class.path"), "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + FuzzTargets.class.getName(), "--instrumentation_includes=io.holdfast.**",
                "--instrumentation_excludes=io.holdfast.fuzz.**", "--custom_hook_includes=io.holdfast.**",
                "--disabled_hooks=com.code_intelligence.jazzer.sanitizers.RegexRoadblocks",
                "-max_total_time=" + SECONDS, "-max_len=20000", "-timeout=30", "-artifact_prefix=corpus/", "corpus");
    }
}
