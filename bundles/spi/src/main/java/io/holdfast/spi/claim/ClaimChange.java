package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.request.RequestChange;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A change of the claims on a CID. Each member evaluates it against its own State when it applies it, so a change never undoes a
 * concurrent one by accident. Every change is safe to repeat. A consensus passes it to
 * {@link io.holdfast.spi.consensus.PinsetWriter}, and need not know its kinds.
 *
 * <p>Times are those of the peer that proposes the change, in whole milliseconds.
 */
@NullMarked
public sealed interface ClaimChange {
    /** Encodes this change for a consensus log. */
    default byte[] encode() {
        return ClaimChangeCodec.encode(this);
    }

    /** Reads the result of {@link #encode}. @throws IllegalArgumentException if the bytes are something else */
    static ClaimChange decode(ByteBuffer bytes) {
        return ClaimChangeCodec.decode(bytes);
    }

    /** Sets the CID's own claim. Requests for the CID stay. Does nothing if the CID has a pin of another type. */
    record Put(Pin pin) implements ClaimChange {}

    /** Removes the pin with all its claims, and puts it into the trash. A part of sharded content stays while a root needs it. */
    record Remove(Cid cid, Instant at) implements ClaimChange {}

    /** Ends the CID's own claim, because another CID took its place. */
    record Replace(Cid cid, Cid by, Instant at) implements ClaimChange {}

    /** Ends the CID's own claim if it has expired at this time. */
    record Expire(Cid cid, Instant at) implements ClaimChange {}

    /** Adds, removes or replaces a pin request. */
    record Request(RequestChange change, Instant at) implements ClaimChange {}

    /**
     * Changes some options of the CID's own claim, or of its requests' claim if it has no other.
     *
     * @param move new allocations, which apply only if the pin still has the expected ones; null keeps the allocations
     */
    record Patch(Cid cid, PinPatch patch, @Nullable Reallocation move) implements ClaimChange {}

    /**
     * Takes a CID out of the trash. A part of sharded content returns only if a root needs it.
     *
     * @param own becomes the CID's own claim, unless it has a newer one; null if only requests held it
     */
    record Restore(Cid cid, @Nullable Pin own) implements ClaimChange {}

    /** Records that these parts belong to the set. It changes no pin, so an upload can do it before it pins the root. */
    record LinkParts(ShardSet set, List<Cid> parts) implements ClaimChange {}

    /** As {@link Put}, for the root of an upload whose parts are all linked. Does nothing if its cluster DAG is no longer pinned. */
    record CompleteUpload(Pin root) implements ClaimChange {}

    /** Gives a part the factors, expiry and place rule of the roots that need it. */
    record UpdatePart(Cid part) implements ClaimChange {}

    /** Ends a former root's claim on a part. The part is unpinned if no other root needs it. Does nothing if the root is back. */
    record ReleasePart(ShardSet set, Cid part, Instant at) implements ClaimChange {}

    /** Ends a {@link ShardTask}, unless the root has changed again since that generation. */
    record FinishTask(ShardSet set, long generation) implements ClaimChange {}

    /** Deletes some of the oldest entries of the trash, if they are older than {@link Trash#MAX_AGE} at this time. */
    record TrimTrash(Instant at) implements ClaimChange {}

    /** Records that all members support claims; see {@link Claims#areEnabled}. */
    record Enable() implements ClaimChange {}
}
