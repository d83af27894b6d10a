package io.holdfast.cluster.internal.census;

import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.msgpack.Msgpack;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.rpc.RpcMethod;
import io.holdfast.unixfs.UnixFs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Finds the size that a pin's root block declares, on a member that holds the block. Thread-safe; never blocks. */
@NullMarked
final class DeclaredSizes {
    /** Takes CIDs, and replies with the sizes that it knows. */
    static final RpcMethod.Unary<List<String>, Map<String, Long>> SIZES =
            new RpcMethod.Unary<>("Census", "Sizes", RpcMethod.Access.TRUSTED, Msgpack.TEXT_LIST, Msgpack.NUMBERS);
    /** The maximum number of root blocks that one call reads. */
    static final int MAX_CIDS = 100;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_CACHED = 2048;
    private static final int MAX_CID_CHARS = 128;

    private final PeerId self;
    private final Peers peers;
    private final Part<IpfsConnector> ipfs;
    /** A CID's size never changes; -1 if its block declares none. */
    private final Map<String, Long> cache = new ConcurrentHashMap<>();

    DeclaredSizes(PeerId self, Peers peers, Part<IpfsConnector> ipfs) {
        this.self = self;
        this.peers = peers;
        this.ipfs = ipfs;
    }

    /** The sizes by CID. Leaves out those that the member does not know in time. Does not fail. */
    CompletableFuture<Map<String, Long>> ask(PeerId peer, List<Cid> cids) {
        List<String> texts = cids.stream().limit(MAX_CIDS).map(Cid::toString).toList();
        return (peer.equals(self) ? read(texts) : peers.call(peer, SIZES, texts, TIMEOUT.multipliedBy(2))).exceptionally(e -> Map.of());
    }

    /** Reads one block at a time, because each may have megabytes. */
    CompletableFuture<Map<String, Long>> read(List<String> cids) {
        Map<String, Long> sizes = new ConcurrentHashMap<>();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        CompletableFuture<?> done = CompletableFuture.completedFuture(true);
        for (String cid : cids.stream().limit(MAX_CIDS).filter(text -> text.length() <= MAX_CID_CHARS).toList()) {
            done = done.thenCompose(v -> System.nanoTime() - deadline > 0 ? CompletableFuture.completedFuture(-1L) : size(cid))
                    .handle((size, e) -> e == null && size >= 0 ? sizes.put(cid, size) : null);
        }
        return done.thenApply(v -> true).completeOnTimeout(false, TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                .thenApply(v -> Map.copyOf(sizes));
    }

    private CompletionStage<Long> size(String text) {
        Long known = cache.get(text);
        if (known != null) {
            return CompletableFuture.completedFuture(known);
        }
        Cid cid = Cid.parse(text);
        return ShardIndex.readBlock(ipfs, cid).thenApply(block -> {
            if (cache.size() >= MAX_CACHED) {
                cache.clear();
            }
            long size = UnixFs.dagSize(cid, block).orElse(-1);
            cache.put(text, size);
            return size;
        });
    }
}
