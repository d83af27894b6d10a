package io.holdfast.spi.census;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.consensus.Reallocation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The copies of one pin. A sharded root has the values of its worst shard. If all its shards are safe, it wants and has no copies itself.
 *
 * @param wanted how many copies it should have
 * @param copies one for each member that should hold it, and for each other member that does
 * @param shard  the worst shard of a root that is not safe; otherwise null
 */
@NullMarked
public record PinCopies(Pin pin, Safety safety, int wanted, List<MemberCopy> copies, @Nullable Cid shard) {
    /** The members whose copies count. */
    public List<PeerId> holders() {
        return copies.stream().filter(copy -> copy.status().isWhole()).map(copy -> Objects.requireNonNull(copy.peer())).toList();
    }

    /** The copies that it lacks; empty if it is safe. */
    public List<MemberCopy> shortages() {
        return safety == Safety.SAFE ? List.of() : copies.stream().filter(copy -> !copy.status().isWhole()).toList();
    }

    /** The copy of this peer; empty if it neither has one nor should. */
    public Optional<MemberCopy> on(PeerId peer) {
        return copies.stream().filter(copy -> peer.equals(copy.peer())).findFirst();
    }

    /** Whether the pin is moving. It then has one extra allocation until the new peer has the content. */
    public static boolean isMoving(Pin pin) {
        return pin.options().metadata() != null && pin.options().metadata().containsKey(Reallocation.MARK);
    }
}
