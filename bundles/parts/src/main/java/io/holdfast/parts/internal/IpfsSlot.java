package io.holdfast.parts.internal;

import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.Part;
import org.jspecify.annotations.NullMarked;
import org.osgi.framework.BundleContext;

/** The IpfsConnector part. It hands out a {@link GuardedConnector}, so no tracker can unpin past the keeper. */
@NullMarked
final class IpfsSlot extends Slot<IpfsConnector> {

    private final Part<CopyKeeper> keeper;

    IpfsSlot(BundleContext context, Timing timing, Part<CopyKeeper> keeper) {
        super(PartKind.IPFS, IpfsConnector.class, PartKind.IPFS.text(), context, timing);
        this.keeper = keeper;
    }

    @Override
    IpfsConnector wrap(IpfsConnector raw) {
        return new GuardedConnector(raw, keeper);
    }
}
