package io.holdfast.simulation.history;

import io.holdfast.simulation.Rule;
import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.simulation.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One seeded history: a minute or two of operations and faults, and then a quiet time in which the cluster must settle. */
public final class History {
    private static final long SETTLE_LIMIT = Duration.ofMinutes(30).toMillis();
    private static final int TICK_MILLIS = 1_000;
    private static final int REPORTED_LINES = 60;
    private static final List<String> CHUNKS = List.of("abc", "abd", "ef", "abcg");

    private final long seed;
    private final EventLoop loop;
    private final World world;
    private final Theme theme;
    private final List<Promise> promises = new ArrayList<>();
    private final Oracle oracle;
    private final Client client;
    private final Operator operator;
    private final Faults faults;

    /** @param folder an empty folder */
    public History(long seed, Set<Rule> rules, Path folder, Statistics statistics) {
        this.seed = seed;
        loop = new EventLoop(seed);
        world = new World(loop, rules, folder);
        theme = loop.pick(List.of(Theme.MIXED, Theme.MIXED, Theme.MIXED, Theme.MOVES, Theme.MOVES, Theme.DEPARTURES));
        double sharded = theme == Theme.MOVES ? 0 : loop.pick(List.of(0.0, 0.0, 0.3, 0.8));
        for (String chunks : CHUNKS.subList(0, theme == Theme.MOVES ? 1 : loop.between(1, CHUNKS.size()))) {
            String name = Character.toString('W' + promises.size());
            promises.add(new Promise(Content.of(name, chunks, loop.chance(sharded), world.blocks())));
        }
        oracle = new Oracle(world, promises, statistics);
        client = new Client(world, statistics);
        operator = new Operator(world, client, oracle);
        faults = new Faults(world, oracle, statistics);
    }

    public void run() {
        world.start(oracle);
        // some content is on the IPFS network until the cluster has it; the rest arrives only with an add
        List<Promise> offered = promises.stream().filter(promise -> loop.chance(0.3)).toList();
        world.offerOutside(block -> !oracle.isOwed(block) && offered.stream().anyMatch(some -> some.content.blocks().contains(block)));
        Workload workload = new Workload(theme, world, promises,
                new Workload.Callers(new PinCalls(world, client, oracle), new RequestCalls(loop, client, oracle), operator), faults);
        loop.after(4_000, () -> workload.run(this::stopFaults));
        tick();
        collectGarbage(loop.pick(List.of(300, 5_000, 5_000, 20_000)));
        loop.run();
    }

    private void tick() {
        client.dropDeadConnections();
        oracle.check();
        loop.after(TICK_MILLIS, this::tick);
    }

    private void collectGarbage(int longestPause) {
        loop.pick(world.machines()).daemon().collectGarbage();
        loop.after(loop.between(1, longestPause), () -> collectGarbage(longestPause));
    }

    private void stopFaults() {
        faults.stop();
        loop.trace().note("! faults stop");
        loop.after(loop.between(12_000, 30_000), () -> {
            operator.undrainAll();
            // content that never arrived, or that faults destroyed, could otherwise never get its copies
            world.offerOutside(block -> !oracle.isOwed(block));
            loop.after(Client.AFTERMATH, () -> awaitSettled(new FinalState(world, promises), loop.now() + SETTLE_LIMIT));
        });
    }

    private void awaitSettled(FinalState state, long deadline) {
        Optional<String> flaw = state.flaw();
        if (flaw.isEmpty()) {
            loop.end();
        } else if (loop.now() > deadline) {
            loop.fail("the cluster does not settle: " + flaw.get());
        } else {
            loop.after(5 * TICK_MILLIS, () -> awaitSettled(state, deadline));
        }
    }

    /** The seed, the broken promise and the last steps; empty if the history has passed. */
    public Optional<String> failure() {
        if (loop.failure() == null) {
            return Optional.empty();
        }
        List<String> others = promises.stream().map(Promise::toString).filter(name -> !loop.failure().matches("(?s).*\\b" + name + "\\b.*"))
                .toList();
        boolean isAboutOne = others.size() < promises.size();
        List<String> lines = loop.trace().last(REPORTED_LINES, line -> !isAboutOne || !mentionsOnly(line, others));
        return Optional.of("seed " + seed + ": " + loop.failure() + "\n" + String.join("\n", lines));
    }

    private boolean mentionsOnly(String line, List<String> names) {
        List<String> mentioned = promises.stream().map(Promise::toString).filter(name -> line.matches(".*\\b" + name + "\\b.*")).toList();
        return !mentioned.isEmpty() && names.containsAll(mentioned);
    }

    /** All steps, with the peers' logs. */
    public List<String> trace() {
        return loop.trace().full();
    }

    public long fingerprint() {
        return loop.fingerprint();
    }
}
