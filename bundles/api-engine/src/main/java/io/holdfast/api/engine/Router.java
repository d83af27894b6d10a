package io.holdfast.api.engine;

import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * From path and method to handler. The table is ordered as in IPFS Cluster, because which of 404 and 405 a wrong method gets
 * depends on what is registered after the route whose path matches.
 */
public final class Router {
    private final List<Route> routes = new ArrayList<>();

    /** Answers one request; {@code values} are the variable parts of the path, decoded. */
    @FunctionalInterface
    public interface Handler {
        void handle(Exchange x, List<String> values);
    }

    private record Route(String method, String[] pattern, Handler handler) {
        /** The values of the pattern's variables; null when the path is another. */
        List<String> match(String path) {
            List<String> values = List.of();
            int at = 0;
            for (String part : pattern) {
                if (at >= path.length() || path.charAt(at) != '/') {
                    return null;
                }
                int slash = part.equals("{path}") ? -1 : path.indexOf('/', at + 1);
                int end = slash < 0 ? path.length() : slash;
                if (part.startsWith("{")) {
                    String segment = path.substring(at + 1, end);
                    if (!accepts(part, segment)) {
                        return null;
                    }
                    values = new ArrayList<>(values);
                    values.add(segment);
                } else if (part.length() != end - at - 1 || !path.startsWith(part, at + 1)) {
                    return null;
                }
                at = end;
            }
            return at == path.length() ? values : null;
        }

        private static boolean accepts(String part, String segment) {
            return switch (part) {
                case "{keyType}" -> segment.equals("ipfs") || segment.equals("ipns") || segment.equals("ipld");
                case "{path}" -> true;
                default -> !segment.isEmpty();
            };
        }
    }

    /**
     * Adds a route: parts of the pattern are fixed or variables, such as {@code {hash}}. {@code {keyType}} is ipfs, ipns or ipld;
     * {@code {path}} reaches to the end.
     */
    public Router add(String method, String pattern, Handler handler) {
        routes.add(new Route(method, pattern.substring(1).split("/"), handler));
        return this;
    }

    /** Each route in this form: {@code GET /pins/{hash}}. */
    public List<String> table() {
        return routes.stream().map(route -> route.method + " /" + String.join("/", route.pattern)).toList();
    }

    public void route(Exchange x) {
        String path;
        try {
            path = Texts.unescape(x.request.getRequestURI(), false);
        } catch (IllegalArgumentException e) {
            x.error(new Failure(HttpServletResponse.SC_BAD_REQUEST, e.getMessage(), 0));
            return;
        }
        if (path.endsWith("/")) {
            redirect(x, HttpServletResponse.SC_TEMPORARY_REDIRECT, path.substring(0, path.length() - 1));
            return;
        }
        String clean = clean(path);
        if (!clean.equals(path)) {
            redirect(x, HttpServletResponse.SC_MOVED_PERMANENTLY, clean);
            return;
        }
        dispatch(x, path);
    }

    private void dispatch(Exchange x, String path) {
        String method = x.request.getMethod();
        for (Route route : routes) {
            List<String> values = route.method.equals(method) ? route.match(path) : null;
            if (values != null) {
                route.handler.handle(x, values);
                return;
            }
        }
        boolean wrongMethod = false;
        for (Route route : routes) {
            // a later route of this method takes the 405 back, whatever its path
            wrongMethod = !route.method.equals(method) && (wrongMethod || route.match(path) != null);
        }
        if (wrongMethod) {
            x.bare(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
        } else {
            x.error(new Failure(HttpServletResponse.SC_NOT_FOUND, "not found", 0));
        }
    }

    private static void redirect(Exchange x, int status, String path) {
        // one slash: a Location that begins with two would name another host
        int slashes = 0;
        while (slashes < path.length() && path.charAt(slashes) == '/') {
            slashes++;
        }
        String query = x.request.getQueryString();
        String location = "/" + Texts.escapePath(path.substring(slashes)) + (query == null ? "" : "?" + query);
        x.response.setStatus(status);
        x.response.setHeader("Location", location);
        if (status == HttpServletResponse.SC_TEMPORARY_REDIRECT && x.request.getMethod().equals("GET")) {
            x.response.setContentType("text/html; charset=utf-8");
            String shown = location.replace("&", "&amp;").replace("\"", "&#34;").replace("<", "&lt;").replace(">", "&gt;");
            x.body(("<a href=\"" + shown + "\">Temporary Redirect</a>.\n\n").getBytes(StandardCharsets.UTF_8));
        } else {
            x.response.setContentLength(0);
            x.done.complete(null);
        }
    }

    /** The path without empty segments, {@code .} and {@code ..}. */
    public static String clean(String path) {
        if (path.startsWith("/") && !path.endsWith("/") && !path.contains("//") && !path.contains("/.")) {
            return path;
        }
        List<String> kept = new ArrayList<>();
        for (String segment : path.split("/")) {
            if (segment.equals("..")) {
                if (!kept.isEmpty()) {
                    kept.remove(kept.size() - 1);
                }
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                kept.add(segment);
            }
        }
        return "/" + String.join("/", kept);
    }
}
