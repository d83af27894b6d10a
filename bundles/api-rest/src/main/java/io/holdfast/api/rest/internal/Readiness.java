package io.holdfast.api.rest.internal;

import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Texts;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.stream.Collectors;

/** {@code GET /health/ready}: for who starts nodes, and for who spreads requests over them. */
final class Readiness {
    /** Where it is asked for: by who has no password. */
    static final String PATH = "/health/ready";

    private Readiness() {
    }

    /** Answers 200 if the peer is ready, or else 503 with the reasons. A ready peer lists its warnings, if it has any. */
    static void answer(Exchange x, List<String> obstacles, List<String> warnings) {
        if (obstacles.isEmpty()) {
            x.json(HttpServletResponse.SC_OK, warnings.isEmpty() ? "{\"ready\":true}\n"
                    : warnings.stream().map(Texts::quote).collect(Collectors.joining(",", "{\"ready\":true,\"warnings\":[", "]}\n")));
        } else {
            x.response.setHeader("Retry-After", "1");
            x.json(HttpServletResponse.SC_SERVICE_UNAVAILABLE, obstacles.stream().map(Texts::quote)
                    .collect(Collectors.joining(",", "{\"ready\":false,\"reasons\":[", "]}\n")));
        }
    }
}
