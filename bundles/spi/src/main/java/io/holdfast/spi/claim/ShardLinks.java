package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps the links between sharded roots and their parts. A link is a claim while its set is in use. */
@NullMarked
final class ShardLinks {
    static final int LINKED = 1;
    static final int UPLOADED = 2;
    private static final int PAGE = 256;

    private final RecordView records;
    private final Function<Cid, Optional<Pin>> pins;

    ShardLinks(RecordView records, Function<Cid, Optional<Pin>> pins) {
        this.records = records;
        this.pins = pins;
    }

    static boolean has(RecordView records, ShardSet set, int flag) {
        return (flags(records, set) & flag) != 0;
    }

    private static int flags(RecordView records, ShardSet set) {
        byte[] flags = records.get(ClaimKeys.flags(set));
        return flags == null ? 0 : flags[0];
    }

    void setFlags(ShardSet set, int flags) {
        if (flags != flags(records, set)) {
            if (flags == 0) {
                records.delete(ClaimKeys.flags(set));
            } else {
                records.put(ClaimKeys.flags(set), new byte[] {(byte) flags});
            }
        }
    }

    boolean isInUse(ShardSet set) {
        return set.isUsedBy(pins.apply(set.root()).orElse(null));
    }

    /** Opens the tasks that this change of a pin causes. Does nothing unless it is or was a root. */
    void pinChanged(@Nullable Pin before, @Nullable Pin after, @Nullable Cid replacedBy, long position) {
        ShardSet.of(before).filter(set -> !set.isUsedBy(after))
                .ifPresent(set -> open(set, position, after == null ? replacedBy : after.cid()));
        ShardSet.of(after).ifPresent(set -> {
            if (!set.isUsedBy(before)) {
                setFlags(set, 0);
                open(set, position, null);
            } else if (before != null && after != null && !ShardTerms.of(before).equals(ShardTerms.of(after))) {
                open(set, position, null);
            }
        });
    }

    private void open(ShardSet set, long position, @Nullable Cid replacedBy) {
        if (records.isSupported()) {
            records.put(ClaimKeys.task(set), new ShardTask(set, position, replacedBy).encode());
        }
    }

    /** Links these parts. A root of an older version has no task yet, and gets one. */
    void link(ShardSet set, List<Cid> parts, long position) {
        if (isInUse(set) && !has(records, set, LINKED) && ShardTask.find(records, set).isEmpty()) {
            open(set, position, null);
        }
        if (records.isSupported()) {
            byte[] value = new FieldWriter().set(set).toBytes();
            for (Cid part : parts) {
                records.put(ClaimKeys.join(ClaimKeys.parts(set), part), RecordView.NOTHING);
                records.put(ClaimKeys.set(part, set), value);
            }
        }
    }

    /** The keeper asks for all parts of a root that replaces a pin, so a root of an older version must get its links. */
    void linkSuccessor(Cid successor, long position) {
        pins.apply(successor).flatMap(ShardSet::of).ifPresent(set -> link(set, List.of(), position));
    }

    /** @return whether the link existed */
    boolean unlink(ShardSet set, Cid part) {
        if (records.get(ClaimKeys.set(part, set)) == null) {
            return false;
        }
        records.delete(ClaimKeys.set(part, set));
        records.delete(ClaimKeys.join(ClaimKeys.parts(set), part));
        return true;
    }

    void finish(ShardSet set, long generation) {
        if (ShardTask.find(records, set).filter(task -> task.generation() == generation).isPresent()) {
            records.delete(ClaimKeys.task(set));
            setFlags(set, isInUse(set) ? flags(records, set) | LINKED : 0);
        }
    }

    /** The strongest terms of the roots that need this part; empty if none does. */
    Optional<ShardTerms> demand(Cid part) {
        ShardTerms[] strongest = new ShardTerms[1];
        forEachSet(part, set -> pins.apply(set.root()).filter(set::isUsedBy).map(ShardTerms::of)
                .ifPresent(terms -> strongest[0] = strongest[0] == null ? terms : terms.and(strongest[0])));
        return Optional.ofNullable(strongest[0]);
    }

    /** An import may bring an inner node after its root. Its sets took it for a shard, so their cluster DAGs must be read again. */
    void nodeArrived(Cid node, long position) {
        forEachSet(node, set -> {
            if (!set.dag().equals(node) && isInUse(set)) {
                setFlags(set, flags(records, set) & ~LINKED);
                open(set, position, null);
            }
        });
    }

    /** Deletes the links of a removed part that no task will release, such as those of a failed upload. */
    void partRemoved(Cid part) {
        forEachSet(part, set -> {
            if (ShardTask.find(records, set).isEmpty()) {
                unlink(set, part);
                setFlags(set, 0);
            }
        });
    }

    private void forEachSet(Cid part, Consumer<ShardSet> action) {
        byte[] prefix = ClaimKeys.sets(part);
        List<RecordView.Entry> page = records.page(prefix, null, PAGE);
        while (!page.isEmpty()) {
            page.forEach(entry -> action.accept(new FieldReader(entry.value()).set()));
            page = records.page(prefix, page.get(page.size() - 1).key(), PAGE);
        }
    }
}
