package io.holdfast.api.rest.internal;

import io.holdfast.api.engine.DocumentAnswer;
import io.holdfast.api.engine.Exchange;
import io.holdfast.model.PeerId;
import io.holdfast.model.PeerRepoGc;
import io.holdfast.model.json.Json;
import io.holdfast.spi.cluster.Cluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** {@code POST /ipfs/gc}: streams the document that {@link Json#writeRepoGc} writes. */
@NullMarked
final class GcAnswer {
    private static final long BYTES_PER_KEY = 160;

    private GcAnswer() {}

    static void collect(Exchange x, Cluster cluster, boolean isLocal) {
        x.reserve(0);
        cluster.repoGc(isLocal).thenApply(GcAnswer::parts).whenComplete((parts, e) -> {
            if (e != null) {
                x.error(e);
            } else {
                DocumentAnswer.send(x, BYTES_PER_KEY * parts.size(), parts);
            }
        });
    }

    static List<Json.Writer> parts(Map<PeerId, PeerRepoGc> collected) {
        List<Json.Writer> parts = new ArrayList<>();
        parts.add(to -> {
            to.writeStartObject();
            to.writeObjectFieldStart("peer_map");
        });
        collected.entrySet().stream().sorted(Comparator.comparing(peer -> peer.getKey().toString())).forEach(peer -> {
            parts.add(to -> to.writeFieldName(peer.getKey().toString()));
            addPeer(parts, peer.getValue());
        });
        parts.add(to -> {
            to.writeEndObject();
            to.writeEndObject();
            to.writeRaw('\n');
        });
        return parts;
    }

    private static void addPeer(List<Json.Writer> parts, PeerRepoGc gc) {
        if (gc.keys() == null || gc.keys().isEmpty()) {
            parts.add(to -> Json.write(to, gc));
            return;
        }
        parts.add(to -> {
            to.writeStartObject();
            to.writeStringField("peer", Objects.toString(gc.peer(), ""));
            to.writeStringField("peername", gc.peername());
            to.writeArrayFieldStart("keys");
        });
        gc.keys().forEach(key -> parts.add(to -> Json.write(to, key)));
        parts.add(to -> {
            to.writeEndArray();
            if (!gc.error().isEmpty()) {
                to.writeStringField("error", gc.error());
            }
            to.writeEndObject();
        });
    }
}
