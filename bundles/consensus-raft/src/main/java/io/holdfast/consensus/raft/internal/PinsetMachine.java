package io.holdfast.consensus.raft.internal;

import io.holdfast.spi.consensus.PinsetListener;
import io.holdfast.spi.consensus.PinsetWriter;
import io.holdfast.spi.state.State;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import org.jgroups.protocols.raft.LogEntry;

/**
 * Applies commands to a State: all that was committed at once in as few writes as possible, which are not synced, since the log is what a restart goes on from.
 * The log must keep what the State has not made durable yet.
 */
final class PinsetMachine implements BatchMachine {
    private final State state;
    private final PinsetListener told;
    private final LongConsumer reached;
    private final ClaimSupport claims = new ClaimSupport();

    /** @param told is told what was applied, in order */
    PinsetMachine(State state, PinsetListener told) {
        this(state, told, position -> { });
    }

    /**
     * One that also tells how far it is.
     *
     * @param reached is given each position, after {@code told} was called
     */
    PinsetMachine(State state, PinsetListener told, LongConsumer reached) {
        this.state = state;
        this.told = told;
        this.reached = reached;
    }

    ClaimSupport claims() {
        return claims;
    }

    @Override
    public long position() {
        return state.position();
    }

    @Override
    public void apply(long first, List<LogEntry> entries) {
        long last = first + entries.size() - 1;
        long position = state.position();
        if (position >= last) {
            return;
        }
        if (position < first - 1) {
            // the State was opened again in the middle of being replaced
            recover(first - 1);
            position = state.position();
        }
        if (position < first - 1) {
            throw new IllegalStateException("the state stands at entry " + position + ", and cannot go on at " + first);
        }
        try (PinsetWriter writer = new PinsetWriter(state, told::applied)) {
            for (long at = Math.max(position + 1, first); at <= last; at++) {
                LogEntry e = entries.get((int) (at - first));
                if (e.command() != null && !Command.isNothing(e.command(), e.offset(), e.length())) {
                    Command.apply(e.command(), e.offset(), e.length(), writer, at);
                    if (Command.kind(e.command(), e.offset(), e.length()) == ClaimCommand.KIND) {
                        claims.used(writer, at);
                    }
                }
            }
            writer.end(last, false);
        }
        reached.accept(last);
    }

    @Override
    public void install(Runnable commit) {
        OptionalLong next = state.staged();
        state.install(commit);
        claims.read(state);
        told.replaced();
        next.ifPresent(reached);
    }

    @Override
    public void recover(long first) {
        OptionalLong staged = state.staged();
        if (staged.isEmpty()) {
            return;
        }
        if (state.position() < first && staged.getAsLong() >= first) {
            install(() -> { });
        } else {
            // it was never wanted, or is there already
            state.discard();
        }
    }
}
