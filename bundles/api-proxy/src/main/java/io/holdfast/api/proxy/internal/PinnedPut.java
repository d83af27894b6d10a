package io.holdfast.api.proxy.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Failure;
import io.holdfast.api.engine.StreamAnswer;
import io.holdfast.api.engine.Texts;
import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.json.Json;
import io.holdfast.spi.cluster.Cluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;

/** Pins what the daemon says it has stored ({@code block/put}, {@code dag/put}), and gives its answer to the client then. */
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
            CompletableFuture.allOf(pins.toArray(CompletableFuture[]::new)).whenComplete((v, e) -> {
                if (e != null) {
                    String reason = Texts.headerValue(Failure.of(e).message());
                    exchange.response.setHeader("Trailer", StreamAnswer.TRAILER);
                    exchange.trailers(() -> Map.of(StreamAnswer.TRAILER, reason));
                }
                exchange.json(200, answer.toByteArray());
            });
        } catch (IOException | IllegalArgumentException e) {
            exchange.error(new Failure(500, "the daemon's answer cannot be read: " + e.getMessage(), 0));
        }
    }

    /** {@code {"Key":"<cid>",…}} of a block, {@code {"Cid":{"/":"<cid>"}}} of a node, one after another. */
    private static List<Cid> cids(byte[] json) throws IOException {
        List<Cid> cids = new ArrayList<>();
        try (JsonParser p = Json.FACTORY.createParser(json)) {
            for (JsonToken token = p.nextToken(); token != null; token = p.nextToken()) {
                if (token == JsonToken.VALUE_STRING && ("Key".equals(p.currentName()) || "/".equals(p.currentName()))) {
                    cids.add(Cid.parse(p.getText()));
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
