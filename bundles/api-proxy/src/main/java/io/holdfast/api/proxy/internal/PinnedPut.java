package io.holdfast.api.proxy.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Failure;
import io.holdfast.api.engine.StreamAnswer;
import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.json.Json;
import io.holdfast.spi.cluster.Cluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;

/**
 * Pins what kubo has stored for {@code block/put}, {@code dag/put} or {@code dag/import}. The client gets kubo's answer after that, so each
 * error has a status code.
 */
final class PinnedPut implements Forwarding.Receiver {
    /** Of the daemon's answer: about ten thousand blocks. */
    private static final int MOST = 1 << 20;
    /** Bytes of heap for each byte of the answer: each line becomes a pending pin. */
    private static final long PER_BYTE = 12;

    private final Exchange exchange;
    private final Cluster cluster;
    private final ByteArrayOutputStream answer = new ByteArrayOutputStream();
    private int status;

    PinnedPut(Exchange exchange, Cluster cluster) {
        this.exchange = exchange;
        this.cluster = cluster;
    }

    @Override
    public void head(int given, HttpFields headers) {
        status = given;
        headers.stream().filter(field -> field.getLowerCaseName().startsWith("access-control-") || field.is("X-Chunked-Output"))
                .forEach(field -> exchange.response.addHeader(field.getName(), field.getValue()));
    }

    @Override
    public CompletionStage<Void> content(byte[] bytes) throws IOException {
        if (answer.size() + bytes.length > MOST) {
            throw new IOException("the daemon's answer is longer than " + MOST + " bytes: expected fewer blocks in a request");
        }
        exchange.reserve(Forwarding.RESERVED + PER_BYTE * (answer.size() + bytes.length));
        answer.writeBytes(bytes);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void end(@Nullable HttpFields trailers) {
        if (status != 200) {
            exchange.json(status, answer.toByteArray());
            return;
        }
        try {
            List<CompletableFuture<?>> pins = new ArrayList<>();
            for (Cid cid : cids(answer.toByteArray())) {
                pins.add(cluster.pin(Pin.of(cid, PinOptions.DEFAULT)).toCompletableFuture());
            }
            String kuboError = trailers == null ? null : trailers.get(StreamAnswer.TRAILER);
            CompletableFuture.allOf(pins.toArray(CompletableFuture[]::new)).whenComplete((v, e) -> {
                if (e != null) {
                    exchange.error(e);
                } else if (kuboError != null && !kuboError.isEmpty()) {
                    exchange.error(new Failure(500, kuboError, 0));
                } else if (!exchange.done.isDone()) {
                    exchange.json(200, answer.toByteArray());
                }
            });
        } catch (IOException | IllegalArgumentException e) {
            exchange.error(new Failure(500, "the daemon's answer cannot be read: " + e.getMessage(), 0));
        }
    }

    /**
     * Finds the CIDs in lines of three forms: {@code {"Key":"<cid>"}} for a block, {@code {"Cid":{"/":"<cid>"}}} for a node, and
     * {@code {"Root":{"Cid":{"/":"<cid>"},"PinErrorMsg":""}}} for the root of a CAR. Leaves out the roots that kubo could not pin.
     */
    private static List<Cid> cids(byte[] json) throws IOException {
        List<Cid> cids = new ArrayList<>();
        try (JsonParser p = Json.FACTORY.createParser(json)) {
            for (JsonToken token = p.nextToken(); token != null; token = p.nextToken()) {
                String field = token == JsonToken.VALUE_STRING ? p.currentName() : null;
                if ("Key".equals(field) || "/".equals(field)) {
                    cids.add(Cid.parse(p.getText()));
                } else if ("PinErrorMsg".equals(field) && !p.getText().isEmpty() && !cids.isEmpty()) {
                    cids.remove(cids.size() - 1);
                }
            }
        }
        return cids;
    }

    @Override
    public boolean isUntouched() {
        return true;
    }
}
