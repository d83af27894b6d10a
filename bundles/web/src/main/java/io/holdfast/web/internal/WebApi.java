package io.holdfast.web.internal;

import io.holdfast.api.engine.ApiEngine;
import io.holdfast.api.engine.ApiSettings;
import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Failure;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Serves the files of the web console. They hold no data of the cluster, so they need no password. */
@Component(service = Api.class, immediate = false,
        property = {Parts.VARIANT + "=web", Parts.SLOT + "=rest", Api.PATH + "=" + WebApi.ROOT, "service.ranking:Integer=100"})
public final class WebApi implements Api {
    static final String ROOT = "/ui";
    private static final int MAX_PATH = 200;
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
                    + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; "
                    + "trusted-types lit-html",
            "X-Content-Type-Options", "nosniff",
            "Referrer-Policy", "same-origin");

    private final Map<String, WebFile> files = new ConcurrentHashMap<>();
    private final ApiEngine engine;

    @Activate
    public WebApi(@Reference Parts parts, @Reference Node node) throws IOException {
        engine = new ApiEngine(parts.part(Api.class, "rest" + ROOT), this, Failure::json, node.data(), Clock.systemUTC(),
                ApiSettings.DEFAULT);
    }

    @Activate
    void start() {
        engine.start();
    }

    @Deactivate
    void stop() {
        engine.stop();
    }

    @Override
    public boolean isOpen(HttpServletRequest request) {
        return true;
    }

    @Override
    public CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response) {
        return engine.answer(request, response, this::serve);
    }

    @Override
    public CompletionStage<Void> refuse(HttpServletRequest request, HttpServletResponse response, int status, String reason) {
        return engine.refuse(request, response, status, reason);
    }

    private void serve(Exchange x) {
        HEADERS.forEach(x.response::setHeader);
        String path = x.request.getRequestURI();
        if (!x.request.getMethod().equals("GET") && !x.request.getMethod().equals("HEAD")) {
            x.response.setHeader("Allow", "GET, HEAD");
            x.bare(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
        } else if (path.equals(ROOT)) {
            // Relative, because a reverse proxy may serve the node below a path.
            x.response.setHeader("Location", "ui/");
            x.bare(HttpServletResponse.SC_FOUND);
        } else {
            WebFile file =
                    path.length() > MAX_PATH ? null : files.computeIfAbsent(path.endsWith("/") ? path + "index.html" : path, WebFile::read);
            if (file == null) {
                throw new ClusterException.NotFound("the web console has no such file: open " + ROOT + "/");
            }
            file.send(x);
        }
    }
}
