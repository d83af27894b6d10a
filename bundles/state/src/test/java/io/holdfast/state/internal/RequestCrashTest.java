package io.holdfast.state.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.spi.store.OrderedStores;
import io.holdfast.testkit.state.TestRequests;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills a process in the middle of changes of pin requests, again and again on the same folder: acknowledged requests are there, and pins,
 * requests and their indexes agree. The number of rounds for each kind of store is {@code holdfast.crash.rounds}.
 */
@Tag("slow")
class RequestCrashTest {
    private static final int ROUNDS = Integer.getInteger("holdfast.crash.rounds", 2);
    private static final int MOST_REQUESTS = 200;

    @TempDir
    Path data;

    @ParameterizedTest
    @EnumSource
    void requestsAndPinsAgree(TestStores kind) throws Exception {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        Set<String> acknowledged = new HashSet<>();
        for (int round = 0; round < ROUNDS; round++) {
            kill(kind, round, 1 + random.nextInt(MOST_REQUESTS), acknowledged);
            OrderedStores stores = kind.start(data);
            try (StoreState state = new StoreState(stores.open("state"))) {
                TestRequests.check(state);
                assertThat(TestRequests.ids(state)).as("seed %d, round %d", seed, round).containsAll(acknowledged);
            } finally {
                kind.stop(stores);
            }
        }
    }

    private void kill(TestStores kind, int round, int enough, Set<String> acknowledged) throws IOException, InterruptedException {
        Process child = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xshare:auto",
                "-XX:TieredStopAtLevel=1", "-Xmx128m", "-cp", System.getProperty("java.class.path"), RequestCrashChild.class.getName(),
                kind.name(), data.toString(), "round" + round).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        int lines = 0;
        try (BufferedReader out = child.inputReader()) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                acknowledged.add(line);
                if (++lines == enough) {
                    // by its handle: Process.destroyForcibly would throw away what is still in the pipe
                    child.toHandle().destroyForcibly();
                }
            }
        } finally {
            child.destroyForcibly().waitFor();
        }
        assertThat(lines).as("acknowledged before the kill").isGreaterThanOrEqualTo(enough);
    }
}
