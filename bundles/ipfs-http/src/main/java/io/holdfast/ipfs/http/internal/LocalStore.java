package io.holdfast.ipfs.http.internal;

import io.holdfast.ipfs.http.internal.supply.DaemonStore;
import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** The blocks that kubo holds. */
@NullMarked
record LocalStore(HttpIpfsConnector kubo) implements DaemonStore {
    @Override
    public CompletableFuture<ByteBuffer> get(Cid cid) {
        return kubo.getLocalBlock(cid);
    }

    @Override
    public CompletableFuture<?> stat(Cid cid) {
        return kubo.ask("block/stat?offline=true&arg=" + cid, body -> cid);
    }

    @Override
    public CompletableFuture<Void> put(Cid cid, ByteBuffer block) {
        return kubo.putWanted(cid, block);
    }
}
