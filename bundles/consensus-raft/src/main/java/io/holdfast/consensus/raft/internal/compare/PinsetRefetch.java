package io.holdfast.consensus.raft.internal.compare;

import io.holdfast.consensus.raft.internal.former.FormerPinsets;
import io.holdfast.model.PeerId;
import io.holdfast.spi.state.State;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces this peer's pinset with another member's. The peer is suspended until that is done, so the old pinset no longer changes and
 * is saved whole. Not thread-safe.
 */
@NullMarked
final class PinsetRefetch {
    private final ComparedMember member;
    private final State state;
    private final FormerPinsets former;
    private final List<PeerId> sources;
    private boolean saved;

    /** @param sources the members to fetch from; if none of them is a member any more, any member will do */
    PinsetRefetch(ComparedMember member, State state, FormerPinsets former, List<PeerId> sources) {
        this.member = member;
        this.state = state;
        this.former = former;
        this.sources = sources;
    }

    /** Blocks for the transfer. Safe to repeat after a failure. */
    void attempt() throws IOException {
        if (!saved) {
            former.save(state);
            saved = true;
        }
        fetch();
        // before the peer resumes: pins that clients remove from then on need no confirmation
        former.compareWith(state);
    }

    private void fetch() throws IOException {
        List<PeerId> members = member.others();
        List<PeerId> preferred = sources.stream().filter(members::contains).toList();
        IOException failure = new IOException("no member with the right pinset is connected");
        for (PeerId source : preferred.isEmpty() ? members : preferred) {
            try {
                if (member.connected().contains(source)) {
                    member.replaceState(source);
                    return;
                }
            } catch (IOException e) {
                failure = new IOException(source + ": " + e.getMessage(), e);
            }
        }
        throw failure;
    }
}
