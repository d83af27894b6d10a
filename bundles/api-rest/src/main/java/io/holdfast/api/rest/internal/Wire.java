package io.holdfast.api.rest.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.api.engine.JsonLine;
import io.holdfast.model.ConnectGraph;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.Id;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.StatusCounts;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.TrackerStatus;
import io.holdfast.model.json.Json;
import io.holdfast.spi.host.Host.Bandwidth;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The JSON of the answers: documents that end with a line break, as Go's encoder ends them. */
final class Wire {
    private Wire() {
    }

    static byte[] id(Id id) {
        return JsonLine.bytes(JsonLine.ID, id);
    }

    static byte[] pin(Pin pin) {
        return JsonLine.bytes(JsonLine.PIN, pin);
    }

    static byte[] status(GlobalPinInfo status) {
        return JsonLine.bytes(JsonLine.STATUS, status);
    }

    static byte[] graph(ConnectGraph graph) {
        return JsonLine.bytes(Json::write, graph);
    }

    static byte[] bandwidth(Optional<Map<String, Bandwidth>> traffic) {
        return JsonLine.bytes(Wire::write, traffic);
    }

    private static void write(JsonGenerator to, Optional<Map<String, Bandwidth>> traffic) throws IOException {
        if (traffic.isEmpty()) {
            to.writeNull();
            return;
        }
        to.writeStartObject();
        for (Map.Entry<String, Bandwidth> e : new TreeMap<>(traffic.get()).entrySet()) {
            to.writeObjectFieldStart(e.getKey());
            to.writeNumberField("total_in", e.getValue().totalIn());
            to.writeNumberField("total_out", e.getValue().totalOut());
            rate(to, "rate_in", e.getValue().rateIn());
            rate(to, "rate_out", e.getValue().rateOut());
            to.writeEndObject();
        }
        to.writeEndObject();
    }

    /** As Go writes it: without an exponent, and without a fraction that is none. */
    private static void rate(JsonGenerator to, String key, double rate) throws IOException {
        to.writeFieldName(key);
        to.writeNumber(BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString());
    }

    /** Of these statuses. */
    static byte[] counts(StatusCounts counts, StatusFilter filter) {
        return JsonLine.bytes((to, c) -> {
            to.writeStartObject();
            to.writeNumberField("pins", c.pins());
            statuses(to, c.total(), filter);
            to.writeObjectFieldStart("peers");
            for (Map.Entry<PeerId, StatusCounts.OnPeer> e : new TreeMap<>(c.peers()).entrySet()) {
                to.writeObjectFieldStart(e.getKey().toString());
                statuses(to, e.getValue().statuses(), filter);
                to.writeStringField("error", e.getValue().error());
                to.writeEndObject();
            }
            to.writeEndObject();
            to.writeEndObject();
        }, counts);
    }

    private static void statuses(JsonGenerator to, Map<TrackerStatus, Long> counts, StatusFilter filter) throws IOException {
        to.writeObjectFieldStart("statuses");
        for (Map.Entry<TrackerStatus, Long> e : new TreeMap<>(counts).entrySet()) {
            if (filter.matches(e.getKey())) {
                to.writeNumberField(e.getKey().text(), e.getValue());
            }
        }
        to.writeEndObject();
    }
}
