package io.holdfast.cluster.internal.pinning;

import io.holdfast.cluster.internal.claims.ClaimLog;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.claim.ShardSet;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.State;
import io.holdfast.spi.state.State.Expiry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks the shards of uploads that are under way, and unpins those of uploads that ended when this peer was killed. Those of a peer that
 * does not return expire.
 */
@NullMarked
public final class AbandonedShards {
    private static final Logger LOG = LoggerFactory.getLogger(AbandonedShards.class);
    /** The key in the metadata of such a shard. */
    static final String MARK = ShardSet.UPLOAD_MARK;
    private static final int PAGE = 1024;

    private final Part<State> state;
    private final Part<Consensus> consensus;
    private final String peer;
    private final String process;

    public AbandonedShards(PeerId self, Part<State> state, Part<Consensus> consensus) {
        this.state = state;
        this.consensus = consensus;
        this.peer = self + "/";
        this.process = peer + UUID.randomUUID();
    }

    /** These options, for the time of the upload. */
    PinOptions marked(PinOptions options) {
        Map<String, String> metadata = options.metadata() == null ? new TreeMap<>() : new TreeMap<>(options.metadata());
        metadata.put(MARK, process);
        return options.withMetadata(metadata);
    }

    /** These options when the upload is complete. */
    static PinOptions unmarked(PinOptions options) {
        Map<String, String> metadata = options.metadata() == null ? new TreeMap<>() : new TreeMap<>(options.metadata());
        metadata.remove(MARK);
        return options.withMetadata(metadata.isEmpty() ? null : metadata);
    }

    /** Looks through the pins that expire, and unpins what this peer has abandoned. Safe to repeat. */
    public CompletionStage<Void> unpin() {
        return unpin(null);
    }

    private CompletionStage<Void> unpin(@Nullable Expiry after) {
        List<Expiry> page = state.get(s -> s.expiring(after, PAGE));
        List<Cid> abandoned = state.get(s -> page.stream().map(Expiry::cid)
                .filter(cid -> s.get(cid).filter(this::isAbandoned).isPresent()).toList());
        if (!abandoned.isEmpty()) {
            LOG.info("unpinning {} shards of uploads that were never finished", abandoned.size());
        }
        return ShardedContent.each(abandoned, shard -> consensus.call(c -> ClaimLog.unpin(c, shard, Instant.now())))
                .thenCompose(v -> page.size() < PAGE ? CompletableFuture.completedFuture(null) : unpin(page.get(PAGE - 1)));
    }

    private boolean isAbandoned(Pin pin) {
        Map<String, String> metadata = pin.options().metadata();
        String upload = metadata == null ? null : metadata.get(MARK);
        return upload != null && upload.startsWith(peer) && !upload.equals(process);
    }
}
