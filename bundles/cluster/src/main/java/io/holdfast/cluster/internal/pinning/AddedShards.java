package io.holdfast.cluster.internal.pinning;

import io.holdfast.cluster.internal.add.ShardPins;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.NodeWithMeta;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.ShardSet;
import io.holdfast.unixfs.UnixFs;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pins of content that is added in shards. Until all of it has come, its shards are pinned with an expiry: if this peer dies, nobody
 * else knows that they are of no use.
 */
@NullMarked
final class AddedShards implements ShardPins {
    private static final Logger LOG = LoggerFactory.getLogger(AddedShards.class);
    /** The longest time that an add may take. */
    private static final Duration LONGEST = Duration.ofDays(7);
    private static final int RETRIES = 60;
    private static final int PAUSE_MILLIS = 1000;
    private static final int LINKS_PER_CHANGE = 1024;
    private static final int RANDOM_BYTES = 16;
    private static final long SHARD_SIZE = 100 << 20;

    private final PinOptions options;
    private final Pinning pinning;
    private final ShardedContent content;
    private final AbandonedShards uploads;
    private final Clock clock;
    private @Nullable Cid previous;
    /** The meta pin, once it is being made without claims, and what was pinned in its place. */
    private @Nullable Pin meta;
    private @Nullable Pin before;

    /** @param options of the content's pin, with the size of a shard */
    AddedShards(PinOptions options, Pinning pinning, ShardedContent content, AbandonedShards uploads, Clock clock) {
        this.options = options;
        this.pinning = pinning;
        this.content = content;
        this.uploads = uploads;
        this.clock = clock;
    }

    /** These options with the usual size of a shard if they have none. */
    static PinOptions withShardSize(PinOptions options) {
        return options.shardSize() == 0 ? sized(options, SHARD_SIZE) : options;
    }

    @Override
    public CompletionStage<Pin> place(int number) {
        byte[] unique = new byte[RANDOM_BYTES];
        ThreadLocalRandom.current().nextBytes(unique);
        PinOptions named = options.withName(options.name() + "-shard-" + number).withExpireAt(clock.instant().plus(LONGEST));
        return pinning.placed(new Pin(Cid.ofRaw(unique), named, PinType.SHARD, List.of(), 1, null, Times.ZERO), null);
    }

    @Override
    public CompletionStage<List<PeerId>> pin(Pin placed, Stored shard) {
        List<PeerId> holders = pinning.withStandIns(placed, shard.without());
        PinOptions marked = uploads.marked(sized(placed.options(), shard.size()));
        Pin pin = new Pin(shard.cid(), marked, PinType.SHARD, holders, shard.depth(), previous, clock.instant());
        previous = shard.cid();
        return submit(pin, RETRIES).thenApply(v -> Pinning.pending(placed, holders, shard.without()));
    }

    /** An upload of hours must not fail because the cluster elects another leader. */
    private CompletionStage<Pin> submit(Pin pin, int retries) {
        return retried(() -> pinning.submit(pin), retries);
    }

    private static <T> CompletionStage<T> retried(Supplier<CompletionStage<T>> change, int retries) {
        return change.get().exceptionallyCompose(e -> switch (ClusterException.of(e).kind()) {
            case NOT_READY, INDETERMINATE -> retries == 0 ? CompletableFuture.failedFuture(e)
                    : CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS))
                            .thenCompose(v -> retried(change, retries - 1));
            case INVALID, NOT_FOUND, REFUSED, INTERNAL -> CompletableFuture.failedFuture(e);
        });
    }

    private static PinOptions sized(PinOptions o, long size) {
        return new PinOptions(o.replicationMin(), o.replicationMax(), o.name(), o.mode(), size, o.userAllocations(), o.expireAt(),
                o.metadata(), o.pinUpdate(), o.origins());
    }

    @Override
    public CompletionStage<Void> complete(Cid root, List<NodeWithMeta> index) {
        Cid top = index.get(index.size() - 1).cid();
        return pinning.find(root).thenCompose(existing -> {
            Pin pin = pinning.prepared(new Pin(root, options, PinType.META, List.of(), 0, top, Times.ZERO), existing.orElse(null));
            return pinning.log().isSupported()
                    .thenCompose(isSupported -> isSupported ? completeWithClaims(pin, index) : completeWithoutClaims(pin, existing, index));
        });
    }

    /** All parts stay marked and limited in time until one change pins the root. After an earlier crash, they all expire. */
    private CompletionStage<Void> completeWithClaims(Pin root, List<NodeWithMeta> index) {
        ShardSet set = ShardSet.of(root).orElseThrow();
        PinOptions limited = uploads.marked(options.withExpireAt(clock.instant().plus(LONGEST)));
        List<Cid> parts = Stream.concat(nodes(index).stream(), shards(index).stream()).toList();
        CompletionStage<Void> linked = ShardedContent.each(nodes(index), node -> pinNode(node, root.cid(), limited));
        for (int from = 0; from < parts.size(); from += LINKS_PER_CHANGE) {
            ClaimChange link = new ClaimChange.LinkParts(set, parts.subList(from, Math.min(parts.size(), from + LINKS_PER_CHANGE)));
            linked = linked.thenCompose(v -> retried(() -> pinning.log().commit(link), RETRIES));
        }
        return linked.thenCompose(v -> ShardedContent.each(parts, part -> done(stillPinned(part))))
                .thenCompose(v -> retried(() -> pinning.log().commit(new ClaimChange.CompleteUpload(root)), RETRIES))
                .thenCompose(v -> pinning.confirmType(root))
                .thenCompose(v -> pinning.upkeep().settleParts());
    }

    private CompletionStage<Void> completeWithoutClaims(Pin root, Optional<Pin> existing, List<NodeWithMeta> index) {
        return ShardedContent.each(shards(index), this::keep)
                .thenCompose(v -> ShardedContent.each(nodes(index), node -> pinNode(node, root.cid(), options)))
                .thenCompose(v -> {
                    before = existing.orElse(null);
                    meta = root;
                    return submit(root, RETRIES);
                }).thenAccept(v -> existing.ifPresent(this::unpinFormer));
    }

    private static List<Cid> nodes(List<NodeWithMeta> index) {
        return index.stream().map(NodeWithMeta::cid).toList();
    }

    /** All links, but for those of a root that lists nodes. */
    private static List<Cid> shards(List<NodeWithMeta> index) {
        return index.stream().limit(Math.max(1, index.size() - 1L))
                .flatMap(node -> UnixFs.links(node.cid(), ByteBuffer.wrap(node.data())).stream()).toList();
    }

    private CompletionStage<Pin> stillPinned(Cid part) {
        return pinning.find(part).thenApply(found -> found.orElseThrow(() -> new ClusterException.Refused(
                "shard " + part + " is no longer pinned: an add may take at most " + LONGEST.toDays() + " days")));
    }

    private CompletionStage<Void> keep(Cid shard) {
        return done(stillPinned(shard).thenCompose(
                pin -> submit(pin.withOptions(AbandonedShards.unmarked(pin.options()).withExpireAt(options.expireAt())), RETRIES)));
    }

    private CompletionStage<Void> pinNode(Cid node, Cid root, PinOptions like) {
        PinOptions everywhere = like.withReplication(-1, -1).withName(options.name() + "-clusterDAG");
        return done(submit(new Pin(node, everywhere, PinType.CLUSTER_DAG, List.of(), 0, root, clock.instant()), RETRIES));
    }

    private static CompletionStage<Void> done(CompletionStage<Pin> pinned) {
        return pinned.thenAccept(pin -> {});
    }

    /** The same content was in shards before: these are of no use any more. */
    private void unpinFormer(Pin former) {
        Cid node = former.reference();
        if (node != null) {
            content.unpin(node).exceptionally(e -> {
                LOG.warn("{} was added again, but its former shards are still pinned: {}", former.cid(),
                        ClusterException.of(e).getMessage());
                return null;
            });
        }
    }

    @Override
    public void discard(List<NodeWithMeta> index) {
        // whether the meta pin was made may be unknown
        CompletionStage<Void> undone = meta == null ? CompletableFuture.completedFuture(null)
                : before == null ? content.remove(meta.cid()) : done(submit(before, RETRIES));
        // with claims the top node decides: if it goes, the root can no longer come, and if the root has come, all parts stay
        undone.thenCompose(v -> content.remove(index.get(index.size() - 1).cid()))
                .thenCompose(v -> ShardedContent.each(nodes(index), content::remove))
                .thenCompose(v -> ShardedContent.each(shards(index), content::remove))
                .exceptionally(e -> {
                    LOG.warn("an add of '{}' has failed, but some of its shards are pinned until they expire: {}", options.name(),
                            ClusterException.of(e).getMessage());
                    return null;
                });
    }
}
