package io.holdfast.simulation;

import io.holdfast.simulation.history.SeedRunner;
import io.holdfast.simulation.runtime.SimulationLoader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs seeded histories of a cluster. The README of this module says what they contain. For one thread. */
final class Simulation {
    private final BiFunction<Long, Set<String>, Map<String, Object>> runner;

    /**
     * The end of one history.
     *
     * @param failure the seed, the broken promise and the last steps; empty if the history has passed
     * @param counts  how often each kind of call and fault has occurred
     * @param trace   all steps, with the peers' logs
     */
    record Result(Optional<String> failure, long fingerprint, Map<String, Long> counts, Supplier<List<String>> trace) {}

    @SuppressWarnings("unchecked")
    Simulation() {
        try {
            runner = (BiFunction<Long, Set<String>, Map<String, Object>>) new SimulationLoader().loadClass(SeedRunner.class.getName())
                    .getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the simulation does not load", e);
        }
    }

    @SuppressWarnings("unchecked")
    Result run(long seed, Rule... without) {
        Map<String, Object> result = runner.apply(seed, Stream.of(without).map(Rule::name).collect(Collectors.toSet()));
        return new Result((Optional<String>) result.get("failure"), (Long) result.get("fingerprint"),
                (Map<String, Long>) result.get("counts"), (Supplier<List<String>>) result.get("trace"));
    }
}
