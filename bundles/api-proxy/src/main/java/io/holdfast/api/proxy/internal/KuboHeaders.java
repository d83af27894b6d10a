package io.holdfast.api.proxy.internal;

import io.holdfast.api.engine.Exchange;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the cluster's answers carry the headers that the daemon's would: who may read them from a web page is the daemon's to say. Source:
 * IPFS Cluster 1.1.6, api/ipfsproxy/headers.go. A daemon that does not answer gives none.
 */
final class KuboHeaders {
    private static final List<String> CORS = List.of("Access-Control-Allow-Origin", "Vary", "Access-Control-Allow-Credentials");
    private static final Logger LOG = LoggerFactory.getLogger(KuboHeaders.class);

    private final KuboNode node;
    private final Supplier<ProxySettings> settings;
    private volatile @Nullable Known known;

    private record Known(HttpFields headers, long at, ProxySettings by) {}

    KuboHeaders(KuboNode node, Supplier<ProxySettings> settings) {
        this.node = node;
        this.settings = settings;
    }

    /** Copies the daemon's headers to the answer, and tells whether the daemon allows the request's {@code Origin}. Does not fail. */
    CompletionStage<Boolean> copyTo(Exchange x) {
        return cors(x).thenCompose(isAllowed -> copied(x).thenApply(headers -> {
            set(x, headers, settings.get().copied());
            return isAllowed;
        }));
    }

    private CompletionStage<Boolean> cors(Exchange x) {
        HttpServletRequest request = x.request;
        String origin = request.getHeader("Origin");
        if (origin == null) {
            return CompletableFuture.completedFuture(false);
        }
        HttpFields asked = HttpFields.build().add("Origin", origin).add("Access-Control-Request-Method", request.getMethod());
        return x.whileClientWaits(node.ask("OPTIONS", request.getRequestURI(), asked)).handle((answer, e) -> {
            if (e == null) {
                set(x, answer.headers(), CORS);
            } else {
                LOG.debug("the daemon does not say who may ask: {}", e.getMessage());
            }
            return e == null && answer.headers().contains("Access-Control-Allow-Origin");
        });
    }

    private CompletionStage<HttpFields> copied(Exchange x) {
        ProxySettings now = settings.get();
        Known before = known;
        if (before != null && before.by == now
                && (now.copiedAnew().isZero() || System.nanoTime() - before.at < now.copiedAnew().toNanos())) {
            return CompletableFuture.completedFuture(before.headers);
        }
        return x.whileClientWaits(node.ask("POST", now.copiedFrom(), HttpFields.EMPTY)).handle((answer, e) -> {
            if (e != null) {
                LOG.debug("the daemon does not give its headers: {}", e.getMessage());
                return before == null ? HttpFields.EMPTY : before.headers;
            }
            known = new Known(answer.headers(), System.nanoTime(), now);
            return answer.headers();
        });
    }

    private static void set(Exchange x, HttpFields from, List<String> names) {
        for (String name : names) {
            from.getValuesList(name).forEach(value -> x.response.addHeader(name, value));
        }
    }
}
