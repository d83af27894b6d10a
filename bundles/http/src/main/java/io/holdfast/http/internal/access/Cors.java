package io.holdfast.http.internal.access;

import io.holdfast.spi.api.Access;
import io.holdfast.spi.api.Access.Header;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which web pages may read answers and make changes. Source: the behaviour of rs/cors, which IPFS Cluster uses.
 * Differs: an empty list of origins names nobody.
 */
@NullMarked
final class Cors {
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");
    private static final List<String> DEFAULT_HEADERS = List.of("Accept", "Content-Type", "X-Requested-With");
    private final List<String> origins;
    private final boolean allOrigins;
    private final Set<String> methods = new TreeSet<>();
    private final Set<String> headers = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final boolean allHeaders;
    private final String exposed;
    private final boolean withLogin;
    private final long maxAge;

    Cors(AccessSettings s) {
        origins = s.origins().stream().map(o -> o.toLowerCase(Locale.ROOT)).toList();
        allOrigins = origins.contains("*");
        s.methods().forEach(m -> methods.add(m.toUpperCase(Locale.ROOT)));
        if (methods.isEmpty()) {
            methods.addAll(List.of("GET", "POST", "HEAD"));
        }
        headers.addAll(s.headers().isEmpty() ? DEFAULT_HEADERS : s.headers());
        headers.add("Origin");
        allHeaders = headers.contains("*");
        exposed = String.join(", ", s.exposed());
        withLogin = s.withLogin();
        maxAge = s.maxAge().toSeconds();
    }

    /** Whether a browser asks what it may ask. */
    static boolean isPreflight(HttpServletRequest request) {
        return request.getMethod().equals("OPTIONS") && !text(request.getHeader("Access-Control-Request-Method")).isEmpty();
    }

    /** Whether a page of another site asks for a change without permission. A browser sends a plain POST without a preflight. */
    boolean isForeignChange(HttpServletRequest request) {
        return !READING.contains(request.getMethod()) && Access.isOtherSite(request)
                && !mayChange(text(request.getHeader("Origin")).toLowerCase(Locale.ROOT), request.getMethod());
    }

    /** IPFS Cluster's new files allow GET to {@code *}, which must not open POST to every site. */
    private boolean mayChange(String origin, String method) {
        return origins.stream().anyMatch(allowed -> allowed.equals("*") ? isAllowed(method) : fits(allowed, origin));
    }

    /** What the answer tells the browser. */
    List<Header> headers(HttpServletRequest request) {
        String origin = text(request.getHeader("Origin"));
        return isPreflight(request)
                ? preflight(origin, text(request.getHeader("Access-Control-Request-Method")),
                        text(request.getHeader("Access-Control-Request-Headers")))
                : actual(origin, request.getMethod());
    }

    private List<Header> preflight(String origin, String method, String asked) {
        List<Header> answer = new ArrayList<>();
        answer.add(new Header("Vary", "Origin, Access-Control-Request-Method, Access-Control-Request-Headers"));
        if (isKnown(origin) && isAllowed(method) && areAllowed(asked)) {
            answer.add(new Header("Access-Control-Allow-Origin", allOrigins ? "*" : origin));
            answer.add(new Header("Access-Control-Allow-Methods", method));
            if (!asked.isEmpty()) {
                answer.add(new Header("Access-Control-Allow-Headers", asked));
            }
            if (withLogin) {
                answer.add(new Header("Access-Control-Allow-Credentials", "true"));
            }
            if (maxAge > 0) {
                answer.add(new Header("Access-Control-Max-Age", Long.toString(maxAge)));
            }
        }
        return answer;
    }

    private List<Header> actual(String origin, String method) {
        List<Header> answer = new ArrayList<>();
        answer.add(new Header("Vary", "Origin"));
        if (isKnown(origin) && isAllowed(method)) {
            answer.add(new Header("Access-Control-Allow-Origin", allOrigins ? "*" : origin));
            if (!exposed.isEmpty()) {
                answer.add(new Header("Access-Control-Expose-Headers", exposed));
            }
            if (withLogin) {
                answer.add(new Header("Access-Control-Allow-Credentials", "true"));
            }
        }
        return answer;
    }

    private static String text(@Nullable String header) {
        return header == null ? "" : header;
    }

    private boolean isKnown(String origin) {
        String lower = origin.toLowerCase(Locale.ROOT);
        return !origin.isEmpty() && (allOrigins || origins.stream().anyMatch(allowed -> fits(allowed, lower)));
    }

    /** One star in it stands for anything. */
    static boolean fits(String allowed, String origin) {
        int star = allowed.indexOf('*');
        return star < 0 ? allowed.equals(origin)
                : origin.length() >= allowed.length() - 1 && origin.startsWith(allowed.substring(0, star))
                        && origin.endsWith(allowed.substring(star + 1));
    }

    private boolean isAllowed(String method) {
        return method.equals("OPTIONS") || methods.contains(method);
    }

    private boolean areAllowed(String asked) {
        return allHeaders || Stream.of(asked.split(",")).map(String::trim).filter(n -> !n.isEmpty()).allMatch(headers::contains);
    }
}
