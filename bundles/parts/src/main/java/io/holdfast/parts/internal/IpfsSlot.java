package io.holdfast.parts.internal;

import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.exchange.BlockSource;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.transfer.ContentTransfers;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.osgi.framework.BundleContext;
import org.osgi.util.tracker.ServiceTracker;

/** The IpfsConnector part. It hands out a {@link GuardedConnector}, so no tracker can unpin past the keeper. */
@NullMarked
final class IpfsSlot extends Slot<IpfsConnector> {

    private final Part<CopyKeeper> keeper;
    private final ServiceTracker<ContentTransfers, ContentTransfers> transfers;

    IpfsSlot(BundleContext context, Timing timing, Part<CopyKeeper> keeper) {
        super(PartKind.IPFS, IpfsConnector.class, PartKind.IPFS.text(), context, timing);
        this.keeper = keeper;
        this.transfers = new ServiceTracker<>(context, ContentTransfers.class, null);
        transfers.open();
    }

    @Override
    IpfsConnector wrap(IpfsConnector raw) {
        return new GuardedConnector(raw, keeper, this::oldStores);
    }

    private Optional<BlockSource> oldStores() {
        ContentTransfers service = transfers.getService();
        Holder<IpfsConnector> serving = current();
        return service == null || serving == null ? Optional.empty() : service.oldStores(Variants.variant(serving.ref));
    }

    @Override
    void letGo(Holder<IpfsConnector> old, Holder<IpfsConnector> successor) {
        super.letGo(old, successor);
        ((GuardedConnector) old.service).retire();
    }

    @Override
    void close() {
        super.close();
        transfers.close();
    }
}
