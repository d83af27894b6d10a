package io.holdfast.simulation.world;

import io.holdfast.spi.consensus.PinsetWriter;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The committed entries of the cluster, and who leads. This is what raft promises, not how it works: {@code consensus-raft} has its own
 * simulation. An entry is committed only while a majority of the members is online.
 */
public final class ReplicatedLog {
    private static final int ELECTION_MILLIS = 1_000;

    private final World world;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Machine> founders;
    private final State pinset;
    /** The share of batches that a healthy member applies late. */
    private final double lateness;
    private Machine leader;

    /** @param members the members from this entry on */
    record Entry(Command command, List<Machine> members) {}

    /** Passes one change to a member's writer. */
    @FunctionalInterface
    interface Command {
        void apply(PinsetWriter writer, long position);
    }

    ReplicatedLog(World world, List<Machine> founders) {
        this.world = world;
        this.founders = List.copyOf(founders);
        this.lateness = world.loop().pick(List.of(0.0, 0.1, 0.4));
        this.pinset = Components.openState(new Disk(world.loop()).mount(world.loop().running()));
        world.loop().after(0, this::elect);
    }

    private void elect() {
        if (leader() == null) {
            leader = hasQuorum() ? world.loop().pick(members().stream().filter(ReplicatedLog::canVote).toList()) : null;
            if (leader != null) {
                world.loop().trace().note(leader + " leads");
            }
        }
        world.loop().after(ELECTION_MILLIS, this::elect);
    }

    private static boolean canVote(Machine member) {
        return member.isOnline() && !member.disk().isFull();
    }

    private boolean hasQuorum() {
        int voters = 0;
        for (Machine member : members()) {
            voters += canVote(member) ? 1 : 0;
        }
        return voters > members().size() / 2;
    }

    /** Null while nobody can commit. */
    public Machine leader() {
        return leader != null && canVote(leader) && hasQuorum() ? leader : null;
    }

    /** The milliseconds until this member applies its next batch. */
    long applyDelay(Machine member) {
        return world.network().delay(member, member) + (world.loop().chance(lateness) ? world.loop().between(0, 1_500) : 0);
    }

    /** Has the members elect a leader again. */
    public void depose() {
        leader = null;
    }

    public List<Machine> members() {
        return membersAt(last());
    }

    List<Machine> membersAt(long position) {
        return position == 0 ? founders : entry(position).members;
    }

    public long last() {
        return entries.size();
    }

    Entry entry(long position) {
        return entries.get((int) position - 1);
    }

    /** The pinset after all committed entries. */
    public State pinset() {
        return pinset;
    }

    void commit(Command command) {
        append(command, members());
    }

    void add(Machine machine) {
        if (!members().contains(machine) && !machine.isRetired()) {
            world.loop().trace().note("log: " + machine + " joins");
            append((writer, at) -> {}, Stream.concat(members().stream(), Stream.of(machine)).toList());
        }
    }

    void remove(Machine machine) {
        if (members().contains(machine)) {
            world.loop().trace().note("log: " + machine + " is removed, and its machine is scrapped");
            append((writer, at) -> {}, members().stream().filter(member -> member != machine).toList());
            machine.retire();
            world.observer().removed(machine);
        }
    }

    private void append(Command command, List<Machine> members) {
        entries.add(new Entry(command, members));
        try (PinsetWriter writer = new PinsetWriter(pinset, changes -> changes.forEach(this::note))) {
            command.apply(writer, last());
            writer.end(last(), false);
        }
        world.running().forEach(peer -> peer.consensus().replicate());
    }

    private void note(PinChange change) {
        world.loop().trace().note("log #" + last() + ": " + world.blocks().name(change.cid()) + " "
                + (change.isRemoval() ? "is removed" : world.describe(change.pin())));
    }
}
