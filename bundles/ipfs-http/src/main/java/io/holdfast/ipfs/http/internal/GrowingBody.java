package io.holdfast.ipfs.http.internal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The body of a request that is sent while it is made, in HTTP's chunks. Thread-safe; taken from on the transport's thread. */
@NullMarked
final class GrowingBody {
    private static final int CHUNK = 1 << 20;
    private static final byte[] LINE = {'\r', '\n'};
    private static final byte[] END = {'0', '\r', '\n', '\r', '\n'};

    /** @param sent is run on the transport's thread when the pieces are not needed any more */
    private record Part(List<ByteBuffer> pieces, Runnable sent) {
        int size() {
            return pieces.stream().mapToInt(ByteBuffer::remaining).sum();
        }
    }

    private final Deque<Part> waiting = new ArrayDeque<>();
    private List<Part> sending = List.of();
    private final CompletableFuture<Void> continued = new CompletableFuture<>();
    private boolean awaitsContinue;
    private boolean isWhole;
    private boolean hasEnded;
    private volatile Runnable listener = () -> {};

    /** A body to which the caller adds nothing before {@link #continued} completes. */
    static GrowingBody afterContinue() {
        GrowingBody body = new GrowingBody();
        body.awaitsContinue = true;
        return body;
    }

    boolean awaitsContinue() {
        return awaitsContinue;
    }

    /** Completes on the transport's thread when the daemon has answered {@code 100 Continue}. */
    CompletableFuture<Void> continued() {
        return continued;
    }

    /** Is run whenever there is more to send. */
    void listen(Runnable more) {
        listener = more;
    }

    /** Adds pieces, which must not change before they are sent. */
    void add(List<ByteBuffer> pieces, Runnable sent) {
        synchronized (this) {
            waiting.add(new Part(pieces, sent));
        }
        listener.run();
    }

    /** Nothing is added any more. */
    void end() {
        synchronized (this) {
            isWhole = true;
        }
        listener.run();
    }

    /** What is to be sent next, now that all that was given before is sent; empty when there is nothing now; null at the end. */
    ByteBuffer @Nullable [] next() {
        sending.forEach(part -> part.sent.run());
        sending = new ArrayList<>();
        int size = 0;
        synchronized (this) {
            if (hasEnded) {
                return null;
            }
            if (waiting.isEmpty() && isWhole) {
                hasEnded = true;
                return new ByteBuffer[] {ByteBuffer.wrap(END)};
            }
            while (!waiting.isEmpty() && size < CHUNK) {
                Part part = waiting.remove();
                size += part.size();
                sending.add(part);
            }
        }
        return size == 0 ? new ByteBuffer[0] : chunk(size);
    }

    private ByteBuffer[] chunk(int size) {
        List<ByteBuffer> all = new ArrayList<>();
        all.add(ByteBuffer.wrap((Integer.toHexString(size) + "\r\n").getBytes(StandardCharsets.US_ASCII)));
        sending.forEach(part -> all.addAll(part.pieces));
        all.add(ByteBuffer.wrap(LINE));
        return all.toArray(ByteBuffer[]::new);
    }
}
