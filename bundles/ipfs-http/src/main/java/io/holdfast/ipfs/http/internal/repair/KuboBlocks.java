package io.holdfast.ipfs.http.internal.repair;

import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** The calls to kubo that checks and repairs need. Cancelling a returned future aborts its call. */
@NullMarked
public interface KuboBlocks {
    /** Reads the stored bytes, unchecked. Fails with {@code NotFound} if the block is missing, or if kubo cannot read it. */
    CompletableFuture<ByteBuffer> read(Cid cid);

    /** Reads and checks a stored block. This also makes kubo notice a deleted file, whose put it would skip until then. */
    CompletableFuture<StoredBlock> inspect(Cid cid);

    /** As {@link #inspect}, but kubo looks for a missing block on its network, and stores it. Fails after the limit. */
    CompletableFuture<StoredBlock> search(Cid cid, Duration limit);

    /** Stores the block, unless kubo believes that it has it. */
    CompletableFuture<Void> put(Cid cid, ByteBuffer block);

    /** Removes a broken filestore reference. Fails if kubo has no filestore. */
    CompletableFuture<Void> removeReference(Cid cid);

    /** Removes a block, even a pinned one. Kubo walks all its pins first, and no pin starts or ends meanwhile. Fails after the limit. */
    CompletableFuture<Void> remove(Cid cid, Duration limit);

    /** Makes kubo read its whole repository and remove all blocks that fail the check. Runs the callback for each block. */
    CompletableFuture<Void> removeAllAltered(Runnable onBlock);

    /** Whether kubo is connected to any other daemon. */
    CompletableFuture<Boolean> hasPeers();

    /** Whether a pin of this connector is fetching blocks, and so holds kubo's pin lock. */
    boolean isFetching();
}
