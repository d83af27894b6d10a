package io.holdfast.api.engine;

import io.holdfast.model.ClusterException;
import io.holdfast.model.GoDuration;
import io.holdfast.spi.api.Access;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * {@code POST /token}: a token for the user who asks. With {@code ttl} it expires.
 *
 * @param slot of the listener whose credentials count
 */
@NullMarked
public record TokenRoute(Access access, String slot) implements Router.Handler {
    @Override
    public void handle(Exchange x, List<String> values) {
        Query query = Query.parse(x.request.getQueryString());
        Duration ttl = query.value("ttl", "a duration such as 1h", GoDuration::parse);
        if (ttl != null && ttl.toSeconds() < 1) {
            throw new ClusterException.Invalid("parameter ttl: found '" + query.get("ttl") + "', expected at least 1s");
        }
        Optional<String> issued = ttl == null ? access.token(slot, x.request) : access.token(slot, x.request, ttl);
        issued.ifPresentOrElse(token -> x.json(200, "{\"token\":" + Texts.quote(token) + "}\n"),
                () -> x.error(new Failure(401, "unauthorized", 0)));
    }
}
