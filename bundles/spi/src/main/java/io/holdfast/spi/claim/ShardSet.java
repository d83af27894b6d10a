package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.state.State;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One way in which a root is split: the shards and the nodes of its cluster DAG, together called its parts. The set is in use while the
 * root's pin refers to this cluster DAG. The methods that take a State block for the disk.
 *
 * @param dag the top node of the cluster DAG
 */
@NullMarked
public record ShardSet(Cid root, Cid dag) {
    /** The key in the metadata of a part whose upload is not complete. */
    public static final String UPLOAD_MARK = "holdfast/upload";

    /** The set that this pin uses; empty unless it is the root of sharded content. */
    public static Optional<ShardSet> of(@Nullable Pin pin) {
        return pin != null && pin.type() == PinType.META && pin.reference() != null
                ? Optional.of(new ShardSet(pin.cid(), pin.reference())) : Optional.empty();
    }

    /** Whether this pin of the root uses this set. */
    public boolean isUsedBy(@Nullable Pin pin) {
        return of(pin).filter(this::equals).isPresent();
    }

    /** Whether all its parts are linked. Otherwise only its cluster DAG tells which they are. */
    public boolean isLinked(State state) {
        return RecordView.read(state, records -> ShardLinks.has(records, this, ShardLinks.LINKED));
    }

    /** Whether it was uploaded to this cluster. Such parts have unique CIDs, so no older root shares them. */
    public boolean isUploaded(State state) {
        return RecordView.read(state, records -> ShardLinks.has(records, this, ShardLinks.UPLOADED));
    }

    /** Whether the trash has all its released links, so that {@link #parts} and {@link #removedParts} together list every part. */
    public boolean isInTrash(State state) {
        return RecordView.read(state, records -> records.get(ClaimKeys.removedSet(this)) != null);
    }

    /** Whether this part is linked. */
    public boolean hasPart(State state, Cid part) {
        return RecordView.read(state, records -> records.get(ClaimKeys.set(part, this)) != null);
    }

    /** The next linked parts; empty after the last one. @param after the last part of the previous call; null for the first */
    public List<Cid> parts(State state, @Nullable Cid after, int max) {
        return RecordView.read(state, records -> records.cids(ClaimKeys.parts(this), after, max));
    }

    /** As {@link #parts}, for the links that are in the trash. */
    public List<Cid> removedParts(State state, @Nullable Cid after, int max) {
        return RecordView.read(state, records -> records.cids(ClaimKeys.removedParts(this), after, max));
    }
}
