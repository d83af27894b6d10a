package io.holdfast.api.rest.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.api.engine.JsonLine;
import io.holdfast.model.GoTime;
import io.holdfast.model.Metric;
import io.holdfast.model.PeerId;
import io.holdfast.spi.census.PinCopies;
import io.holdfast.spi.census.PinReport;
import io.holdfast.spi.monitor.Alert;
import io.holdfast.spi.placement.Balance;
import io.holdfast.spi.placement.Explanation;
import io.holdfast.spi.placement.PeerStanding;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The JSON of what peers say of themselves, and of where pins are. Metrics and alerts are as IPFS Cluster writes them. */
@NullMarked
final class PlacementJson {
    private PlacementJson() {}

    /** One document that is a list. */
    private static <T> byte[] array(JsonLine<T> writer, List<T> values) {
        return JsonLine.bytes((to, all) -> {
            to.writeStartArray();
            for (T value : all) {
                writer.write(to, value);
            }
            to.writeEndArray();
        }, values);
    }

    static byte[] names(List<String> names) {
        return array(JsonGenerator::writeString, names);
    }

    static byte[] metrics(List<Metric> metrics) {
        return array((to, metric) -> {
            to.writeStartObject();
            fields(to, metric);
            to.writeEndObject();
        }, metrics);
    }

    static byte[] alerts(List<Alert> alerts) {
        return array((to, alert) -> {
            to.writeStartObject();
            fields(to, alert.metric());
            to.writeStringField("triggered_at", GoTime.format(alert.triggeredAt()));
            to.writeEndObject();
        }, alerts);
    }

    private static void fields(JsonGenerator to, Metric metric) throws IOException {
        to.writeStringField("name", metric.name());
        to.writeStringField("peer", metric.peer().toString());
        to.writeStringField("value", metric.value());
        to.writeNumberField("expire", metric.expire());
        to.writeBooleanField("valid", metric.valid());
        to.writeNumberField("weight", metric.weight());
        to.writeBooleanField("partitionable", metric.partitionable());
        to.writeNumberField("received_at", metric.receivedAt());
    }

    static byte[] peers(List<PeerStanding> peers) {
        return array((to, peer) -> {
            to.writeStartObject();
            named(to, peer.peer(), peer.name());
            to.writeStringField("condition", peer.condition().name().toLowerCase(Locale.ROOT));
            to.writeStringField("refusal", peer.refusal());
            to.writeNumberField("pins", peer.pins());
            to.writeNumberField("moving", peer.moving());
            to.writeEndObject();
        }, peers);
    }

    private static void named(JsonGenerator to, PeerId peer, String name) throws IOException {
        to.writeStringField("peer", peer.toString());
        to.writeStringField("peername", name);
    }

    static byte[] explanation(Explanation explanation, Optional<PinReport> report) {
        List<PeerId> holders =
                report.map(PinReport::copies).filter(found -> found.shard() == null).map(PinCopies::holders).orElse(List.of());
        return JsonLine.bytes((to, why) -> {
            to.writeStartObject();
            to.writeStringField("cid", why.cid().toString());
            to.writeBooleanField("pinned", why.isPinned());
            to.writeNumberField("replication_factor_min", why.min());
            to.writeNumberField("replication_factor_max", why.max());
            to.writeStringField("place", why.rule());
            to.writeArrayFieldStart("peers");
            for (Explanation.OnPeer peer : why.peers()) {
                to.writeStartObject();
                named(to, peer.peer(), peer.name());
                to.writeBooleanField("holds", holders.contains(peer.peer()));
                to.writeBooleanField("allocated", peer.holds());
                to.writeStringField("objection", peer.objection());
                to.writeEndObject();
            }
            to.writeEndArray();
            to.writeArrayFieldStart("anew");
            for (PeerId peer : why.anew()) {
                to.writeString(peer.toString());
            }
            to.writeEndArray();
            to.writeStringField("refusal", why.refusal());
            if (report.isPresent()) {
                to.writeFieldName("copies");
                CensusRoutes.write(to, report.get());
            }
            to.writeEndObject();
        }, explanation);
    }

    static byte[] balance(Balance balance) {
        return JsonLine.bytes((to, all) -> {
            to.writeStartObject();
            to.writeNumberField("bytes", all.bytes());
            to.writeNumberField("pins", all.pins());
            to.writeArrayFieldStart("peers");
            for (Balance.OnPeer peer : all.peers()) {
                to.writeStartObject();
                named(to, peer.peer(), peer.name());
                to.writeNumberField("used", peer.used());
                to.writeNumberField("free", peer.free());
                to.writeNumberField("bytes", peer.bytes());
                to.writeNumberField("pins", peer.pins());
                to.writeEndObject();
            }
            to.writeEndArray();
            to.writeEndObject();
        }, balance);
    }
}
