package io.holdfast.simulation.history;

import io.holdfast.model.Cid;
import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.simulation.world.IpfsDaemon;
import io.holdfast.simulation.world.Machine;
import io.holdfast.simulation.world.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Injects faults. Each one ends by itself after a while, or with {@link #stop}. */
final class Faults {
    private final World world;
    private final EventLoop loop;
    private final Oracle oracle;
    private final Statistics statistics;
    private final Map<String, Runnable> lasting = new LinkedHashMap<>();

    Faults(World world, Oracle oracle, Statistics statistics) {
        this.world = world;
        this.loop = world.loop();
        this.oracle = oracle;
        this.statistics = statistics;
    }

    /** The kinds of faults for this theme. Each takes the machine that it hits. */
    List<Consumer<Machine>> kinds(Theme theme) {
        Consumer<Machine> lag = m -> lasting(m, "lags", () -> m.setLagging(true), () -> m.setLagging(false));
        Consumer<Machine> slowNetwork = m -> lasting(m, "has a slow network", () -> m.setSlow(true), () -> m.setSlow(false));
        Consumer<Machine> noDaemon = m -> lasting(m, "has no daemon", m.daemon()::stop, m.daemon()::start);
        Consumer<Machine> slowFetches = m -> trouble(m, "fetches slowly", IpfsDaemon.Trouble.SLOW_FETCHES);
        Consumer<Machine> slowUnpins = m -> trouble(m, "is slow to unpin", IpfsDaemon.Trouble.SLOW_UNPINS);
        Consumer<Machine> failingUnpins = m -> trouble(m, "fails to unpin", IpfsDaemon.Trouble.FAILING_UNPINS);
        Consumer<Machine> fullDaemon = m -> trouble(m, "has a full daemon", IpfsDaemon.Trouble.FULL);
        return switch (theme) {
            case MOVES -> List.of(lag, lag, slowNetwork, slowUnpins, failingUnpins, failingUnpins, sparing(this::kill),
                    sparing(this::powerLoss), sparing(this::crashInWrite));
            case DEPARTURES -> List.of(lag, slowNetwork, noDaemon, slowFetches, slowFetches, fullDaemon, sparing(this::kill));
            case MIXED -> List.of(lag, slowNetwork, noDaemon, slowFetches, slowUnpins, failingUnpins, fullDaemon, sparing(this::kill),
                    sparing(this::powerLoss), sparing(this::crashInWrite),
                    sparing(m -> lasting(m, "is cut off", () -> m.setCutOff(true), () -> m.setCutOff(false))),
                    sparing(m -> lasting(m, "has a full disk", () -> m.disk().setFull(true), () -> m.disk().setFull(false))),
                    m -> world.log().depose(), this::damage, this::damage, this::damage, this::wipe);
        };
    }

    /** Seldom takes a second peer away, because little happens without a majority. */
    private Consumer<Machine> sparing(Consumer<Machine> fault) {
        return machine -> {
            if (world.machines().stream().allMatch(other -> other.isOnline() && !other.disk().isFull()) || loop.chance(0.25)) {
                fault.accept(machine);
            }
        };
    }

    private void kill(Machine machine) {
        lasting(machine, "is killed", machine::kill, machine::start);
    }

    private void lasting(Machine machine, String what, Runnable begin, Runnable end) {
        String fault = machine + " " + what;
        if (lasting.putIfAbsent(fault, end) == null) {
            statistics.count("fault: a peer " + what);
            loop.trace().note("! " + fault);
            begin.run();
            loop.after(loop.between(100, loop.pick(List.of(1_000, 3_000, 20_000, 20_000, 120_000))), () -> end(fault));
        }
    }

    private void end(String fault) {
        Runnable end = lasting.remove(fault);
        if (end != null) {
            loop.trace().note("! over: " + fault);
            end.run();
        }
    }

    private void trouble(Machine machine, String what, IpfsDaemon.Trouble trouble) {
        lasting(machine, what, () -> machine.daemon().troubles().add(trouble), () -> machine.daemon().troubles().remove(trouble));
    }

    private void powerLoss(Machine machine) {
        lasting(machine, "loses power", machine::losePower, () -> {
            machine.daemon().start();
            machine.start();
        });
    }

    private void crashInWrite(Machine machine) {
        machine.disk().afterNextWrite(loop.chance(0.5) ? () -> powerLoss(machine) : () -> kill(machine));
    }

    /** Alters or deletes a pinned block that has a good copy elsewhere. */
    private void damage(Machine machine) {
        Cid block = loop.pick(machine.daemon().pinnedBlocks().stream().filter(pinned -> oracle.isSpare(machine, pinned)).toList());
        if (block != null) {
            boolean isDeleted = loop.chance(0.5);
            statistics.count("fault: a block is " + (isDeleted ? "deleted" : "altered"));
            loop.trace().note("! " + machine + ": block " + world.blocks().name(block) + (isDeleted ? " is deleted" : " is altered"));
            oracle.destroying(machine, List.of(block));
            if (isDeleted) {
                machine.daemon().delete(block);
            } else {
                machine.daemon().alter(block);
            }
        }
    }

    private void wipe(Machine machine) {
        Set<Cid> blocks = machine.daemon().pinnedBlocks();
        if (blocks.stream().allMatch(block -> oracle.isSpare(machine, block))) {
            lasting(machine, "has its repository wiped", () -> {
                oracle.destroying(machine, blocks);
                machine.daemon().wipe();
            }, machine.daemon()::start);
        }
    }

    /** Ends all faults. */
    void stop() {
        world.machines().forEach(machine -> machine.disk().afterNextWrite(null));
        List.copyOf(lasting.keySet()).forEach(this::end);
    }
}
