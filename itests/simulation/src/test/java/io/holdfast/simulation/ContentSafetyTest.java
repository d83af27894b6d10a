package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the histories of consecutive seeds. {@code -Dholdfast.simulation.histories} sets their number, and
 * {@code -Dholdfast.simulation.seed} the first one. A single history prints all its steps.
 */
@Tag("slow")
class ContentSafetyTest {
    private static final int HISTORIES = Integer.getInteger("holdfast.simulation.histories", 150);
    private static final long FIRST_SEED = Long.getLong("holdfast.simulation.seed", 1);
    private static final int REPORTED_FAILURES = 3;
    /** Without any one rule, more than one history in twenty loses content. */
    private static final int SEARCHED_HISTORIES = 1_000;

    private static final Simulation SIMULATION = new Simulation();

    @Test
    void claimedContentSurvivesAndGetsItsCopies() {
        List<String> failures = new ArrayList<>();
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES && failures.size() < REPORTED_FAILURES; seed++) {
            Simulation.Result result = SIMULATION.run(seed);
            result.failure().ifPresent(failures::add);
            result.counts().forEach((what, count) -> counts.merge(what, count, Long::sum));
            if (HISTORIES == 1) {
                result.trace().get().forEach(System.out::println);
            }
        }
        counts.forEach((what, count) -> System.out.printf(Locale.ROOT, "%9d  %s%n", count, what));

        assertThat(failures).withFailMessage(() -> String.join("\n\n", failures)).isEmpty();
        if (HISTORIES >= 100) {
            assertThat(counts).as("the histories reach each operation").containsKeys("add acknowledged", "add-sharded acknowledged",
                    "pin acknowledged", "patch acknowledged", "import acknowledged", "update acknowledged", "unpin acknowledged",
                    "unpin-replaced acknowledged", "restore acknowledged", "request acknowledged", "replace-request acknowledged",
                    "remove-request acknowledged", "drain acknowledged", "rebalance acknowledged", "join acknowledged",
                    "living peers removed", "copies of claimed content released");
        }
    }

    @ParameterizedTest
    @EnumSource(Rule.class)
    void contentIsLostWithout(Rule rule) {
        Optional<Long> losing = LongStream.rangeClosed(1, SEARCHED_HISTORIES).boxed()
                .filter(seed -> SIMULATION.run(seed, rule).failure().filter(failure -> failure.contains(" is lost: ")).isPresent())
                .findFirst();

        assertThat(losing).as("a history that loses content").isPresent();
        assertThat(SIMULATION.run(losing.orElseThrow()).failure()).as("the same seed with all rules").isEmpty();
    }

    @Test
    void aSeedDeterminesItsHistory() {
        List<Long> first = LongStream.rangeClosed(1, 8).mapToObj(seed -> SIMULATION.run(seed).fingerprint()).toList();
        List<Long> again = LongStream.rangeClosed(1, 8).mapToObj(seed -> SIMULATION.run(seed).fingerprint()).toList();

        assertThat(again).isEqualTo(first).doesNotHaveDuplicates();
    }
}
