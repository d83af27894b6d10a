package io.holdfast.cluster.internal.add;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/**
 * Stores the blocks of one add. One caller at a time: it puts some blocks, then waits for {@link #room}. After a stage has failed, only
 * {@link #close} is allowed.
 */
@NullMarked
public interface BlockOutput extends AutoCloseable {
    /** The peers that are to hold the latest blocks. */
    List<PeerId> allocations();

    /**
     * Takes a block.
     *
     * @param block belongs to this output from now on, which may use it for another block later
     */
    void put(Cid cid, byte[] block);

    /**
     * Completes when more blocks may follow, and fails when the add cannot go on.
     *
     * @param limit the number of bytes that may be on their way by then
     */
    CompletionStage<Void> room(long limit);

    /**
     * The leaves of the file at this path follow.
     *
     * @param location where the daemon beside this peer finds the file; empty = unknown
     */
    default void beginFile(String path, String location) {
        // a copy does not depend on its file
    }

    /** All leaves of the file were put. Completes when the next entry may follow. */
    default CompletionStage<Void> endFile() {
        return CompletableFuture.completedFuture(null);
    }

    /** Completes when all blocks are stored. */
    CompletionStage<Void> finish();

    /** The peers that should have got blocks and have not got all of them. */
    List<PeerId> without();

    /** The peers whose daemons have all blocks, once {@link #finish} has completed. Empty if the output pins them itself. */
    List<FirstCopy.Holder> holders();

    /** Gives up what is not stored. Idempotent. */
    @Override
    void close();
}
