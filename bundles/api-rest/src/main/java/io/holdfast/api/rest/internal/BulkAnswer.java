package io.holdfast.api.rest.internal;

import io.holdfast.api.engine.AsyncOutput;
import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Failure;
import io.holdfast.api.engine.Texts;
import io.holdfast.model.ClusterException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What the client of a bulk request is told: an object for each line that it sent, or only for those that failed and then how many there were. */
final class BulkAnswer {
    private final Exchange exchange;
    private final boolean quiet;
    private AsyncOutput output;
    private CompletionStage<Void> last = CompletableFuture.completedFuture(null);
    private ClusterException known;
    private Failure told;
    private long done;
    private long failed;

    /**
     * Goes on behind these.
     *
     * @param done   lines that were
     * @param failed lines that did
     */
    BulkAnswer(Exchange exchange, boolean quiet, long done, long failed) {
        this.exchange = exchange;
        this.quiet = quiet;
        this.done = done;
        this.failed = failed;
    }

    long done() {
        return done;
    }

    long failed() {
        return failed;
    }

    /**
     * Tells of these lines.
     *
     * @param outcomes of those that could be read, in their order
     */
    void lines(List<BulkLine> lines, List<Optional<ClusterException>> outcomes) throws IOException {
        StringBuilder text = new StringBuilder(quiet ? 256 : lines.size() * 112);
        int next = 0;
        for (BulkLine line : lines) {
            Failure failure = line.error() != null ? line.error() : failure(outcomes.get(next++).orElse(null));
            if (failure == null) {
                done++;
            } else {
                failed++;
            }
            if (failure != null || !quiet) {
                line(text, line, failure);
            }
        }
        if (!text.isEmpty()) {
            write(text);
        }
    }

    private Failure failure(ClusterException error) {
        if (error == null) {
            return null;
        }
        if (error != known) {
            // one failure of the node may be that of a thousand lines, and is to be logged once
            known = error;
            told = Failure.of(error);
        }
        return told;
    }

    private static void line(StringBuilder to, BulkLine line, Failure failure) {
        to.append("{\"line\":").append(line.number());
        if (line.cid() != null) {
            to.append(",\"cid\":\"").append(line.cid()).append('"');
        }
        if (failure == null) {
            to.append(",\"ok\":true}\n");
        } else {
            to.append(",\"ok\":false,\"code\":").append(failure.status()).append(",\"message\":").append(Texts.quote(failure.message())).append("}\n");
        }
    }

    private void write(CharSequence text) throws IOException {
        if (output == null) {
            begin();
            output = exchange.output();
        }
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        exchange.sent += bytes.length;
        last = output.write(bytes);
    }

    private void begin() {
        if (!exchange.response.isCommitted()) {
            exchange.handlerHeaders();
            exchange.lineType();
            exchange.response.setStatus(HttpServletResponse.SC_OK);
            if (exchange.request.getProtocol().equals("HTTP/1.1")) {
                // said, because a connection that closes would end the body too, and then nobody sees that it was cut
                exchange.response.setHeader("Transfer-Encoding", "chunked");
            }
        }
    }

    /** Bytes that the client has not taken yet. */
    long pending() {
        return output == null ? 0 : output.pending();
    }

    /** Completes when the client has taken everything so far; fails when it never will. */
    CompletionStage<Void> taken() {
        return last;
    }

    /** All has been told. Completes when it is sent. */
    CompletionStage<Void> end() throws IOException {
        if (quiet) {
            write("{\"done\":" + done + ",\"failed\":" + failed + "}\n");
        } else if (output == null && !exchange.response.isCommitted()) {
            exchange.handlerHeaders();
            exchange.response.setStatus(HttpServletResponse.SC_OK);
        }
        return last;
    }
}
