package io.holdfast.spi.copy;

import io.holdfast.model.Cid;
import io.holdfast.spi.exchange.BlockSource;
import io.holdfast.spi.ipfs.IpfsConnector;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Reads a block that may still be in the store of an old connector. */
@NullMarked
final class OldStoreRead {
    private OldStoreRead() {}

    /** Asks the daemon's own storage, then the old stores, and then makes the last call. Cancelling the result cancels that call. */
    static CompletableFuture<ByteBuffer> of(Cid cid, IpfsConnector daemon, BlockSource oldStores,
            Function<Cid, CompletableFuture<ByteBuffer>> last) {
        CompletableFuture<ByteBuffer> result = new CompletableFuture<>();
        daemon.getLocalBlock(cid).thenApply(Optional::of).exceptionallyCompose(missing -> oldStores.find(cid))
                .exceptionally(e -> Optional.empty()).thenAccept(found -> {
                    if (found.isPresent()) {
                        result.complete(found.get());
                    } else if (!result.isDone()) {
                        GuardedConnector.follow(last.apply(cid), result);
                    }
                }).exceptionally(e -> {
                    result.completeExceptionally(e);
                    return null;
                });
        return result;
    }
}
