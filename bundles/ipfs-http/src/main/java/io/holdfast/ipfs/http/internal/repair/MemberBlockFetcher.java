package io.holdfast.ipfs.http.internal.repair;

import io.holdfast.ipfs.http.internal.job.Jobs;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.exchange.BlockSession;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Gets single blocks from the other members, whichever daemon they have. Thread-safe. */
@NullMarked
public final class MemberBlockFetcher {
    private final Supplier<Optional<BlockExchange>> exchange;
    private final Jobs jobs;

    public MemberBlockFetcher(Supplier<Optional<BlockExchange>> exchange, Jobs jobs) {
        this.exchange = exchange;
        this.jobs = jobs;
    }

    /** The checked bytes; empty if no member gives them. The members in {@code first} are asked before the others. */
    CompletableFuture<Optional<ByteBuffer>> fetch(Cid cid, List<PeerId> first) {
        Optional<BlockExchange> members = exchange.get();
        if (members.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return jobs.start(job -> {
            AtomicReference<ByteBuffer> received = new AtomicReference<>();
            BlockSession session = members.get().open(first, (same, block) -> {
                received.set(ByteBuffer.allocate(block.remaining()).put(block.duplicate()).flip());
                return CompletableFuture.completedFuture(null);
            });
            job.onEnd(session::close);
            return session.fetch(cid).handle((taken, e) -> Optional.ofNullable(received.get())).toCompletableFuture();
        });
    }
}
