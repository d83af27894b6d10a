package io.holdfast.http.internal.access;

import io.holdfast.spi.api.Access.Header;
import io.holdfast.spi.api.Access.Verdict;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Who may ask anything at all: Basic credentials, or a token that was given for them. */
@NullMarked
final class Auth {
    private static final String REALM = "realm=\"Restricted IPFS Cluster API\"";
    private static final Verdict PASSES = new Verdict(0, "", List.of());
    private final @Nullable Map<String, String> credentials;
    private final Clock clock;

    /** @param credentials user to password; null = everyone may */
    Auth(@Nullable Map<String, String> credentials, Clock clock) {
        this.credentials = credentials;
        this.clock = clock;
    }

    Verdict judge(HttpServletRequest request) {
        if (credentials == null || user(request, credentials) != null) {
            return PASSES;
        }
        String given = header(request);
        if (is(given, "Basic ") && pair(given.substring(6)) != null) {
            return refuse("access denied", "Basic " + REALM);
        }
        return is(given, "Bearer ") ? refuse("invalid token", "Bearer " + REALM + ", error=\"invalid_token\"")
                : refuse("no auth provided", "Bearer " + REALM, "Basic " + REALM);
    }

    private static Verdict refuse(String reason, String... challenges) {
        return new Verdict(HttpServletResponse.SC_UNAUTHORIZED, "unauthorized: " + reason,
                List.of(challenges).stream().map(c -> new Header("WWW-Authenticate", c)).toList());
    }

    /** A token for the user of this request, valid until this second at most; empty if there is no user. */
    Optional<String> token(HttpServletRequest request, long expiry) {
        String user = credentials == null ? null : user(request, credentials);
        String password = user == null || credentials == null ? null : credentials.get(user);
        if (user == null || password == null) {
            return Optional.empty();
        }
        // A token must not buy one that outlives it.
        String given = header(request);
        long latest = is(given, "Bearer ") ? Jwt.expiry(given.substring(7).trim()) : Jwt.NEVER;
        return Optional.of(Jwt.issue(user, password, Math.min(expiry, latest)));
    }

    /** The user that the request proves to come from; null for none. */
    private @Nullable String user(HttpServletRequest request, Map<String, String> users) {
        String given = header(request);
        if (is(given, "Basic ")) {
            return basic(given.substring(6), users);
        }
        return is(given, "Bearer ") ? Jwt.user(given.substring(7).trim(), users, clock.instant()) : null;
    }

    private static @Nullable String basic(String encoded, Map<String, String> users) {
        String pair = pair(encoded);
        int colon = pair == null ? -1 : pair.indexOf(':');
        if (pair == null || colon <= 0 || colon == pair.length() - 1) {
            return null;
        }
        String user = pair.substring(0, colon);
        String password = users.get(user);
        boolean isRight = password != null && MessageDigest.isEqual(password.getBytes(StandardCharsets.UTF_8),
                pair.substring(colon + 1).getBytes(StandardCharsets.UTF_8));
        return isRight ? user : null;
    }

    /** User, colon and password; null for what cannot be read as such, which counts as nothing given. */
    private static @Nullable String pair(String encoded) {
        try {
            String pair = new String(Base64.getDecoder().decode(encoded.trim()), StandardCharsets.UTF_8);
            return pair.indexOf(':') < 0 ? null : pair;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static String header(HttpServletRequest request) {
        String given = request.getHeader("Authorization");
        return given == null ? "" : given;
    }

    private static boolean is(String given, String scheme) {
        return given.regionMatches(true, 0, scheme, 0, scheme.length());
    }
}
