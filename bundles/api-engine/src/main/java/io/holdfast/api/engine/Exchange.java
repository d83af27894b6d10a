package io.holdfast.api.engine;

import io.holdfast.api.engine.StreamAnswer.Frame;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.api.Unfinished;
import io.holdfast.spi.stream.Feed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** One request and its answer. Whoever answers it completes {@link #done}, once; nothing here blocks. */
public final class Exchange {
    /** Up to here Jetty keeps the body in its own buffer, so a plain write cannot block. */
    private static final int SMALL = 4 * 1024;
    /** An answer of this size needs no reservation, so a pin is answered even if transfers are refused. */
    private static final int UNRESERVED = 16 * 1024;
    private static final String LINES = "application/x-ndjson";

    public final HttpServletRequest request;
    public final HttpServletResponse response;
    /** Completes when everything is written; fails to have the connection cut. */
    public final CompletableFuture<Void> done = new CompletableFuture<>();
    private final Map<String, List<String>> headers;
    private final OpenOutputs outputs;
    private final Lasting lasting;
    private final ErrorForm errors;
    /** Bytes of the body, for the access log. */
    public volatile long sent;
    private boolean headed;
    private volatile boolean hasTrailers;
    private volatile LongConsumer budget;
    private volatile long reserved;

    public Exchange(HttpServletRequest request, HttpServletResponse response, Map<String, List<String>> headers, OpenOutputs outputs,
            Lasting lasting,
            ErrorForm errors) {
        this.request = request;
        this.response = response;
        this.headers = headers;
        this.outputs = outputs;
        this.lasting = lasting;
        this.errors = errors;
    }

    /** Whether the request has a body. */
    public boolean hasBody() {
        return request.getContentLengthLong() > 0 || request.getHeader("Transfer-Encoding") != null;
    }

    /** Has this run when the Api is to be let go before this request has ended. */
    public void whenLeaving(Runnable leave) {
        lasting.hold(this, leave);
    }

    /**
     * Reserves the memory that this request holds besides its unsent output, until the request ends.
     *
     * @param bytes the total, not an increment
     * @throws ClusterException.NotReady if the node's budget is used up
     */
    public void reserve(long bytes) {
        reserve(bytes, 0);
    }

    /** As {@link #reserve(long)}, with room for output that is still to be written. */
    public void reserve(long bytes, long output) {
        charge(bytes + output);
        reserved = bytes;
    }

    private void reserveOutput(long unsent) {
        if (unsent > UNRESERVED) {
            charge(reserved + unsent);
        }
    }

    private void charge(long bytes) {
        if (done.isDone()) {
            return;
        }
        if (budget == null) {
            budget = request.getAttribute(Api.RESERVE_MEMORY) instanceof LongConsumer front ? front : unlimited -> {};
        }
        budget.accept(bytes);
    }

    /** Runs this if the client leaves before the request ends. */
    private void whenClientLeaves(Runnable action) {
        if (request.getAttribute(Api.CLIENT_LEFT) instanceof CompletionStage<?> left) {
            left.thenRun(action);
        }
    }

    /** Ends this request if its client leaves. */
    public void endWithClient() {
        whenClientLeaves(() -> done.completeExceptionally(new IOException("the client has left")));
    }

    /** Cancels this look-up if the client leaves before it ends. Not for changes: a cancelled change may still be applied. */
    public <T> CompletionStage<T> whileClientWaits(CompletionStage<T> lookup) {
        CompletableFuture<T> running = lookup.toCompletableFuture();
        if (!running.isDone()) {
            try {
                reserve(reserved);
                whenClientLeaves(() -> running.cancel(true));
            } catch (ClusterException.NotReady busy) {
                running.cancel(true);
                return CompletableFuture.failedFuture(busy);
            }
        }
        return running.exceptionallyCompose(e -> CompletableFuture
                .failedFuture(running.isCancelled() ? new ClusterException.Refused("the look-up was cancelled") : e));
    }

    /** The next Api goes on from here. Everything written must have been sent, and request and response must be left alone from now on. */
    public void handOn(Map<String, Object> state, AutoCloseable source) {
        done.completeExceptionally(new Unfinished(state, source));
    }

    /** The headers that every answer of a handler has. */
    public void handlerHeaders() {
        if (headed || response.isCommitted()) {
            return;
        }
        headed = true;
        response.setHeader("Content-Type", "application/json");
        headers.forEach((name, values) -> values.forEach(v -> {
            if (name.equalsIgnoreCase("Content-Type")) {
                response.setHeader(name, v);
            } else {
                response.addHeader(name, v);
            }
        }));
    }

    /** Calls the body lines of JSON if the client asks for that; to others it is {@code application/json}, as from IPFS Cluster. */
    public void lineType() {
        String accepted = request.getHeader("Accept");
        if (accepted != null && accepted.contains(LINES)) {
            response.setHeader("Content-Type", LINES);
        }
    }

    /** 204. */
    public void empty() {
        handlerHeaders();
        response.setStatus(HttpServletResponse.SC_NO_CONTENT);
        done.complete(null);
    }

    /** 204 when this stage is done. */
    public void empty(CompletionStage<Void> stage) {
        stage.whenComplete((v, e) -> {
            if (e != null) {
                error(e);
            } else {
                empty();
            }
        });
    }

    /** A status without headers and body of ours. */
    public void bare(int status) {
        response.setStatus(status);
        response.setContentLength(0);
        done.complete(null);
    }

    /** A JSON document, complete with its line end. */
    public void json(int status, byte[] body) {
        handlerHeaders();
        response.setStatus(status);
        body(body);
    }

    public void json(int status, String body) {
        json(status, body.getBytes(StandardCharsets.UTF_8));
    }

    public void error(Throwable error) {
        error(Failure.of(error));
    }

    public void error(Failure failure) {
        if (done.isDone()) {
            // the response may belong to the connection's next request by now
            return;
        }
        if (failure.retryAfter() > 0) {
            response.setHeader("Retry-After", Long.toString(failure.retryAfter()));
        }
        json(errors.status(failure), errors.body(failure));
    }

    /** How this Api tells of errors. */
    public ErrorForm errors() {
        return errors;
    }

    public void body(byte[] body) {
        sent = body.length;
        try {
            if (body.length <= SMALL) {
                // the length is left to the server: were it known, this write would be the last one, and would go to the network
                response.getOutputStream().write(body);
                done.complete(null);
            } else {
                reserveOutput(body.length);
                // only a chunked answer can have trailers
                if (!hasTrailers) {
                    response.setContentLength(body.length);
                }
                finishWith(output().write(body));
            }
        } catch (ClusterException.NotReady busy) {
            response.setHeader("Content-Encoding", null);
            response.setHeader("Content-Type", "application/json");
            response.setHeader("Cache-Control", "no-store");
            error(busy);
        } catch (IOException | IllegalStateException e) {
            done.completeExceptionally(e);
        }
    }

    /** Ends the answer when this does. */
    public void finishWith(CompletionStage<?> last) {
        last.whenComplete((r, e) -> {
            if (e != null) {
                done.completeExceptionally(e);
            } else {
                done.complete(null);
            }
        });
    }

    /** The asynchronous way to write the body; to be asked for once. Watched: a client that stops reading is given up. */
    public AsyncOutput output() throws IOException {
        AsyncOutput output = new AsyncOutput(response.getOutputStream(), this::reserveOutput);
        outputs.watch(output, this);
        return output;
    }

    /** Answers with the object that this stage gives. */
    public <T> void object(CompletionStage<T> stage, Function<T, byte[]> writer) {
        stage.whenComplete((value, e) -> {
            try {
                if (e != null) {
                    error(e);
                } else {
                    json(HttpServletResponse.SC_OK, writer.apply(value));
                }
            } catch (RuntimeException broken) {
                done.completeExceptionally(broken);
            }
        });
    }

    /** Answers with all that this feed gives, a JSON document a line. */
    public <T> void lines(Feed<T> feed, JsonLine<T> writer) {
        new StreamAnswer<>(this, feed, writer, Frame.NONE).start();
    }

    /** As {@link #lines}, of a page of at most so many when the limit is not 0; what ends it is told by its CID. */
    public <T> void lines(Feed<T> feed, int limit, JsonLine<T> writer, Function<T, Cid> cid) {
        if (limit == 0) {
            lines(feed, writer);
        } else {
            new PageAnswer<>(this, feed, limit, writer, cid).start();
        }
    }

    /** Answers with all that this feed gives, as one JSON array: what clients of the seed's time expect. */
    public <T> void array(Feed<T> feed, JsonLine<T> writer) {
        new StreamAnswer<>(this, feed, writer, Frame.ARRAY).start();
    }

    /** Sets the trailers, where the client's HTTP version has them. */
    public void trailers(java.util.function.Supplier<Map<String, String>> trailers) {
        if (request.getProtocol().equals("HTTP/1.1")) {
            response.setTrailerFields(trailers);
            hasTrailers = true;
        }
    }
}
