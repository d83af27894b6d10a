package io.holdfast.api.engine;

import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.model.json.Json;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** Streams a JSON document part by part, as fast as the client reads it. */
@NullMarked
public final class DocumentAnswer {
    private static final int PIECE = 64 * 1024;

    private final Exchange exchange;
    private final Iterator<Json.Writer> parts;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final JsonGenerator generator;

    private DocumentAnswer(Exchange exchange, List<Json.Writer> parts) throws IOException {
        this.exchange = exchange;
        this.parts = parts.iterator();
        this.generator = Json.FACTORY.createGenerator(bytes);
    }

    /**
     * Answers 200 with the document, or 503 if the node is busy. All parts write to the same generator.
     *
     * @param heldBytes the memory of the values that the parts refer to
     */
    public static void send(Exchange exchange, long heldBytes, List<Json.Writer> parts) {
        try {
            DocumentAnswer answer = new DocumentAnswer(exchange, parts);
            byte[] first = answer.nextPiece();
            if (!answer.parts.hasNext()) {
                exchange.json(HttpServletResponse.SC_OK, first);
                return;
            }
            exchange.reserve(heldBytes + 2 * PIECE, first.length + PIECE);
            exchange.handlerHeaders();
            AsyncOutput output = exchange.output();
            answer.continueAfter(output.write(first), output);
        } catch (IOException | RuntimeException e) {
            exchange.error(e);
        }
    }

    private void continueAfter(CompletionStage<Void> written, AsyncOutput output) {
        try {
            CompletableFuture<Void> last = written.toCompletableFuture();
            while (last.isDone() && !last.isCompletedExceptionally() && parts.hasNext()) {
                last = output.write(nextPiece()).toCompletableFuture();
            }
            CompletionStage<Void> awaited = last;
            if (last.isCompletedExceptionally() || !parts.hasNext()) {
                exchange.finishWith(awaited);
            } else {
                awaited.whenComplete((r, e) -> continueAfter(awaited, output));
            }
        } catch (IOException | RuntimeException e) {
            exchange.done.completeExceptionally(e);
        }
    }

    private byte[] nextPiece() throws IOException {
        bytes.reset();
        while (parts.hasNext() && bytes.size() < PIECE) {
            parts.next().write(generator);
        }
        generator.flush();
        exchange.sent += bytes.size();
        return bytes.toByteArray();
    }
}
