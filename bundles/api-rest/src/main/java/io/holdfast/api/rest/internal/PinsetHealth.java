package io.holdfast.api.rest.internal;

import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.JsonLine;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.consensus.FormerPins;
import io.holdfast.spi.consensus.PinsetComparison;
import io.holdfast.spi.tracker.HeldUnpins;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** The answers about this peer's pinset: its comparison with the other members', and the unpins that wait for an operator. */
@NullMarked
final class PinsetHealth {
    private PinsetHealth() {}

    static byte[] comparison(Optional<PinsetComparison> last) {
        return JsonLine.bytes((to, comparison) -> {
            to.writeStartObject();
            to.writeStringField("result", comparison.map(c -> c.result().text()).orElse("none"));
            to.writeStringField("at", comparison.map(c -> c.at().toString()).orElse(""));
            to.writeStringField("detail", comparison.map(PinsetComparison::detail).orElse(""));
            to.writeEndObject();
        }, last);
    }

    /** Problems that do not affect this peer's readiness. */
    static List<String> warnings(Optional<PinsetComparison> last) {
        return last.filter(c -> c.result() == PinsetComparison.Result.NO_MAJORITY)
                .map(c -> "the members' pinsets differ, and none has a majority: " + c.detail()).stream().toList();
    }

    private static byte[] heldUnpins(HeldUnpins held, List<FormerPins> former) {
        return JsonLine.bytes((to, h) -> {
            to.writeStartObject();
            to.writeNumberField("held", h.count());
            to.writeNumberField("pinned", h.pinned());
            to.writeStringField("since", h.since() == null ? "" : h.since().toString());
            if (!former.isEmpty()) {
                to.writeArrayFieldStart("former_pinsets");
                for (FormerPins pins : former) {
                    to.writeStartObject();
                    to.writeNumberField("held", pins.count());
                    to.writeStringField("since", pins.since().toString());
                    to.writeStringField("file", pins.file().toString());
                    to.writeEndObject();
                }
                to.writeEndArray();
            }
            to.writeEndObject();
        }, held);
    }

    /** Answers with the unpins that this call of the cluster reports, and with the former pins from before that call. */
    static void unpins(Exchange x, Cluster cluster, Function<Cluster, CompletionStage<HeldUnpins>> call) {
        List<FormerPins> former = cluster.formerPins();
        x.object(call.apply(cluster), held -> heldUnpins(held, former));
    }
}
