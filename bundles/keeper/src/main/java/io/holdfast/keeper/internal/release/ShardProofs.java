package io.holdfast.keeper.internal.release;

import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.loop.ShardWalk;
import io.holdfast.model.Pin;
import io.holdfast.spi.claim.ShardSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/**
 * Collects the proofs for all parts of a sharded root. The many old shards that one root replaces share a single walk. For the keeper's
 * loop only.
 */
@NullMarked
public final class ShardProofs {

    private static final int MAX_ROOTS = 256;
    /** A finished walk counts for this long. */
    private static final long RECENT_MILLIS = 30_000;

    private final KeeperContext context;
    private final ReleasePolicy policy;
    private final ProofCollector proofs;
    private final Map<ShardSet, Progress> walks = new LinkedHashMap<>();

    private record Progress(ShardWalk walk, CompletableFuture<String> lack) {}

    public ShardProofs(KeeperContext context, ReleasePolicy policy, ProofCollector proofs) {
        this.context = context;
        this.policy = policy;
        this.proofs = proofs;
    }

    /** As {@link ProofCollector#collect}, for any pin. For a sharded root, it names the first part that lacks its copies. */
    CompletionStage<String> collect(ReleaseDecision.Prove demand) {
        ShardSet set = ShardSet.of(demand.pin()).orElse(null);
        if (set == null) {
            return proofs.collect(demand);
        }
        if (!context.peer().state().<Boolean>get(set::isLinked)) {
            // a walk over the parts that are linked so far would prove too little, or nothing
            walks.remove(set);
            return CompletableFuture.completedFuture("the list of its shards has not been read yet");
        }
        Progress known = walks.get(set);
        if (known != null && (!known.lack.isDone() || known.lack.join().isEmpty())) {
            return known.lack;
        }
        ShardWalk walk = known == null ? new ShardWalk(context, set) : known.walk;
        Progress next = new Progress(walk, walk.resume(this::collect, part -> "shard " + part + ": it is not in the pinset")
                .exceptionally(e -> "its shards cannot be listed now"));
        walks.put(set, next);
        if (walks.size() > MAX_ROOTS) {
            walks.remove(walks.keySet().iterator().next());
        }
        var unused = next.lack.thenAccept(lack -> {
            if (lack.isEmpty()) {
                context.loop().after(RECENT_MILLIS, () -> walks.remove(set, next));
            }
        });
        return next.lack;
    }

    private CompletionStage<String> collect(Pin part) {
        return proofs.collect(policy.bySuccessor(part)).thenApply(lack -> lack.isEmpty() ? "" : "shard " + part.cid() + ": " + lack);
    }
}
