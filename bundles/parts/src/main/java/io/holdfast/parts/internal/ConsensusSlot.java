package io.holdfast.parts.internal;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.consensus.Consensus;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Consensus part. While this peer shares a raft cluster with others, only raft may serve: another consensus would accept changes that
 * the cluster never sees, and the peer could not return.
 */
@NullMarked
final class ConsensusSlot extends Slot<Consensus> {
    private static final Logger LOG = LoggerFactory.getLogger(ConsensusSlot.class);
    private static final String RAFT = "raft";
    private static final String HOW_TO_LEAVE = "To leave the cluster, run holdfast exec 'rm <this peer>' while raft serves."
            + " If the other members are lost for good, see \"Majority lost\" in docs/operating.md";

    private final RaftMembership membership;
    /** The refused variant that the log named last. Guarded by the switching lock. */
    private String logged = RAFT;

    ConsensusSlot(BundleContext context, Timing timing, RaftMembership membership) {
        super(PartKind.CONSENSUS, Consensus.class, PartKind.CONSENSUS.text(), context, timing);
        this.membership = membership;
    }

    /** Says why this variant must not serve; empty if it may. */
    Optional<String> refusal(String variant) {
        if (variant.equals(RAFT) || !membership.hasOtherMembers()) {
            return Optional.empty();
        }
        return Optional.of("consensus: found " + (variant.isEmpty() ? "no section consensus.raft" : "'" + variant + "'")
                + ", expected 'raft': this peer is a member of a raft cluster, and another consensus would split it off. " + HOW_TO_LEAVE);
    }

    @Override
    void choose(@Nullable String variant) {
        if (variant != null && candidates.has(variant)) {
            refusal(variant).ifPresent(why -> {
                throw new ClusterException.Refused(why);
            });
        }
        super.choose(variant);
    }

    @Override
    @Nullable
    ServiceReference<Consensus> best() {
        if (!membership.hasOtherMembers()) {
            return super.best();
        }
        String wanted = candidates.wanted();
        if (!wanted.equals(logged)) {
            logged = wanted;
            refusal(wanted).ifPresent(why -> LOG.error("{}. This peer keeps raft", why));
        }
        return candidates.best(ConsensusSlot::isRaft);
    }

    /** Checks again after raft has stopped, because a peer may have joined during the swap. */
    @Override
    @Nullable
    Consensus obtain(ServiceReference<Consensus> ref) {
        return isRaft(ref) || !membership.hasOtherMembers() ? super.obtain(ref) : null;
    }

    private static boolean isRaft(ServiceReference<Consensus> ref) {
        return Variants.variant(ref).equals(RAFT) && Variants.irreplaceable(ref);
    }

    @Override
    String awaited() {
        if (!membership.hasOtherMembers()) {
            return super.awaited();
        }
        return candidates.all().stream().anyMatch(ConsensusSlot::isRaft) ? "" : RAFT;
    }

    @Override
    String alternative() {
        return membership.hasOtherMembers() ? ". Another consensus would split this peer off its raft cluster. " + HOW_TO_LEAVE : "";
    }
}
