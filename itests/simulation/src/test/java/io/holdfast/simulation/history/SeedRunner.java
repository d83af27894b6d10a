package io.holdfast.simulation.history;

import io.holdfast.simulation.Rule;
import io.holdfast.simulation.runtime.SimulationLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs histories inside the {@link SimulationLoader}. Only the JDK's types pass between it and the tests. */
public final class SeedRunner implements BiFunction<Long, Set<String>, Map<String, Object>> {

    /** Runs the history of this seed without these {@link Rule}s. The result has the fields of {@code Simulation.Result}. */
    @Override
    public Map<String, Object> apply(Long seed, Set<String> without) {
        Set<Rule> rules = EnumSet.allOf(Rule.class);
        rules.removeIf(rule -> without.contains(rule.name()));
        Statistics statistics = new Statistics();
        try {
            Path folder = Files.createTempDirectory("holdfast-simulation");
            try {
                History history = new History(seed, rules, folder, statistics);
                history.run();
                Supplier<List<String>> trace = history::trace;
                return Map.of("failure", history.failure(), "fingerprint", history.fingerprint(), "counts", statistics.counts(), "trace",
                        trace);
            } finally {
                delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
