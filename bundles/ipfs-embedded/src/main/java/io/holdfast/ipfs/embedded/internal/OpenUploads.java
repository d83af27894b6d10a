package io.holdfast.ipfs.embedded.internal;

import io.holdfast.model.Cid;
import io.holdfast.spi.ipfs.BlockUpload;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Knows when each open upload began. Garbage collection keeps all blocks that were put since then. Thread-safe. */
@NullMarked
final class OpenUploads {
    private final Clock clock;
    private final Map<BlockUpload, Instant> starts = new ConcurrentHashMap<>();

    OpenUploads(Clock clock) {
        this.clock = clock;
    }

    /** Opens an upload that lasts until it is closed. */
    BlockUpload open(BiFunction<Cid, ByteBuffer, CompletableFuture<@Nullable Void>> store) {
        BlockUpload upload = new BlockUpload() {
            @Override
            public CompletableFuture<@Nullable Void> put(Cid cid, ByteBuffer data) {
                return store.apply(cid, data);
            }

            @Override
            public CompletableFuture<@Nullable Void> end() {
                return CompletableFuture.completedFuture(null);
            }

            @Override
            public void close() {
                starts.remove(this);
            }
        };
        starts.put(upload, clock.instant());
        return upload;
    }

    Optional<Instant> oldestStart() {
        return starts.values().stream().min(Comparator.naturalOrder());
    }
}
