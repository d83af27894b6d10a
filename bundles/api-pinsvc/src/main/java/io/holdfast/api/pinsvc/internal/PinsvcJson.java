package io.holdfast.api.pinsvc.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.json.Json;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.RequestInfo;
import io.holdfast.spi.request.RequestPage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The JSON of the answers. Source: ipfs/pinning-services-api-spec, PinStatus, PinResults and Failure. */
final class PinsvcJson {
    private static final int MOST_DELEGATES = 20;

    private PinsvcJson() {}

    /** @param fallback the delegates of a request that nothing is known of yet */
    static byte[] status(RequestInfo info, List<Multiaddr> fallback) {
        return Json.toBytes(to -> write(to, info, fallback));
    }

    /** The parts of one document. */
    static List<Json.Writer> results(RequestPage page, List<Multiaddr> fallback) {
        List<Json.Writer> parts = new ArrayList<>();
        parts.add(to -> {
            to.writeStartObject();
            to.writeNumberField("count", page.count());
            to.writeArrayFieldStart("results");
        });
        page.requests().forEach(info -> parts.add(to -> write(to, info, fallback)));
        parts.add(to -> {
            to.writeEndArray();
            to.writeEndObject();
        });
        return parts;
    }

    /** @param reason for machines, such as {@code NOT_FOUND} */
    static byte[] error(String reason, String details) {
        return Json.toBytes(to -> {
            to.writeStartObject();
            to.writeObjectFieldStart("error");
            to.writeStringField("reason", reason);
            to.writeStringField("details", details);
            to.writeEndObject();
            to.writeEndObject();
        });
    }

    private static void write(JsonGenerator to, RequestInfo info, List<Multiaddr> fallback) throws IOException {
        PinRequest request = info.request();
        to.writeStartObject();
        to.writeStringField("requestid", request.id());
        to.writeStringField("status", info.status().name().toLowerCase(Locale.ROOT));
        to.writeStringField("created", request.created().toString());
        to.writeObjectFieldStart("pin");
        to.writeStringField("cid", request.cid().toString());
        if (!request.name().isEmpty()) {
            to.writeStringField("name", request.name());
        }
        if (!request.origins().isEmpty()) {
            addresses(to, "origins", request.origins());
        }
        if (!request.meta().isEmpty()) {
            to.writeObjectFieldStart("meta");
            for (Map.Entry<String, String> entry : new TreeMap<>(request.meta()).entrySet()) {
                to.writeStringField(entry.getKey(), entry.getValue());
            }
            to.writeEndObject();
        }
        to.writeEndObject();
        addresses(to, "delegates", (info.delegates().isEmpty() ? fallback : info.delegates()).stream().limit(MOST_DELEGATES).toList());
        if (!info.details().isEmpty()) {
            to.writeObjectFieldStart("info");
            to.writeStringField("status_details", info.details());
            to.writeEndObject();
        }
        to.writeEndObject();
    }

    private static void addresses(JsonGenerator to, String key, Collection<Multiaddr> addresses) throws IOException {
        to.writeArrayFieldStart(key);
        for (Multiaddr address : addresses) {
            to.writeString(address.toString());
        }
        to.writeEndArray();
    }
}
