package io.holdfast.consensus.raft.internal.compare;

import io.holdfast.model.PeerId;
import io.holdfast.spi.host.Host;
import io.holdfast.spi.host.HostException;
import io.holdfast.spi.host.ProtocolHandler;
import io.holdfast.spi.host.Stream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries digests between members. The asker sends one byte: 1 if it has found a difference and wants the other member to recompute its
 * digest, else 0. The answer is a {@link DigestReport}, up to the end of the stream. Never blocks.
 */
@NullMarked
public final class DigestExchange implements ProtocolHandler {
    public static final String PROTOCOL = "/holdfast/digest/1.0.0";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(DigestExchange.class);

    private final Host host;
    private final Predicate<PeerId> mayAsk;
    private final OwnDigest own;

    DigestExchange(Host host, Predicate<PeerId> mayAsk, OwnDigest own) {
        this.host = host;
        this.mayAsk = mayAsk;
        this.own = own;
    }

    @Override
    public CompletionStage<Void> handle(Stream stream) {
        PeerId peer = stream.connection().peer();
        if (!mayAsk.test(peer)) {
            return CompletableFuture.failedFuture(new HostException(HostException.Reason.GATED, peer + " is no member"));
        }
        return limited(stream.read(1).thenCompose(request -> {
            if (request.hasRemaining() && request.get() == 1) {
                own.doubt();
            }
            return stream.write(own.report().encode());
        }));
    }

    /** Never fails: the report's status says why a member gave none. */
    CompletableFuture<DigestReport> ask(PeerId member, boolean recompute) {
        return host.open(member, List.of(PROTOCOL), TIMEOUT).thenCompose(stream -> {
            CompletionStage<DigestReport> answer = stream.write(ByteBuffer.wrap(new byte[] {(byte) (recompute ? 1 : 0)}))
                    .thenCompose(sent -> stream.closeWrite())
                    .thenCompose(closed -> read(stream, ByteBuffer.allocate(DigestReport.MAX_BYTES + 1)));
            return limited(answer).whenComplete((report, e) -> stream.reset(Stream.NO_ERROR));
        }).exceptionally(e -> failed(member, e)).toCompletableFuture();
    }

    private static CompletionStage<DigestReport> read(Stream stream, ByteBuffer answer) {
        return stream.read(answer.remaining()).thenCompose(piece -> {
            boolean isEnd = !piece.hasRemaining();
            answer.put(piece);
            return isEnd || !answer.hasRemaining() ? CompletableFuture.completedFuture(DigestReport.decode(answer.flip()))
                    : read(stream, answer);
        });
    }

    private static <T> CompletableFuture<T> limited(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static DigestReport failed(PeerId member, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        LOG.debug("{} sent no digest: {}", member, String.valueOf(cause));
        boolean isOlder = cause instanceof HostException e && e.reason() == HostException.Reason.NOT_SUPPORTED;
        return DigestReport.of(isOlder ? DigestReport.Status.OLDER_VERSION : DigestReport.Status.NO_ANSWER);
    }
}
