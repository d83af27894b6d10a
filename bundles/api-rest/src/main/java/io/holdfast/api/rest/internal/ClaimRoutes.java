package io.holdfast.api.rest.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Query;
import io.holdfast.api.engine.Router;
import io.holdfast.api.engine.StreamAnswer;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.json.Json;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.spi.claim.TrashService;
import io.holdfast.spi.claim.TrashService.Restoration;
import io.holdfast.spi.cluster.Cluster;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The routes that change individual options of a pin, and that list and restore removed pins. IPFS Cluster has none of them. */
@NullMarked
final class ClaimRoutes {
    private static final String TRASH = "/trash";

    private final Cluster cluster;
    private final Clock clock;

    ClaimRoutes(Cluster cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    Router addTo(Router router) {
        return router.add("PATCH", "/pins/{hash}", (x, v) -> patch(x, Query.cid(v.get(0))))
                .add("GET", TRASH, (x, v) -> x.lines(trash().list(since(x).orElse(Instant.EPOCH)), ClaimRoutes::writeRemoved))
                .add("POST", TRASH + "/restore", (x, v) -> restoreAll(x))
                .add("POST", TRASH + "/{hash}/restore", (x, v) -> x.object(trash().restore(Query.cid(v.get(0))), Wire::pin));
    }

    /** Continues a listing or a restore that another Api has begun. @return false if the request is another one */
    static boolean resume(Exchange x, Map<String, Object> state) {
        if (!x.request.getRequestURI().startsWith(TRASH)) {
            return false;
        }
        return x.request.getMethod().equals("GET") ? StreamAnswer.resume(x, state, ClaimRoutes::writeRemoved, StreamAnswer.Frame.NONE)
                : StreamAnswer.resume(x, state, ClaimRoutes::writeRestoration, StreamAnswer.Frame.NONE);
    }

    private void patch(Exchange x, Cid cid) {
        PatchQuery q = PatchQuery.parse(Query.parse(x.request.getQueryString()), clock);
        x.object(cluster.patch(cid, q.patch(), q.peers()), Wire::pin);
    }

    private void restoreAll(Exchange x) {
        Instant since = since(x).orElseThrow(
                () -> new ClusterException.Invalid("parameter since: found nothing, expected " + "a time or a duration such as 2h"));
        x.lines(trash().restoreAll(since), ClaimRoutes::writeRestoration);
    }

    private Optional<Instant> since(Exchange x) {
        String text = Query.parse(x.request.getQueryString()).get("since");
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(TrashService.parseSince(text, clock.instant()));
        } catch (IllegalArgumentException e) {
            throw new ClusterException.Invalid("parameter since: " + e.getMessage());
        }
    }

    private TrashService trash() {
        return cluster.trash().orElseThrow(() -> new ClusterException.Refused("this peer has no trash"));
    }

    private static void writeRemoved(JsonGenerator to, RemovedPin removed) throws IOException {
        to.writeStartObject();
        to.writeStringField("cid", removed.pin().cid().toString());
        to.writeStringField("removed_at", removed.removedAt().toString());
        to.writeStringField("replaced_by", removed.replacedBy() == null ? null : removed.replacedBy().toString());
        to.writeFieldName("pin");
        Json.write(to, removed.pin());
        to.writeEndObject();
    }

    private static void writeRestoration(JsonGenerator to, Restoration restoration) throws IOException {
        to.writeStartObject();
        to.writeStringField("cid", restoration.cid().toString());
        to.writeStringField("outcome", restoration.outcome().name().toLowerCase(Locale.ROOT));
        to.writeStringField("error", restoration.error());
        to.writeEndObject();
    }
}
