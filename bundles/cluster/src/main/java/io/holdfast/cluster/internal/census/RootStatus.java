package io.holdfast.cluster.internal.census;

import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.PinCopies;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Puts the status of a root's worst shard in the place of {@code sharded}. */
@NullMarked
final class RootStatus {
    private RootStatus() {}

    /** The peers that lack the shard show why. If nobody has the shard, all others show its most urgent reason. */
    static GlobalPinInfo of(GlobalPinInfo info, PinCopies root) {
        Optional<MemberCopy> forAll = root.shortages().stream().filter(copy -> root.holders().isEmpty())
                .min(Comparator.comparing(MemberCopy::status));
        Map<PeerId, PinInfoShort> peers = new HashMap<>(info.peerMap());
        peers.replaceAll((peer, said) -> said.status() != TrackerStatus.SHARDED ? said
                : root.on(peer).filter(root.shortages()::contains).or(() -> forAll).map(copy -> of(said, copy, root)).orElse(said));
        return new GlobalPinInfo(info.cid(), info.name(), info.allocations(), info.origins(), info.created(), info.metadata(), peers);
    }

    private static PinInfoShort of(PinInfoShort said, MemberCopy copy, PinCopies root) {
        TrackerStatus status = switch (copy.status()) {
            case DAMAGED, FAILED, UNALLOCATED -> TrackerStatus.PIN_ERROR;
            case AWAY, DAEMON -> TrackerStatus.CLUSTER_ERROR;
            case FULL, BEHIND -> TrackerStatus.PIN_QUEUED;
            case PINNING -> TrackerStatus.PINNING;
            case KEPT, PINNED -> TrackerStatus.SHARDED;
        };
        return PinInfoShort.of(status, said.timestamp(), status.isError() ? "shard " + root.shard() + ": " + copy.detail() : "")
                .by(said.peername(), said.ipfsPeerId(), said.ipfsAddresses());
    }
}
