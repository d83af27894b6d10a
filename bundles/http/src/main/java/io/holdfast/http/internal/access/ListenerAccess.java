package io.holdfast.http.internal.access;

import io.holdfast.spi.api.Access;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;

/**
 * Checks passwords, web sites and host names by the rules of each slot. A slot without rules denies every request. The ranking is below
 * the default, so a plug-in's Access decides whichever starts first.
 */
@NullMarked
@Component(service = {Access.class, ListenerAccess.class}, immediate = true, property = "service.ranking:Integer=-1")
public final class ListenerAccess implements Access {
    private static final Verdict PASSES = new Verdict(0, "", List.of());
    private static final Verdict NO_RULES = new Verdict(HttpServletResponse.SC_SERVICE_UNAVAILABLE,
            "this listener has no access rules at the moment, try again", List.of(new Header("Retry-After", "1")));

    private final Map<String, Rules> rules = new ConcurrentHashMap<>();
    private final Clock clock;
    private volatile AllowedHosts hosts = new AllowedHosts(List.of());

    private interface Rules {
        Verdict judge(HttpServletRequest request, boolean isOpen);
    }

    private record ConfiguredRules(Auth auth, Cors cors) implements Rules {
        @Override
        public Verdict judge(HttpServletRequest request, boolean isOpen) {
            if (cors.isForeignChange(request)) {
                return forbidden("found a " + request.getMethod() + " from the web site '" + request.getHeader("Origin")
                        + "', expected this node's own pages or a site in cors_allowed_origins");
            }
            List<Header> headers = new ArrayList<>(cors.headers(request));
            if (Cors.isPreflight(request)) {
                return new Verdict(HttpServletResponse.SC_NO_CONTENT, "", headers);
            }
            Verdict user = isOpen ? PASSES : auth.judge(request);
            if (!user.passes() && request.getMethod().equals("OPTIONS")) {
                // IPFS Cluster answers a plain OPTIONS with 405, and asks for no password.
                return new Verdict(HttpServletResponse.SC_METHOD_NOT_ALLOWED, "", headers);
            }
            headers.addAll(user.headers());
            return new Verdict(user.status(), user.reason(), headers);
        }
    }

    public ListenerAccess() {
        this(Clock.systemUTC());
    }

    public ListenerAccess(Clock clock) {
        this.clock = clock;
    }

    /** Sets the host names that pass on loopback, on all listeners; empty = all. */
    public void allowHosts(List<String> names) {
        hosts = new AllowedHosts(names);
    }

    /** Lets everybody use this slot, and leaves CORS to its Api. */
    public void allowAll(String slot) {
        rules.put(slot, (request, isOpen) -> PASSES);
    }

    /** @param settings null = the slot denies every request */
    public void set(String slot, @Nullable AccessSettings settings) {
        if (settings == null) {
            rules.remove(slot);
        } else {
            rules.put(slot, new ConfiguredRules(new Auth(settings.credentials(), clock), new Cors(settings)));
        }
    }

    @Override
    public Verdict judge(String slot, HttpServletRequest request, boolean isOpen) {
        if (!hosts.passes(request)) {
            return forbidden("found the host '" + request.getServerName() + "', expected localhost, an IP address or a name in "
                    + AllowedHosts.KEY);
        }
        Rules ofSlot = rules.get(slot);
        return ofSlot == null ? NO_RULES : ofSlot.judge(request, isOpen);
    }

    @Override
    public boolean isStillAllowed(String slot, HttpServletRequest request, boolean isOpen) {
        return judge(slot, request, isOpen).passes();
    }

    private static Verdict forbidden(String reason) {
        return new Verdict(HttpServletResponse.SC_FORBIDDEN, "forbidden: " + reason, List.of());
    }

    @Override
    public Optional<String> token(String slot, HttpServletRequest request, Duration lifetime) {
        return issue(slot, request, clock.instant().plus(lifetime).getEpochSecond());
    }

    @Override
    public Optional<String> token(String slot, HttpServletRequest request) {
        return issue(slot, request, Jwt.NEVER);
    }

    private Optional<String> issue(String slot, HttpServletRequest request, long expiry) {
        return rules.get(slot) instanceof ConfiguredRules configured ? configured.auth.token(request, expiry) : Optional.empty();
    }
}
