package io.holdfast.cluster.internal.add;

import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.model.AddedOutput;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.cluster.AddParams;
import io.holdfast.spi.cluster.Adder;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.Part;
import io.holdfast.unixfs.CarImporter;
import io.holdfast.unixfs.ImportOptions;
import io.holdfast.unixfs.Importer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Content that is being added, and to whose daemons. Source: IPFS Cluster 1.1.6, adder/single. */
public final class Additions {
    /** For another peer to take blocks that wait for it. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final PeerId self;
    private final Peers peers;
    private final Part<IpfsConnector> ipfs;
    private final Allocations allocations;
    private final FirstCopy firstCopy;
    private final AddBudget budget = new AddBudget();

    public Additions(PeerId self, Peers peers, Part<IpfsConnector> ipfs, Allocations allocations, FirstCopy firstCopy) {
        this.firstCopy = firstCopy;
        this.self = self;
        this.peers = peers;
        this.ipfs = ipfs;
        this.allocations = allocations;
    }

    /**
     * Begins to add.
     *
     * @param like what the root will be pinned as; its failure is the add's
     * @param pin  at the end
     */
    public Adder begin(AddParams params, CompletionStage<Pin> like, PinAtEnd pin, Consumer<AddedOutput> output) {
        if (params.noCopy()) {
            return adder(params, () -> like.thenCompose(allocations::holders).thenCompose(to -> refer(params, to)), pin, output);
        }
        return adder(params, () -> like.thenCompose(allocations::holders)
                .thenCompose(to -> stream(to, params.local() ? List.of(self) : to, !AddOptions.isCar(params))), pin, output);
    }

    /** As {@link #begin}, of content that is split into shards. */
    public Adder beginShards(AddParams params, PinOptions options, ShardPins pins, Consumer<AddedOutput> output) {
        ShardedBlocks blocks = new ShardedBlocks(options, pins, firstCopy,
                pin -> allocations.holders(pin).thenCompose(to -> stream(to, to, !AddOptions.isCar(params))), output);
        return adder(params, blocks::open, (root, without) -> blocks.complete(root), output);
    }

    /** Reads a block that an add has stored on the daemon beside this peer. */
    public CompletionStage<ByteBuffer> read(Cid cid) {
        return ipfs.call(daemon -> daemon.getBlock(cid));
    }

    /** As {@link #read}, but the daemon does not fetch the block. */
    public CompletionStage<ByteBuffer> readLocal(Cid cid) {
        return ipfs.call(daemon -> daemon.getLocalBlock(cid));
    }

    /** Begins to make the blocks of an add, which go nowhere. */
    public Adder hash(AddParams params, Consumer<AddedOutput> output) {
        return adder(params, () -> CompletableFuture.completedFuture(
                new BlockStreamer(List.of(), Map.of(self, BlockTarget.nowhere()), budget)),
                (root, without) -> CompletableFuture.completedFuture(List.of()), output);
    }

    private Adder adder(AddParams params, Supplier<? extends CompletionStage<? extends BlockOutput>> blocks, PinAtEnd pin,
            Consumer<AddedOutput> output) {
        ImportOptions options = AddOptions.of(params);
        boolean isCar = AddOptions.isCar(params);
        int chunk = isCar ? CarImporter.MAX_BLOCK : options.chunkSize();
        budget.began();
        ContentAdder.ImporterFactory importers = isCar ? CarImporter::new : (sink, listener) -> new Importer(options, sink, listener);
        return new ContentAdder(importers, chunk, blocks.get(), new RootPins(params, firstCopy, pin), output, budget);
    }

    private CompletionStage<BlockStreamer> stream(List<PeerId> allocations, List<PeerId> to, boolean areOwn) {
        CompletionStage<BlockTarget> here =
                !to.contains(self) ? CompletableFuture.completedFuture(null)
                        : ipfs.lease().thenCompose(lease -> LocalTarget.open(lease, areOwn)).<BlockTarget>handle((own, e) -> {
                            if (e == null) {
                                return own;
                            }
                            if (to.size() == 1) {
                                throw ClusterException.of(e);
                            }
                            return BlockTarget.failed(e);
                        });
        return here.thenApply(own -> streamer(allocations, to, own));
    }

    private CompletionStage<BlockOutput> refer(AddParams params, List<PeerId> holders) {
        if (!holders.contains(self)) {
            throw new ClusterException.Invalid(
                    "nocopy: the content is allocated to " + holders + ": expected this peer, " + self + ", among them");
        }
        List<PeerId> to = params.local() ? List.of(self) : holders;
        return ipfs.lease().thenCompose(lease -> CompletableFuture.completedFuture(lease)
                .thenCompose(daemon -> daemon.service().uploadByReference(AddOptions.of(params).chunker()))
                .handle((upload, e) -> {
                    if (e != null) {
                        lease.close();
                        throw ClusterException.of(e);
                    }
                    return new ReferencedBlocks(streamer(holders, to, new LocalTarget(lease, upload, true)), self, upload);
                }));
    }

    private BlockStreamer streamer(List<PeerId> allocations, List<PeerId> to, BlockTarget own) {
        Map<PeerId, BlockTarget> targets = new LinkedHashMap<>();
        to.forEach(p -> targets.computeIfAbsent(p, peer -> peer.equals(self) ? own : RemoteTarget.open(peer, peers, PATIENCE)));
        return new BlockStreamer(allocations, targets, budget);
    }
}
