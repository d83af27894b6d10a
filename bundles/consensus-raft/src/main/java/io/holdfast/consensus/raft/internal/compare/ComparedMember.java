package io.holdfast.consensus.raft.internal.compare;

import io.holdfast.model.PeerId;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** What the comparison needs of the raft member that it runs in. */
@NullMarked
public interface ComparedMember {
    /** The other members. Does not block. */
    List<PeerId> others();

    /** Those of them that raft is connected to. */
    Set<PeerId> connected();

    /** False while this peer is joining. Does not block. */
    boolean isMember();

    boolean leads();

    /** Whether this peer has a leader, and has applied an entry of its term. */
    boolean isCaughtUp();

    /**
     * Samples the State's digest between two entries.
     *
     * @param alone whether to forget all earlier samples
     */
    void sample(boolean alone);

    /** Stops applying entries, leading, taking changes and handing out snapshots. The peer keeps its log and its vote. */
    void suspend(String why);

    /** While suspended, replaces the State with this member's. Blocks for the transfer. */
    void replaceState(PeerId source) throws IOException;

    /** Ends the suspension. */
    void resume();
}
