package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinProto;
import io.holdfast.model.PinType;
import io.holdfast.spi.consensus.Reallocation;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Small changes of a pin that the rules for claims share. */
@NullMarked
final class PinEdits {
    private PinEdits() {}

    /** Whether this is a shard or a node of a cluster DAG. */
    static boolean isPart(Pin pin) {
        return pin.type() == PinType.SHARD || pin.type() == PinType.CLUSTER_DAG;
    }

    /** Whether both are stored as the same bytes. */
    static boolean isSame(Pin one, Pin other) {
        return Arrays.equals(PinProto.encode(one), PinProto.encode(other));
    }

    static Map<String, String> metadata(Pin pin) {
        Map<String, String> metadata = pin.options().metadata();
        return metadata == null ? Map.of() : metadata;
    }

    static Pin withMetadata(Pin pin, Consumer<Map<String, String>> edit) {
        Map<String, String> metadata = new TreeMap<>(metadata(pin));
        edit.accept(metadata);
        return pin.withOptions(pin.options().withMetadata(metadata.isEmpty() ? null : metadata));
    }

    /** Makes a data pin recursive. The depth of other types is fixed. */
    static Pin recursive(Pin pin) {
        return pin.type() == PinType.DATA ? typed(pin, PinType.DATA, PinMode.RECURSIVE.depth(), null) : pin;
    }

    private static Pin typed(Pin pin, PinType type, int depth, @Nullable Cid reference) {
        return new Pin(pin.cid(), pin.options().withMode(PinMode.ofDepth(depth)), type, pin.allocations(), depth, reference,
                pin.timestamp(), pin.unknownFields());
    }

    /** Makes a claim hold its content in the same way as another: whole and recursively, or in the other's shards with their factors. */
    static Pin shapedLike(Pin claim, Pin other) {
        if (other.type() != PinType.META) {
            return typed(claim, PinType.DATA, PinMode.RECURSIVE.depth(), null);
        }
        PinOptions options = claim.options().withReplication(other.options().replicationMin(), other.options().replicationMax());
        return unplaced(typed(claim.withOptions(options), PinType.META, other.maxDepth(), other.reference()));
    }

    static Pin unplaced(Pin pin) {
        return withoutMove(pin).withAllocations(List.of());
    }

    static Pin withoutMove(Pin pin) {
        return withMetadata(pin, all -> all.keySet().removeIf(key -> key.startsWith(Reallocation.MARK)));
    }

    /** Gives a claim the holders and the move of the present pin. If that pin names no holders, the claim keeps its own. */
    static Pin placedLike(Pin claim, Pin present) {
        if (claim.everywhere() || present.allocations() == null || present.allocations().isEmpty()) {
            return claim;
        }
        return withMetadata(withoutMove(claim), all -> metadata(present).forEach((key, value) -> {
            if (key.startsWith(Reallocation.MARK)) {
                all.put(key, value);
            }
        })).withAllocations(present.allocations());
    }
}
