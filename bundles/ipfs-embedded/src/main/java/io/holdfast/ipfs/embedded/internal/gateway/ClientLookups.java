package io.holdfast.ipfs.embedded.internal.gateway;

import io.holdfast.model.Cid;
import io.holdfast.spi.api.Api;
import io.holdfast.unixfs.BlockSource;
import jakarta.servlet.http.HttpServletRequest;
import java.io.EOFException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Reads the blocks of one request, and stops the daemon's search for them when the client leaves. Thread-safe. */
@NullMarked
final class ClientLookups implements BlockSource {
    private static final String LEFT = "the client closed its connection";

    private final BlockSource source;
    private final BooleanSupplier readAhead;
    private final Set<CompletableFuture<ByteBuffer>> running = ConcurrentHashMap.newKeySet();
    private volatile boolean hasLeft;

    private ClientLookups(BlockSource source, BooleanSupplier readAhead) {
        this.readAhead = readAhead;
        this.source = source;
    }

    static ClientLookups of(HttpServletRequest request, BooleanSupplier readAhead, BlockSource source) {
        ClientLookups lookups = new ClientLookups(source, readAhead);
        if (request.getAttribute(Api.CLIENT_LEFT) instanceof CompletionStage<?> left) {
            left.thenRun(lookups::cancelAll);
        }
        return lookups;
    }

    @Override
    public CompletionStage<ByteBuffer> get(Cid cid) {
        CompletableFuture<ByteBuffer> lookup = source.get(cid).toCompletableFuture();
        running.add(lookup);
        if (hasLeft) {
            lookup.cancel(true);
            running.remove(lookup);
            return CompletableFuture.failedFuture(new EOFException(LEFT));
        }
        return lookup.whenComplete((block, e) -> running.remove(lookup)).exceptionallyCompose(e -> CompletableFuture
                .failedFuture(lookup.isCancelled() && hasLeft ? new EOFException(LEFT) : e));
    }

    @Override
    public boolean allowsReadAhead() {
        return readAhead.getAsBoolean();
    }

    void cancelAll() {
        hasLeft = true;
        running.forEach(lookup -> lookup.cancel(true));
    }
}
