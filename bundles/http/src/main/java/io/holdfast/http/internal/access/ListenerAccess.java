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
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passwords and web pages, as the configuration of each listener names them. A listener without such settings lets everybody in. */
@NullMarked
@Component(service = {Access.class, ListenerAccess.class}, immediate = true,
        configurationPid = {"io.holdfast.api.restapi", "io.holdfast.http"})
public final class ListenerAccess implements Access {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerAccess.class);
    private static final Verdict PASSES = new Verdict(0, "", List.of());

    private final Map<String, Rules> rules = new ConcurrentHashMap<>();
    private final Clock clock;
    private volatile AllowedHosts hosts = new AllowedHosts(List.of());

    /** The key of {@code holdfast.http} that concerns who may ask. */
    public @interface HostsConfig {
        String[] allowed__hosts() default {};
    }

    private record Rules(Auth auth, Cors cors) {}

    @Activate
    public ListenerAccess(AccessConfig rest, HostsConfig http) {
        this(Clock.systemUTC());
        allowHosts(List.of(http.allowed__hosts()));
        set("rest", AccessSettings.of(rest));
    }

    /** Lets everybody in until {@link #set} says more. */
    public ListenerAccess(Clock clock) {
        this.clock = clock;
    }

    /** Takes a changed configuration for the requests to come; a bad one changes nothing. */
    @Modified
    void modified(AccessConfig rest, HostsConfig http) {
        allowHosts(List.of(http.allowed__hosts()));
        try {
            set("rest", AccessSettings.of(rest));
        } catch (IllegalArgumentException e) {
            LOG.error("who may ask the REST API stays as it was: {}", e.getMessage());
        }
    }

    /** Sets the host names that pass on loopback, on all listeners; empty = all. */
    public void allowHosts(List<String> names) {
        hosts = new AllowedHosts(names);
    }

    /** @param settings null = the listener has none any more */
    public void set(String slot, @Nullable AccessSettings settings) {
        if (settings == null) {
            rules.remove(slot);
        } else {
            rules.put(slot, new Rules(new Auth(settings.credentials(), clock), new Cors(settings)));
        }
    }

    @Override
    public Verdict judge(String slot, HttpServletRequest request, boolean isOpen) {
        if (!hosts.passes(request)) {
            return forbidden("found the host '" + request.getServerName() + "', expected localhost, an IP address or a name in "
                    + AllowedHosts.KEY);
        }
        Rules of = rules.get(slot);
        if (of == null) {
            return PASSES;
        }
        if (of.cors.isForeignChange(request)) {
            return forbidden("found a " + request.getMethod() + " from the web site '" + request.getHeader("Origin")
                    + "', expected this node's own pages or a site in cors_allowed_origins");
        }
        boolean isPreflight = Cors.isPreflight(request);
        List<Header> headers = new ArrayList<>(of.cors.headers(request));
        if (isPreflight || isOpen || request.getMethod().equals("OPTIONS")) {
            return new Verdict(isPreflight ? HttpServletResponse.SC_NO_CONTENT : 0, "", headers);
        }
        Verdict who = of.auth.judge(request);
        headers.addAll(who.headers());
        return new Verdict(who.status(), who.reason(), headers);
    }

    private static Verdict forbidden(String reason) {
        return new Verdict(HttpServletResponse.SC_FORBIDDEN, "forbidden: " + reason, List.of());
    }

    @Override
    public Optional<String> token(String slot, HttpServletRequest request, Duration lifetime) {
        Rules of = rules.get(slot);
        return of == null ? Optional.empty() : of.auth.token(request, clock.instant().plus(lifetime).getEpochSecond());
    }

    @Override
    public Optional<String> token(String slot, HttpServletRequest request) {
        Rules of = rules.get(slot);
        return of == null ? Optional.empty() : of.auth.token(request, Jwt.NEVER);
    }
}
