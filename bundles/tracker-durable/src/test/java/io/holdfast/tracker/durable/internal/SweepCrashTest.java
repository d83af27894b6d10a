package io.holdfast.tracker.durable.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills a process in the middle of comparing and recovering, again and again on the same folder; at the end the daemon has every pin of
 * the pinset and every status is right. The number of rounds for each kind of store is {@code holdfast.crash.rounds}.
 */
@Timeout(1200)
@Tag("slow")
class SweepCrashTest {
    private static final int ROUNDS = Integer.getInteger("holdfast.crash.rounds", 3);
    private static final int LONGEST_MS = 400;

    @TempDir
    Path data;

    @ParameterizedTest
    @EnumSource
    void killingTheProcessLosesNoPin(TestStores kind) throws Exception {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        for (int round = 0; round < ROUNDS; round++) {
            Process child = child(kind, seed + round, "storm");
            try (BufferedReader out = child.inputReader()) {
                assertThat(out.lines().anyMatch("begun"::equals)).as("begun, seed %s, round %s", seed, round).isTrue();
                child.waitFor(random.nextInt(LONGEST_MS), TimeUnit.MILLISECONDS);
            } finally {
                child.destroyForcibly().waitFor();
            }
        }
        Process last = child(kind, seed, "settle");
        try (BufferedReader out = last.inputReader()) {
            // the log goes there, too
            assertThat(out.lines().anyMatch("settled"::equals)).as("settled, seed %s", seed).isTrue();
        } finally {
            last.destroyForcibly().waitFor();
        }
    }

    private Process child(TestStores kind, long seed, String what) throws Exception {
        return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xshare:auto",
                "-XX:TieredStopAtLevel=1", "-Xmx128m", "-cp", System.getProperty("java.class.path"), SweepCrashChild.class.getName(),
                kind.name(), data.toString(), Long.toString(seed), what).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }
}
