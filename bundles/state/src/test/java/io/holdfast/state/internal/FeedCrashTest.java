package io.holdfast.state.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.spi.state.ChangeCursor;
import io.holdfast.spi.state.ChangePage;
import io.holdfast.spi.state.ChangedPin;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.store.OrderedStores;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills a process in the middle of its writes, again and again on the same folder: the feed has exactly the changes that the pins have. The
 * number of rounds for each kind of store is {@code holdfast.crash.rounds}.
 */
@Tag("slow")
class FeedCrashTest {
    private static final int ROUNDS = Integer.getInteger("holdfast.crash.rounds", 2);
    private static final int MOST_WRITES = 1000;

    @TempDir
    Path data;

    @ParameterizedTest
    @EnumSource
    void pinsAndFeedAgree(TestStores kind) throws Exception {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        ChangeCursor begin = null;
        for (int round = 0; round < ROUNDS; round++) {
            kill(kind, 1 + random.nextInt(MOST_WRITES));
            OrderedStores stores = kind.start(data);
            try (StoreState state = new StoreState(stores.open("state"))) {
                ChangeCursor last = state.lastChange().orElseThrow();
                begin = begin == null ? new ChangeCursor(last.feed(), 0) : begin;
                check(state, begin, "seed " + seed + ", round " + round);
            } finally {
                kind.stop(stores);
            }
        }
    }

    private void kill(TestStores kind, int enough) throws IOException, InterruptedException {
        Process child = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xshare:auto",
                "-XX:TieredStopAtLevel=1", "-Xmx128m", "-cp", System.getProperty("java.class.path"), FeedCrashChild.class.getName(),
                kind.name(), data.toString()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        int lines = 0;
        try (BufferedReader out = child.inputReader()) {
            while (lines < enough && out.readLine() != null) {
                lines++;
            }
        } finally {
            child.destroyForcibly().waitFor();
        }
        assertThat(lines).isEqualTo(enough);
    }

    private static void check(StoreState state, ChangeCursor begin, String when) {
        Map<Cid, Pin> pins = new HashMap<>();
        List<ChangedPin> expected = new ArrayList<>();
        for (long position = 1; position <= state.position(); position++) {
            for (PinChange change : FeedCrashChild.changes(position)) {
                expected.add(ChangedPin.of(change.cid(), pins.get(change.cid())));
                pins.put(change.cid(), change.pin());
            }
        }
        List<ChangedPin> found = new ArrayList<>();
        ChangePage page = state.changesAfter(begin, 1000).orElseThrow();
        while (!page.changes().isEmpty()) {
            found.addAll(page.changes());
            page = state.changesAfter(page.end(), 1000).orElseThrow();
        }
        assertThat(found).as(when).isEqualTo(expected);
        pins.forEach((cid, pin) -> assertThat(state.get(cid).map(Pin::everywhere)).as("%s, %s", cid, when)
                .isEqualTo(java.util.Optional.ofNullable(pin).map(Pin::everywhere)));
    }
}
