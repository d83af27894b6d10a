package io.holdfast.cluster.internal.add;

import io.holdfast.model.AddedOutput;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.model.NodeWithMeta;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Splits the blocks of one add into shards: each takes blocks until it is full, on peers of its own. Source: IPFS Cluster 1.1.6,
 * adder/sharding/dag_service.go.
 */
@NullMarked
final class ShardedBlocks implements BlockOutput {
    /** The index of the shards stays in memory, with about 45 bytes for each. */
    private static final int MAX_SHARDS = 100_000;
    private static final int REMEMBERED = 256;

    private final String name;
    private final long shardSize;
    private final ShardPins pins;
    private final FirstCopy firstCopy;
    private final Function<Pin, CompletionStage<? extends BlockOutput>> outputs;
    private final Consumer<AddedOutput> lines;
    private final Queue<NodeWithMeta> waiting = new ArrayDeque<>();
    private final Set<Multihash> recent = latest();
    private final List<NodeWithMeta> index = new ArrayList<>();
    private final LinkNodes shards = new LinkNodes(new byte[0], index::add);
    private final Set<PeerId> without = new LinkedHashSet<>();
    private @Nullable Shard shard;
    private int number;
    private long total;
    // guarded by this
    private CompletableFuture<Void> underWay = CompletableFuture.completedFuture(null);
    private @Nullable BlockOutput open;
    private boolean isComplete;
    private boolean closed;

    /**
     * Begins.
     *
     * @param options of the pin; its shard size is that of all shards but the last
     * @param outputs opens what stores blocks on the peers of a pin
     * @param lines   is told of each shard
     */
    ShardedBlocks(PinOptions options, ShardPins pins, FirstCopy firstCopy,
            Function<Pin, CompletionStage<? extends BlockOutput>> outputs, Consumer<AddedOutput> lines) {
        this.name = options.name();
        // a size beyond the signed numbers is beyond all content
        this.shardSize = options.shardSize() < 0 ? Long.MAX_VALUE : options.shardSize();
        this.pins = pins;
        this.firstCopy = firstCopy;
        this.outputs = outputs;
        this.lines = lines;
    }

    /** The same block often comes again soon, as in a file full of zeros. */
    private static Set<Multihash> latest() {
        return Collections.newSetFromMap(new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Multihash, Boolean> eldest) {
                return size() > REMEMBERED;
            }
        });
    }

    /** Opens the first shard. */
    CompletionStage<BlockOutput> open() {
        return begin().thenApply(v -> this);
    }

    @Override
    public List<PeerId> allocations() {
        return shard == null ? List.of() : shard.output().allocations();
    }

    @Override
    public void put(Cid cid, byte[] block) {
        if (recent.add(cid.multihash())) {
            waiting.add(new NodeWithMeta(block, cid, 0));
        }
    }

    @Override
    public CompletionStage<Void> room(long limit) {
        return follow(
                () -> spread().thenCompose(v -> shard == null ? CompletableFuture.completedFuture(null) : shard.output().room(limit)));
    }

    @Override
    public CompletionStage<Void> finish() {
        return follow(() -> spread().thenCompose(v -> end()));
    }

    @Override
    public List<PeerId> without() {
        return List.copyOf(without);
    }

    @Override
    public List<FirstCopy.Holder> holders() {
        return List.of();
    }

    /** Whoever closes this must not remove pins while others are being made. */
    private CompletionStage<Void> follow(Supplier<CompletionStage<Void>> work) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        synchronized (this) {
            if (closed) {
                return CompletableFuture.failedFuture(givenUp());
            }
            underWay = done;
        }
        CompletableFuture.completedFuture(null).thenCompose(v -> work.get()).whenComplete((v, e) -> {
            if (e == null) {
                done.complete(null);
            } else {
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    private static ClusterException givenUp() {
        return new ClusterException.Refused("the add was given up");
    }

    /** Gives the waiting blocks to the shard, and to others when it is full. */
    private CompletionStage<Void> spread() {
        while (!waiting.isEmpty()) {
            NodeWithMeta next = waiting.element();
            if (shard == null) {
                return begin().thenCompose(v -> spread());
            }
            if (shard.hasRoom(next, shardSize)) {
                shard.put(waiting.remove());
            } else if (shard.isEmpty()) {
                return CompletableFuture.failedFuture(new ClusterException.Invalid("parameter shard-size: found "
                        + Long.toUnsignedString(shardSize) + ", expected more than " + next.data().length + ", the size of block "
                        + next.cid()));
            } else {
                return end().thenCompose(v -> spread());
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    private CompletionStage<Void> begin() {
        if (number == MAX_SHARDS) {
            return CompletableFuture.failedFuture(new ClusterException.Invalid("parameter shard-size: found " + shardSize
                    + ", expected a size that splits this content into at most " + MAX_SHARDS + " shards"));
        }
        return pins.place(number)
                .thenCompose(placed -> outputs.apply(placed).thenAccept(output -> shard = new Shard(placed, opened(output))));
    }

    private BlockOutput opened(BlockOutput output) {
        synchronized (this) {
            if (!closed) {
                open = output;
                return output;
            }
        }
        output.close();
        throw givenUp();
    }

    private CompletionStage<Void> end() {
        Shard ending = shard;
        if (ending == null || ending.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return ending.finish().thenCompose(stored -> {
            shards.add(stored.cid());
            total += stored.size();
            Pin pin = FirstCopy.pin(stored.cid(), PinType.SHARD, stored.depth());
            return firstCopy.commit(pin, ending.output().holders(), () -> pins.pin(ending.placed(), stored)).thenAccept(pending -> {
                ending.output().close();
                without.addAll(pending);
                lines.accept(new AddedOutput("shard-" + number++, stored.cid(), 0, stored.size(), ending.output().allocations(), pending));
                shard = null;
            });
        });
    }

    /**
     * Pins the content, all of which is stored.
     *
     * @return the peers that have to fetch some of it first
     */
    CompletionStage<List<PeerId>> complete(Cid root) {
        Cid top = shards.finish();
        Pin everywhere = Pin.of(top, PinOptions.DEFAULT.withReplication(-1, -1));
        return follow(() -> outputs.apply(everywhere).thenCompose(output -> {
            opened(output);
            // the array of a block that is stored is used again, and the index is read again
            index.forEach(node -> output.put(node.cid(), node.data().clone()));
            return output.finish().thenCompose(v -> pinIndex(0, output.holders(), root)).thenRun(output::close);
        }).thenAccept(v -> {
            synchronized (this) {
                isComplete = true;
            }
            lines.accept(new AddedOutput(name + "-clusterDAG", top, 0, total, null));
        })).thenApply(v -> without());
    }

    /** Protects the nodes of the index from this one on, and then pins the content. */
    private CompletionStage<Void> pinIndex(int from, List<FirstCopy.Holder> holders, Cid root) {
        return from == index.size() ? pins.complete(root, index)
                : firstCopy.commit(FirstCopy.pin(index.get(from).cid(), PinType.CLUSTER_DAG, 0), holders,
                        () -> pinIndex(from + 1, holders, root));
    }

    @Override
    public void close() {
        CompletableFuture<Void> last;
        BlockOutput output;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            last = underWay;
            output = open;
        }
        if (output != null) {
            output.close();
        }
        last.whenComplete((v, e) -> discard());
    }

    private void discard() {
        synchronized (this) {
            if (isComplete) {
                return;
            }
        }
        if (!shards.isEmpty()) {
            shards.finish();
        }
        if (!index.isEmpty()) {
            pins.discard(index);
        }
    }
}
