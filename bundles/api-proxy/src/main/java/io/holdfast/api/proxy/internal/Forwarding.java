package io.holdfast.api.proxy.internal;

import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Failure;
import io.holdfast.model.ClusterException;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.eclipse.jetty.client.AsyncRequestContent;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.client.Result;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * One request that is passed on to the daemon, and its answer back, each as fast as the slower side takes it. When one side goes away the
 * other is told.
 */
final class Forwarding implements ReadListener {
    private static final int PIECE = 32 * 1024;
    /** A piece in each direction, and the connection to the daemon with its buffers. */
    static final long RESERVED = 96 * 1024;
    /** Of one connection only. Source: RFC 9110 §7.6.1. */
    private static final Set<String> HOP_BY_HOP = Set.of("connection", "keep-alive", "proxy-connection", "proxy-authenticate",
            "proxy-authorization", "te", "trailer", "transfer-encoding", "upgrade", "host", "expect", "content-length");

    private final Exchange exchange;
    private final KuboNode node;
    private final Request request;
    private final byte[] buffer = new byte[PIECE];
    private final AsyncRequestContent body = new AsyncRequestContent() {
        @Override
        public long getLength() {
            return exchange.request.getContentLengthLong();
        }
    };
    private final Receiver receiver;

    /** Who takes the daemon's answer. What it throws, or its stages fail with, ends the exchange. */
    interface Receiver {
        void head(int status, HttpFields headers) throws IOException;

        CompletionStage<Void> content(byte[] bytes) throws IOException;

        /** @param trailers null = none */
        void end(@Nullable HttpFields trailers);

        /** Whether an error answer can still be given. */
        boolean isUntouched();
    }

    /** @param target path and query for the daemon */
    Forwarding(Exchange exchange, KuboNode node, String target, Receiver receiver) {
        this.receiver = receiver;
        this.exchange = exchange;
        this.node = node;
        this.request = node.request(exchange.request.getMethod(), target);
    }

    /** @throws ClusterException.NotReady if the node is busy */
    void start() {
        exchange.reserve(RESERVED, PIECE);
        HttpServletRequest from = exchange.request;
        request.headers(to -> Collections.list(from.getHeaderNames()).stream().filter(Forwarding::isPassedOn)
                .forEach(name -> Collections.list(from.getHeaders(name)).forEach(value -> to.add(name, value))));
        exchange.done.whenComplete((r, e) -> {
            if (e != null) {
                request.abort(e);
            }
        });
        exchange.endWithClient();
        if (exchange.hasBody()) {
            request.body(body);
            try {
                from.getInputStream().setReadListener(this);
            } catch (IOException e) {
                exchange.done.completeExceptionally(e);
                return;
            }
        }
        request.onResponseHeaders(this::head).onResponseContentAsync(this::content).send(this::end);
    }

    static boolean isPassedOn(String name) {
        return !HOP_BY_HOP.contains(name.toLowerCase(Locale.ROOT));
    }

    @Override
    public void onDataAvailable() throws IOException {
        ServletInputStream in = exchange.request.getInputStream();
        if (!in.isReady() || in.isFinished()) {
            return;
        }
        int n = in.read(buffer);
        if (n > 0) {
            // the next piece is read when this one has left, so that one buffer is enough
            body.write(false, ByteBuffer.wrap(buffer, 0, n), Callback.from(this::goOn, this::onError));
        }
    }

    private void goOn() {
        try {
            onDataAvailable();
        } catch (IOException e) {
            onError(e);
        }
    }

    @Override
    public void onAllDataRead() {
        body.close();
    }

    @Override
    public void onError(Throwable error) {
        body.fail(error);
    }

    private void head(Response response) {
        try {
            receiver.head(response.getStatus(), response.getHeaders());
        } catch (IOException | RuntimeException e) {
            response.abort(e);
        }
    }

    private void content(Response response, Content.Chunk chunk, Runnable next) throws IOException {
        ByteBuffer piece = chunk.getByteBuffer();
        if (!piece.hasRemaining()) {
            next.run();
            return;
        }
        byte[] bytes = new byte[piece.remaining()];
        piece.get(bytes);
        receiver.content(bytes).whenComplete((v, e) -> {
            if (e == null) {
                next.run();
            } else {
                exchange.done.completeExceptionally(e);
            }
        });
    }

    private void end(Result result) {
        if (exchange.done.isDone()) {
            return;
        }
        Throwable failure = result.getFailure();
        if (failure == null) {
            receiver.end(result.getResponse().getTrailers());
        } else if (failure instanceof ClusterException.NotReady && receiver.isUntouched()) {
            exchange.error(failure);
        } else if (receiver.isUntouched()) {
            exchange.response.reset();
            exchange.error(new Failure(HttpServletResponse.SC_BAD_GATEWAY, String.valueOf(node.away(failure).getMessage()), 0));
        } else {
            // the client must not take what it got for the whole answer
            exchange.done.completeExceptionally(failure);
        }
    }
}
