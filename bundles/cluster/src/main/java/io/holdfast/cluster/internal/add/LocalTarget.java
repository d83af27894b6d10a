package io.holdfast.cluster.internal.add;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.ipfs.BlockUpload;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.Lease;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The daemon beside this peer. All blocks of one add go to one daemon: a connector that is being swapped waits for it, and is gone after
 * a bound; what is put then fails.
 */
public final class LocalTarget implements BlockTarget {
    private final Lease<IpfsConnector> daemon;
    private final BlockUpload upload;
    private final boolean areOwn;

    LocalTarget(Lease<IpfsConnector> daemon, BlockUpload upload, boolean areOwn) {
        this.daemon = daemon;
        this.upload = upload;
        this.areOwn = areOwn;
    }

    /**
     * Begins to put blocks.
     *
     * @param daemon closed with the target, or when it takes no uploads
     * @param areOwn whether the blocks are made here; those of others may be of kinds that the daemon takes only one by one
     */
    public static CompletionStage<LocalTarget> open(Lease<IpfsConnector> daemon, boolean areOwn) {
        try {
            CompletableFuture<BlockUpload> begun = areOwn ? daemon.service().upload()
                    : CompletableFuture.completedFuture(BlockUpload.ofEach(daemon.service()::putBlock));
            return begun.handle((upload, e) -> {
                if (e != null) {
                    daemon.close();
                    throw ClusterException.of(e);
                }
                return new LocalTarget(daemon, upload, areOwn);
            });
        } catch (RuntimeException e) {
            daemon.close();
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The connector that gets the blocks. It is held until {@link #close}. */
    IpfsConnector daemon() {
        return daemon.service();
    }

    @Override
    public CompletionStage<Void> put(Cid cid, byte[] data) {
        try {
            return upload.put(cid, ByteBuffer.wrap(data));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public boolean hasCopied() {
        return areOwn;
    }

    @Override
    public CompletionStage<Void> end() {
        return upload.end();
    }

    @Override
    public void close() {
        upload.close();
        daemon.close();
    }
}
