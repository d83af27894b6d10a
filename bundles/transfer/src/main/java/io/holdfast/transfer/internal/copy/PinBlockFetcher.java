package io.holdfast.transfer.internal.copy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.exchange.BlockSession;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Reads the blocks of one pin from other members, and asks the pin's holders first. Thread-safe; never blocks. */
public final class PinBlockFetcher implements AutoCloseable {
    private final @Nullable BlockExchange exchange;
    private final Pin pin;
    private final Map<Cid, CompletableFuture<ByteBuffer>> wanted = new HashMap<>();
    private @Nullable BlockSession session;
    private boolean isClosed;

    /** Opens no session until the first read. The exchange is null on a node without a network. */
    public PinBlockFetcher(@Nullable BlockExchange exchange, Pin pin) {
        this.exchange = exchange;
        this.pin = pin;
    }

    /** Completes with bytes that match the CID. */
    public CompletableFuture<ByteBuffer> read(Cid cid) {
        CompletableFuture<ByteBuffer> block = new CompletableFuture<>();
        BlockSession open;
        synchronized (this) {
            if (exchange == null || isClosed || BlockChecks.isOversized(cid)) {
                return CompletableFuture.failedFuture(new ClusterException.NotFound("no other member can be asked"));
            }
            CompletableFuture<ByteBuffer> running = wanted.putIfAbsent(cid, block);
            if (running != null) {
                return running.thenApply(ByteBuffer::duplicate);
            }
            if (session == null) {
                session = exchange.open(Objects.requireNonNullElse(pin.allocations(), List.of()), this::receive);
            }
            open = session;
        }
        open.fetch(cid).whenComplete((done, e) -> {
            forget(cid);
            if (e != null) {
                block.completeExceptionally(e);
            }
        });
        return block.thenApply(ByteBuffer::duplicate);
    }

    private CompletionStage<Void> receive(Cid cid, ByteBuffer bytes) {
        CompletableFuture<ByteBuffer> block = waiting(cid);
        if (block != null) {
            // the sender reuses its buffer
            block.complete(ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip());
        }
        return CompletableFuture.completedFuture(null);
    }

    private synchronized @Nullable CompletableFuture<ByteBuffer> waiting(Cid cid) {
        return wanted.get(cid);
    }

    private synchronized void forget(Cid cid) {
        wanted.remove(cid);
    }

    @Override
    public void close() {
        BlockSession open;
        synchronized (this) {
            isClosed = true;
            open = session;
        }
        if (open != null) {
            open.close();
        }
    }
}
