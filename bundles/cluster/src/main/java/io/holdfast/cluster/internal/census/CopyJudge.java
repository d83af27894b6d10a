package io.holdfast.cluster.internal.census;

import io.holdfast.model.Pin;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.census.CopyStatus;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.PinCopies;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.copy.CopyRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides which copies of a pin count, and whether the pin is safe. Sharded roots have no copies: see {@link RootJudge}. */
@NullMarked
final class CopyJudge {
    private final List<CensusMember> members;
    private final CopyEvidence evidence;

    CopyJudge(List<CensusMember> members, CopyEvidence evidence) {
        this.members = members;
        this.evidence = evidence;
    }

    PinCopies judge(Pin pin) {
        List<MemberCopy> copies = new ArrayList<>();
        int allocated = 0;
        boolean hasVanished = false;
        for (CensusMember member : members) {
            CopyRecord state = evidence.state(member.peer(), pin.cid());
            if (!pin.remoteFor(member.peer())) {
                PinInfoShort status = evidence.status(member.peer(), pin.cid());
                copies.add(allocatedCopy(member, status, state));
                allocated++;
                hasVanished |= status != null && status.status() == TrackerStatus.UNEXPECTEDLY_UNPINNED;
            } else if (state != null && !state.damage().isEmpty()) {
                copies.add(new MemberCopy(member.peer(), CopyStatus.DAMAGED, state.damage()));
            } else if (state != null && !state.keptFor().isEmpty()) {
                copies.add(new MemberCopy(member.peer(), CopyStatus.KEPT, state.keptFor()));
            }
        }
        boolean namesRemovedPeer = !pin.everywhere() && pin.allocations() != null && pin.allocations().size() > allocated;
        int wanted = Math.max(1, Math.max(pin.options().replicationMin(), allocated - (PinCopies.isMoving(pin) ? 1 : 0)));
        if (allocated < wanted) {
            copies.add(new MemberCopy(null, CopyStatus.UNALLOCATED,
                    "it is allocated to " + allocated + " of the members, expected " + wanted));
        }
        return new PinCopies(pin, safety(copies, wanted, hasVanished || namesRemovedPeer), wanted, copies, null);
    }

    private static MemberCopy allocatedCopy(CensusMember member, @Nullable PinInfoShort info, @Nullable CopyRecord state) {
        if (info == null) {
            return member.health() == CensusMember.Health.DAEMON_DOWN
                    ? new MemberCopy(member.peer(), CopyStatus.DAEMON, "its IPFS daemon does not answer")
                    : new MemberCopy(member.peer(), CopyStatus.AWAY, "the peer does not answer");
        }
        if (state != null && !state.damage().isEmpty()) {
            return new MemberCopy(member.peer(), CopyStatus.DAMAGED, state.damage());
        }
        CopyStatus status = switch (info.status()) {
            case PINNED -> CopyStatus.PINNED;
            case PIN_ERROR, UNEXPECTEDLY_UNPINNED, CLUSTER_ERROR -> CopyStatus.FAILED;
            case PIN_QUEUED -> member.health() == CensusMember.Health.FULL ? CopyStatus.FULL : CopyStatus.PINNING;
            case PINNING -> CopyStatus.PINNING;
            case UNDEFINED, SHARDED, REMOTE, UNPINNED, UNPINNING, UNPIN_QUEUED, UNPIN_ERROR -> CopyStatus.BEHIND;
        };
        return new MemberCopy(member.peer(), status, status == CopyStatus.PINNED ? "" : info.error());
    }

    /** @param hasLostCopy whether a copy is gone that the keepers have no record of */
    private static Safety safety(List<MemberCopy> copies, int wanted, boolean hasLostCopy) {
        int whole = 0;
        for (MemberCopy copy : copies) {
            whole += copy.status().isWhole() ? 1 : 0;
        }
        if (whole > 0) {
            return whole >= wanted ? Safety.SAFE : Safety.SHORT;
        }
        if (copies.stream().anyMatch(copy -> copy.status() == CopyStatus.AWAY || copy.status() == CopyStatus.DAEMON)) {
            return Safety.UNREACHABLE;
        }
        return hasLostCopy || copies.stream().anyMatch(copy -> copy.status() == CopyStatus.DAMAGED) ? Safety.LOST : Safety.NEVER_ARRIVED;
    }
}
