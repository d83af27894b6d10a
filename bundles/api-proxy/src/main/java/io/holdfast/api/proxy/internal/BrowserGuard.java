package io.holdfast.api.proxy.internal;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Refuses commands that a browser sends without {@code Origin}: for an image, a script, a frame or a link. Any web site can cause such a
 * request, and over plain HTTP it may carry neither {@code Sec-Fetch-Site} nor {@code Referer}. Requests with {@code Origin} are left to
 * kubo's CORS settings.
 */
final class BrowserGuard {
    /** These change nothing, and another site cannot read their answers. So the address bar may show them. */
    private static final Pattern READ_ONLY = Pattern.compile("/api/v0/(pin/ls(/\\w+)?|repo/stat)");
    /** A path below /api, or one that may lead there once kubo has decoded it and removed empty and dot segments. */
    private static final Pattern COMMAND = Pattern.compile("(?i)^/api/|^//|^/[^/]*%|(/|%2f)(\\.|%2e){1,2}(/|%2f)");

    private BrowserGuard() {}

    static boolean refuses(HttpServletRequest request) {
        String path = request.getRequestURI();
        return COMMAND.matcher(path).find() && !READ_ONLY.matcher(path).matches() && request.getHeader("Origin") == null
                && isFromWebPage(request);
    }

    static String reason(HttpServletRequest request) {
        return "forbidden: found a browser's " + request.getMethod() + " without Origin, expected a POST from a site that kubo allows";
    }

    private static boolean isFromWebPage(HttpServletRequest request) {
        String agent = header(request, "User-Agent");
        // Electron apps post without Origin, and kubo accepts that.
        if (request.getMethod().equals("POST") && agent.contains("Electron")) {
            return false;
        }
        // PowerShell calls itself Mozilla. Sec-Fetch-Mode proves nothing, because Node.js sends it too.
        return (agent.startsWith("Mozilla") && !agent.contains("PowerShell")) || header(request, "Accept").startsWith("image/")
                || !header(request, "Sec-Fetch-Site").isEmpty() || !header(request, "Referer").isEmpty();
    }

    private static String header(HttpServletRequest request, String name) {
        return Objects.requireNonNullElse(request.getHeader(name), "");
    }
}
