package io.holdfast.simulation.history;

import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.simulation.world.Machine;
import io.holdfast.simulation.world.Peer;
import io.holdfast.simulation.world.World;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.placement.Placement;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Drains, rebalances, joins and removes peers. */
final class Operator {
    private static final int MAX_MEMBERS = 5;

    private final World world;
    private final EventLoop loop;
    private final Client client;
    private final Oracle oracle;
    private final Set<Machine> leaving = new LinkedHashSet<>();

    Operator(World world, Client client, Oracle oracle) {
        this.world = world;
        this.loop = world.loop();
        this.client = client;
        this.oracle = oracle;
    }

    private static Placement placement(Cluster cluster) {
        return cluster.placement().orElseThrow();
    }

    void drain() {
        Machine machine = loop.pick(world.log().members());
        client.call(client.anyPeer(), "drain " + machine, cluster -> placement(cluster).drain(machine.id(), true));
        loop.after(loop.between(500, 60_000), () -> undrain(client.anyPeer(), machine));
    }

    private void undrain(Peer via, Machine machine) {
        client.call(via, "undrain " + machine, cluster -> placement(cluster).drain(machine.id(), false));
    }

    void rebalance() {
        client.call(client.anyPeer(), "rebalance", cluster -> placement(cluster).rebalance());
    }

    void join() {
        if (world.machines().size() < MAX_MEMBERS) {
            Machine machine = world.addMachine();
            machine.start();
            client.call(client.anyPeer(), "join " + machine, cluster -> cluster.peerAdd(machine.id()));
        }
    }

    /** Removes a member, dead or alive. Often a second one follows at once, and sometimes the operator thinks again. */
    void remove() {
        removeOne();
        if (loop.chance(0.5)) {
            loop.after(loop.between(0, loop.pick(List.of(20, 1_500))), this::removeOne);
        }
    }

    private void removeOne() {
        List<Machine> staying = world.log().members().stream().filter(member -> !leaving.contains(member)).toList();
        Peer via = client.anyPeer();
        if (via == null || staying.size() <= (loop.chance(0.2) ? 1 : 2)) {
            return;
        }
        Machine machine = loop.pick(staying);
        leaving.add(machine);
        oracle.leaving(machine, machine.answersPromptly() && via.machine().answersPromptly());
        client.call(via, "remove " + machine, cluster -> cluster.peerRemove(machine.id()));
        if (loop.chance(0.25)) {
            loop.after(loop.between(100, 10_000), () -> {
                leaving.remove(machine);
                undrain(client.anyPeer(), machine);
            });
        }
    }

    /** Ends all drains and departures, so that each member may hold pins. */
    void undrainAll() {
        world.log().members().forEach(member -> undrain(member.peer(), member));
    }
}
