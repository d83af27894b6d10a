package io.holdfast.ipfs.embedded.internal.message;

import io.holdfast.ipfs.embedded.internal.archive.ByteStream;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes pulled content as fast as the client takes it, without a thread of its own. One party at a time moves it on: the container
 * when there is room again, or the source when the content awaited has come.
 */
@NullMarked
final class BodyWriter implements WriteListener {
    private static final int PIECE = 64 * 1024;

    private final ServletOutputStream out;
    private final ByteStream content;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private ByteBuffer rest;
    /** Whose headers have to be sent first; null when they go with the content. */
    private @Nullable HttpServletResponse unsent;

    BodyWriter(ServletOutputStream out, ByteBuffer first, ByteStream content) {
        this.out = out;
        this.rest = first;
        this.content = content;
    }

    /** Sends the headers and nothing else. */
    static BodyWriter headers(HttpServletResponse response) throws IOException {
        BodyWriter writer = new BodyWriter(response.getOutputStream(), ByteBuffer.allocate(0), ByteStream.of());
        writer.unsent = response;
        return writer;
    }

    CompletionStage<Void> done() {
        return done;
    }

    @Override
    public void onWritePossible() {
        try {
            while (!done.isDone() && out.isReady()) {
                if (unsent != null) {
                    HttpServletResponse response = unsent;
                    unsent = null;
                    response.flushBuffer();
                    continue;
                }
                if (rest.hasRemaining()) {
                    piece();
                    continue;
                }
                // the reservation covers one piece at a time
                rest = ByteBuffer.allocate(0);
                CompletableFuture<@Nullable ByteBuffer> next = content.next().toCompletableFuture();
                if (!next.isDone()) {
                    next.whenComplete((bytes, e) -> {
                        if (e != null) {
                            onError(GatewayAnswer.cause(e));
                        } else if (take(bytes)) {
                            onWritePossible();
                        }
                    });
                    return;
                }
                take(next.join());
            }
        } catch (IOException | RuntimeException e) {
            onError(GatewayAnswer.cause(e));
        }
    }

    private void piece() throws IOException {
        int n = Math.min(PIECE, rest.remaining());
        if (rest.hasArray()) {
            out.write(rest.array(), rest.arrayOffset() + rest.position(), n);
            rest.position(rest.position() + n);
        } else {
            byte[] copy = new byte[n];
            rest.get(copy);
            out.write(copy);
        }
    }

    private boolean take(@Nullable ByteBuffer bytes) {
        if (bytes == null) {
            done.complete(null);
            return false;
        }
        rest = bytes;
        return true;
    }

    @Override
    public void onError(Throwable e) {
        done.completeExceptionally(e);
    }
}
