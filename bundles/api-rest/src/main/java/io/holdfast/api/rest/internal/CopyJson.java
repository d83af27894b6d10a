package io.holdfast.api.rest.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.api.engine.JsonLine;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.copy.KeeperStatus;
import io.holdfast.spi.copy.MemberKeepers.Answer;
import java.io.IOException;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes the answers of the members' keepers. Each names its {@code peer}. If the member has failed, it has only an {@code error}. */
@NullMarked
final class CopyJson {

    static final JsonLine<Answer<CopyRecord>> COPY = ofPeer(CopyJson::copy);
    static final JsonLine<Answer<KeeperStatus>> STATUS = ofPeer(CopyJson::status);
    static final JsonLine<Answer<Long>> RELEASED = ofPeer((to, count) -> to.writeNumberField("released", count));

    private CopyJson() {}

    private static <T> JsonLine<Answer<T>> ofPeer(JsonLine<T> fields) {
        return (to, answer) -> {
            T value = answer.value();
            to.writeStartObject();
            to.writeStringField("peer", answer.peer().toString());
            to.writeStringField("error", answer.error());
            if (value != null) {
                fields.write(to, value);
            }
            to.writeEndObject();
        };
    }

    private static void copy(JsonGenerator to, CopyRecord copy) throws IOException {
        to.writeStringField("cid", copy.cid().toString());
        if (copy.size() >= 0) {
            to.writeNumberField("size", copy.size());
        }
        time(to, "verified_at", copy.verifiedAt());
        to.writeStringField("damage", copy.damage());
        to.writeStringField("kept_for", copy.keptFor());
        time(to, "since", copy.since());
    }

    private static void status(JsonGenerator to, KeeperStatus status) throws IOException {
        to.writeNumberField("damaged", status.damaged());
        to.writeNumberField("kept", status.kept());
        to.writeStringField("leaving", status.leaving());
        KeeperStatus.Scrub scrub = status.scrub();
        to.writeObjectFieldStart("scrub");
        time(to, "begun", scrub.begun());
        time(to, "ended", scrub.ended());
        to.writeBooleanField("on_demand", scrub.isOnDemand());
        to.writeNumberField("visited", scrub.visited());
        to.writeNumberField("total", scrub.total());
        to.writeNumberField("bytes", scrub.bytes());
        to.writeNumberField("damaged", scrub.damaged());
        to.writeEndObject();
    }

    private static void time(JsonGenerator to, String name, @Nullable Instant time) throws IOException {
        if (time != null) {
            to.writeStringField(name, time.toString());
        }
    }
}
