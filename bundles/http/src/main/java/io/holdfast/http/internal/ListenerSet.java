package io.holdfast.http.internal;

import io.holdfast.http.internal.access.RequestAdmission;
import io.holdfast.http.internal.budget.ClientBudgets;
import io.holdfast.spi.api.Listeners.Listener;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listeners of one Jetty server: binds, serves and closes their addresses. Not thread-safe. */
@NullMarked
final class ListenerSet {
    /** Uploads are read in pieces of this size; an idle connection holds none. */
    private static final int INPUT_BUFFER = 32 * 1024;
    private static final Duration RETIRE = Duration.ofSeconds(5);
    private static final int REBIND_TRIES = 40;
    private static final long REBIND_MILLIS = 25;
    private static final Logger LOG = LoggerFactory.getLogger(ListenerSet.class);

    private final Map<Address, BoundListener> open = new LinkedHashMap<>();
    private final Map<AbstractConnector, Long> retiring = new LinkedHashMap<>();
    private final Server server;
    private final Connectors connectors;
    private final RequestAdmission admission;
    private final ClientBudgets budgets;

    ListenerSet(Server server, Connectors connectors, RequestAdmission admission, ClientBudgets budgets) {
        this.server = server;
        this.connectors = connectors;
        this.admission = admission;
        this.budgets = budgets;
    }

    List<Listener> list() {
        List<Listener> now = new ArrayList<>();
        open.forEach((address, opened) -> now.add(new Listener(address.slot(), Connectors.url(opened.connector()))));
        return List.copyOf(now);
    }

    /** Forgets all listeners. Call this after the server has stopped. */
    void clear() {
        open.clear();
        retiring.clear();
    }

    /** As {@link FrontServer#rehearse}. */
    void rehearse(ListenerPlan plan, ListenerPlan next) {
        Map<Address, FrontSettings> added = added(plan, next);
        added.keySet().removeIf(address -> !inTheWayOf(address).isEmpty());
        bindAll(added).values().forEach(bound -> dispose(bound.connector()));
    }

    /** Binds all addresses that the next plan adds, or none. Pass each to {@link #serve}. */
    Map<Address, BoundListener> bindAdded(ListenerPlan plan, ListenerPlan next) {
        return bindAll(added(plan, next));
    }

    /** Gives these listeners their settings, and closes all others. */
    void retain(Map<Address, FrontSettings> wanted) {
        open.keySet().stream().filter(address -> !wanted.containsKey(address)).toList()
                .forEach(a -> retire(Objects.requireNonNull(open.remove(a)).connector()));
        wanted.forEach((address, settings) -> open.computeIfPresent(address, (same, opened) -> opened.with(settings)));
    }

    /** As {@link FrontServer#openMissing}. */
    Map<Address, String> openMissing(ListenerPlan plan) {
        Map<Address, String> failed = new LinkedHashMap<>();
        plan.addresses().forEach((address, settings) -> {
            try {
                if (!open.containsKey(address)) {
                    serve(address, open(address, settings));
                }
            } catch (Exception e) {
                failed.put(address, reason(e));
            }
        });
        return failed;
    }

    /** The addresses that a change must bind. One that has been busy since the start is left out: it must not block a new password. */
    private Map<Address, FrontSettings> added(ListenerPlan plan, ListenerPlan next) {
        List<Address> busy = plan.addresses().keySet().stream().filter(a -> !open.containsKey(a)).map(a -> a.with(null)).toList();
        Map<Address, FrontSettings> wanted = next.addresses();
        wanted.keySet().removeIf(address -> busy.contains(address.with(null)));
        List<Address> all = List.copyOf(wanted.keySet());
        wanted.keySet().removeAll(open.keySet());
        for (Address address : wanted.keySet()) {
            all.stream().filter(address::collidesWith).findFirst().ifPresent(other -> {
                throw new IllegalArgumentException("found " + address.text() + " for the " + title(address.slot()) + " and " + other.text()
                        + " for the " + title(other.slot()) + ", expected addresses that do not overlap");
            });
        }
        return wanted;
    }

    private List<Address> inTheWayOf(Address wanted) {
        return open.keySet().stream().filter(wanted::collidesWith).toList();
    }

    /** Binds all addresses or none. Those that displace a running listener come last. */
    private Map<Address, BoundListener> bindAll(Map<Address, FrontSettings> addresses) {
        Map<Address, BoundListener> bound = new LinkedHashMap<>();
        for (Address address : addresses.keySet().stream().sorted(Comparator.comparing(a -> inTheWayOf(a).size())).toList()) {
            try {
                inTheWayOf(address).forEach(this::release);
                bound.put(address, openWhenFree(address, Objects.requireNonNull(addresses.get(address))));
            } catch (Exception e) {
                bound.values().forEach(opened -> dispose(opened.connector()));
                throw new IllegalArgumentException(
                        "the " + title(address.slot()) + " cannot listen on " + address.text() + ": " + reason(e), e);
            }
        }
        return bound;
    }

    private void release(Address address) {
        AbstractConnector connector = Objects.requireNonNull(open.remove(address)).connector();
        retire(connector);
        if (address.port() == Address.SOCKET) {
            // a Unix socket keeps its file until it stops
            retiring.remove(connector);
            dispose(connector);
        }
    }

    /** A port that we have just closed stays bound until its accepting thread wakes up. */
    private BoundListener openWhenFree(Address address, FrontSettings settings) throws Exception {
        for (int tries = retiring.isEmpty() ? 1 : REBIND_TRIES;; tries--) {
            try {
                return open(address, settings);
            } catch (IOException e) {
                if (tries == 1) {
                    throw e;
                }
                Thread.sleep(REBIND_MILLIS);
            }
        }
    }

    /** Lets a bound listener accept clients. Call this after its rules are set. */
    void serve(Address address, BoundListener opened) {
        open.put(address, opened);
        admission.enable(opened.connector());
        opened.connector().setAccepting(true);
        LOG.info("{} listening on {}", title(address.slot()), Connectors.url(opened.connector()));
    }

    /** Binds an address. Its clients wait in the backlog until {@link #serve}. */
    private BoundListener open(Address address, FrontSettings s) throws Exception {
        HttpConnectionFactory factory = budgets.connectionFactory(http(address.tls() != null));
        factory.setInputBufferSize(INPUT_BUFFER);
        AbstractConnector connector = connectors.of(address, factory);
        connector.setName(address.slot());
        connector.setAccepting(false);
        HeaderDeadline deadline = new HeaderDeadline();
        connector.addBean(deadline, false);
        BoundListener opened = new BoundListener(connector, deadline, s).with(s);
        try {
            if (connector instanceof ServerConnector port) {
                port.open();
            }
            server.addConnector(connector);
            connector.start();
            return opened;
        } catch (Exception e) {
            server.removeConnector(connector);
            Connectors.refuse(connector);
            throw e;
        }
    }

    /** The HTTP settings of a listener or of the libp2p tunnel. */
    static HttpConfiguration http(boolean isSecure) {
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setSendXPoweredBy(false);
        http.setHttpCompliance(HttpCompliance.RFC7230);
        // what is a bad path is for the Api to say, in its own words
        http.setUriCompliance(UriCompliance.UNSAFE);
        http.setRelativeRedirectAllowed(true);
        if (isSecure) {
            // one certificate for whatever name or address the client came by, as a Go server has it
            http.addCustomizer(new SecureRequestCustomizer(false));
        }
        return http;
    }

    /** Takes no more connections or requests, lets the requests that run end, closes idle connections. */
    private void retire(AbstractConnector connector) {
        admission.disable(connector);
        LOG.info("{} no longer listening on {}", title(connector.getName()), Connectors.url(connector));
        Connectors.refuse(connector);
        connector.shutdown();
        retiring.put(connector, System.nanoTime());
    }

    /** Enforces the header deadlines, and stops the retired listeners that are idle or out of time. */
    void sweep(long now) {
        open.values().forEach(listener -> listener.sweep(now));
        retiring.entrySet().removeIf(e -> {
            boolean over = e.getKey().getConnectedEndPoints().isEmpty() || now - e.getValue() > RETIRE.toNanos();
            if (over) {
                dispose(e.getKey());
            }
            return over;
        });
    }

    private void dispose(AbstractConnector connector) {
        try {
            connector.stop();
        } catch (Exception e) {
            LOG.warn("closing a listener failed", e);
        }
        server.removeConnector(connector);
    }

    private static String reason(Exception e) {
        Throwable cause = e instanceof IOException && e.getCause() != null ? e.getCause() : e;
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    private static String title(String slot) {
        return switch (slot) {
            case "rest" -> "REST API";
            case "pinsvc" -> "pinning service";
            case "proxy" -> "IPFS proxy";
            default -> slot;
        };
    }
}
