package io.holdfast.api.rest.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.ListQuery;
import io.holdfast.api.engine.Query;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.census.Census;
import io.holdfast.spi.census.CopyQuery;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.PinCopies;
import io.holdfast.spi.census.PinReport;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.cluster.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The list of pins without a copy, and the JSON of a pin's copies. */
@NullMarked
final class CensusRoutes {
    private CensusRoutes() {}

    static Census census(Cluster cluster) {
        return cluster.census().orElseThrow(() -> new ClusterException.NotReady(
                "the copies cannot be counted now: the cluster is starting or stopping", Duration.ofSeconds(1)));
    }

    static void lost(Exchange x, Cluster cluster) {
        Query q = Query.parse(x.request.getQueryString());
        ListQuery list = ListQuery.parse(q);
        Set<Safety> safety = q.value("safety", "values separated by commas", Safety::parseWithoutCopy);
        CopyQuery query = new CopyQuery(list.pins(), safety == null ? Safety.WITHOUT_COPY : safety, null, null, list.after());
        x.lines(census(cluster).list(query), list.limit(), CensusRoutes::write, report -> report.copies().pin().cid());
    }

    static void write(JsonGenerator to, PinReport report) throws IOException {
        PinCopies found = report.copies();
        to.writeStartObject();
        to.writeStringField("cid", found.pin().cid().toString());
        to.writeStringField("type", found.pin().type().text());
        to.writeArrayFieldStart("names");
        for (String name : report.names()) {
            to.writeString(name);
        }
        to.writeEndArray();
        to.writeStringField("safety", found.safety().text());
        to.writeNumberField("wanted", found.wanted());
        to.writeNumberField("held", found.holders().size());
        writeIfKnown(to, "shard", found.shard());
        if (report.size() >= 0) {
            to.writeNumberField("size", report.size());
        }
        writeIfKnown(to, "verified_at", report.verifiedAt());
        to.writeArrayFieldStart("peers");
        for (MemberCopy copy : found.copies()) {
            to.writeStartObject();
            writeIfKnown(to, "peer", copy.peer());
            to.writeStringField("status", copy.status().text());
            to.writeStringField("detail", copy.detail());
            to.writeEndObject();
        }
        to.writeEndArray();
        to.writeEndObject();
    }

    private static void writeIfKnown(JsonGenerator to, String field, @Nullable Object value) throws IOException {
        if (value != null) {
            to.writeStringField(field, value.toString());
        }
    }
}
