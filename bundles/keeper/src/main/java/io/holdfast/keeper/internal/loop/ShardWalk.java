package io.holdfast.keeper.internal.loop;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.spi.claim.ShardSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Visits the shards and cluster DAG nodes of one root, one at a time. It can stop at a part, and resume there. For the loop only. */
@NullMarked
public final class ShardWalk {

    private final KeeperContext context;
    private final ShardSet set;
    private @Nullable Cid after;

    public ShardWalk(KeeperContext context, ShardSet set) {
        this.context = context;
        this.set = set;
    }

    /**
     * Visits the parts that are left.
     *
     * @param visit     completes with an empty text to go on, or with the reason to stop at this part
     * @param ifMissing gives that text for a part that is not in the pinset
     * @return that reason; empty after the last part
     */
    public CompletableFuture<String> resume(Function<Pin, CompletionStage<String>> visit, Function<Cid, String> ifMissing) {
        CompletableFuture<String> result = new CompletableFuture<>();
        step(cid -> {
            Pin part = context.peer().pin(cid);
            return part == null ? completedFuture(ifMissing.apply(cid)) : visit.apply(part);
        }, result);
        return result;
    }

    private void step(Function<Cid, CompletionStage<String>> visit, CompletableFuture<String> result) {
        context.loop().<Boolean>call(() -> {
            List<Cid> next = context.peer().state().get(state -> set.parts(state, after, 1));
            if (next.isEmpty()) {
                return completedFuture(result.complete(""));
            }
            return visit.apply(next.get(0)).thenApply(reason -> {
                if (!reason.isEmpty()) {
                    return result.complete(reason);
                }
                after = next.get(0);
                step(visit, result);
                return false;
            });
        }).exceptionally(result::completeExceptionally);
    }
}
