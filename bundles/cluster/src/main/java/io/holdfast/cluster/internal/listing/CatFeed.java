package io.holdfast.cluster.internal.listing;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.stream.Feed;
import io.holdfast.unixfs.BlockSource;
import io.holdfast.unixfs.FileReader;
import io.holdfast.unixfs.MalformedBlockException;
import io.holdfast.unixfs.UnixFs;
import io.holdfast.unixfs.UnixFsNode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** The bytes of a file, block by block, whoever serves as the daemon meanwhile. */
public final class CatFeed implements Feed<ByteBuffer> {
    private final CompletionStage<Cid> file;
    private final CompletionStage<FileReader> reader;
    private final Set<CompletableFuture<ByteBuffer>> underWay = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    /** @param onMiss runs for each block that the daemon lacks, or has only damaged */
    public CatFeed(Part<IpfsConnector> ipfs, CompletionStage<Cid> file, Runnable onMiss) {
        this.file = file;
        BlockSource blocks = cid -> watched(ipfs.call(c -> c.getLocalBlock(cid)).toCompletableFuture()).exceptionallyCompose(e -> {
            if (!(ClusterException.of(e) instanceof ClusterException.NotFound)) {
                return CompletableFuture.failedFuture(e);
            }
            onMiss.run();
            return watched(ipfs.call(c -> c.getBlock(cid)).toCompletableFuture());
        });
        reader = file.thenCompose(cid -> UnixFs.resolve(blocks, cid, ""))
                .thenApply(node -> new FileReader(blocks, file(node), 0, Long.MAX_VALUE));
    }

    private CompletableFuture<ByteBuffer> watched(CompletableFuture<ByteBuffer> block) {
        underWay.add(block);
        block.whenComplete((bytes, e) -> underWay.remove(block));
        if (isClosed) {
            block.cancel(true);
        }
        return block;
    }

    private static UnixFsNode.File file(UnixFsNode node) {
        if (node instanceof UnixFsNode.File file) {
            return file;
        }
        throw new ClusterException.Invalid(node.cid() + " is not a file: found a " + node.kind());
    }

    @Override
    public CompletionStage<List<ByteBuffer>> next(int max) {
        return reader.thenCompose(FileReader::next).thenApply(b -> b == null ? List.<ByteBuffer>of() : List.of(b))
                .exceptionallyCompose(e -> CompletableFuture.failedFuture(explained(e)));
    }

    private static ClusterException explained(Throwable e) {
        Throwable cause = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
        if (cause instanceof UnixFs.NoSuchPathException) {
            return new ClusterException.NotFound(cause.getMessage());
        }
        return cause instanceof MalformedBlockException ? new ClusterException.Refused(cause.getMessage()) : ClusterException.of(cause);
    }

    @Override
    public void close() {
        // whoever has left waits for nothing: the daemon may stop looking
        isClosed = true;
        file.toCompletableFuture().cancel(true);
        reader.thenAccept(FileReader::close);
        underWay.forEach(block -> block.cancel(true));
    }
}
