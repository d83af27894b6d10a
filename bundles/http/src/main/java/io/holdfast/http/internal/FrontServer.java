package io.holdfast.http.internal;

import io.holdfast.http.internal.access.ListenerAccess;
import io.holdfast.http.internal.access.RequestAdmission;
import io.holdfast.http.internal.budget.ClientBudgets;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.api.Listeners.Listener;
import io.holdfast.spi.host.Stream;
import io.holdfast.spi.metric.MetricSink;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.ContextHandlerCollection;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One Jetty server with a connector for each listener. The connectors come and go while the server runs, so that moving one
 * listener touches no other. Not thread-safe: {@link HttpFront} calls it on one thread.
 */
final class FrontServer {
    /** Requests are asynchronous: these threads only parse, dispatch and copy, so slow clients do not use them up. */
    private static final int MAX_THREADS = 32;
    private static final String REST = "rest";
    /** Uploads are read in pieces of this size; an idle connection holds none. */
    private static final int INPUT_BUFFER = 32 * 1024;
    /** What Go's server lets a head have beyond its limit: clients that ask for a hundred CIDs at once live on it. */
    private static final int HEADER_SLOP = 4096;
    /** For the requests that run when the node stops: the stores need the rest of its 4.5 s. */
    private static final long GRACE_MILLIS = 3000;
    private static final Duration RETIRE = Duration.ofSeconds(5);
    private static final int REBIND_TRIES = 40;
    private static final long REBIND_MILLIS = 25;
    private static final Logger LOG = LoggerFactory.getLogger(FrontServer.class);

    private final Map<Address, Opened> open = new LinkedHashMap<>();
    private final Map<AbstractConnector, Long> retiring = new LinkedHashMap<>();
    private final List<Requests> requests = new ArrayList<>();
    /** Of the REST API, for streams of libp2p hosts. */
    private final StreamConnector tunnel;
    private Opened tunnelled;
    private ListenerPlan plan = ListenerPlan.NONE;
    private final RequestAdmission admission;
    private final Certificates certificates = new Certificates();
    private final Server server;
    private final Connectors connectors;
    private final WatchedClients clients;
    private final ClientBudgets budgets = new ClientBudgets();

    /** A listener, with the settings that it follows. */
    private record Opened(AbstractConnector connector, HeaderDeadline deadline, FrontSettings settings) {
        Opened with(FrontSettings changed) {
            tune(connector, changed);
            return new Opened(connector, deadline, changed);
        }

        void sweep(long now) {
            deadline.sweep(settings.readHeaderTimeout().toNanos(), settings.readTimeout().toNanos(), now);
        }
    }

    FrontServer(ApiPaths apis, RequestAdmission admission, List<String> slots) {
        this.admission = admission;
        QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, 4);
        threads.setName("http");
        server = new Server(threads, null, ClientBudgets.bufferPool());
        server.setErrorHandler(new PlainErrors());
        connectors = new Connectors(server, certificates);
        clients = new WatchedClients(threads);
        ContextHandlerCollection contexts = new ContextHandlerCollection();
        for (String slot : slots) {
            Requests counted = new Requests(slot);
            requests.add(counted);
            contexts.addHandler(context(slot, new FrontServlet(slot, apis, admission, counted, clients)));
        }
        server.setHandler(contexts);
        tunnel = new StreamConnector(server, budgets.connectionFactory(http(false)));
        tunnel.setName(REST);
        HeaderDeadline deadline = new HeaderDeadline();
        tunnel.addBean(deadline, false);
        tunnelled = new Opened(tunnel, deadline, FrontSettings.NONE);
        server.addConnector(tunnel);
    }

    private static ServletContextHandler context(String slot, FrontServlet servlet) {
        ServletContextHandler context = new ServletContextHandler("/", ServletContextHandler.NO_SESSIONS | ServletContextHandler.NO_SECURITY);
        context.setVirtualHosts(List.of("@" + slot));
        context.setErrorHandler(new PlainErrors());
        // the Api reads the raw request URI and judges it itself
        context.getServletHandler().setDecodeAmbiguousURIs(true);
        ServletHolder holder = new ServletHolder(slot, servlet);
        holder.setAsyncSupported(true);
        context.addServlet(holder, "/*");
        return context;
    }

    void start() throws Exception {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        // Jetty looks for its services with the thread's class loader
        Thread.currentThread().setContextClassLoader(FrontServer.class.getClassLoader());
        try {
            server.start();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    void stop() throws Exception {
        server.setStopTimeout(GRACE_MILLIS);
        try {
            server.stop();
        } catch (TimeoutException e) {
            LOG.info("requests that were still running after {} ms were cut off", GRACE_MILLIS);
        }
        open.clear();
        retiring.clear();
    }

    /** The figures of all slots. Any thread. */
    void collect(MetricSink sink) {
        requests.forEach(r -> r.collect(sink));
        budgets.collect(sink);
    }

    /** Takes up renewed certificates. To be called every now and then. */
    void renewCertificates() {
        certificates.renew();
    }

    List<Listener> listeners() {
        List<Listener> now = new ArrayList<>();
        open.forEach((address, opened) -> now.add(new Listener(address.slot(), Connectors.url(opened.connector))));
        return List.copyOf(now);
    }

    /**
     * Binds the new addresses of a plan and releases them again. Skips an address that a running listener would have to give up first.
     *
     * @throws IllegalArgumentException names the address that cannot be bound
     */
    void rehearse(ListenerPlan next) {
        Map<Address, FrontSettings> added = added(next);
        added.keySet().removeIf(address -> !inTheWayOf(address).isEmpty());
        bindAll(added).values().forEach(bound -> dispose(bound.connector));
    }

    /**
     * Switches to another plan if all its new addresses can be bound. Call {@link #openMissing} afterwards, also after a failure.
     *
     * @throws IllegalArgumentException names the address that cannot be bound; the old plan stays
     */
    void change(ListenerPlan next, ListenerAccess access) {
        Map<Address, Opened> bound = bindAll(added(next));
        adopt(next, access);
        bound.forEach(this::serve);
    }

    /** Closes the listeners that a plan does not name, and only then replaces the rules. Opens no address. */
    void adopt(ListenerPlan next, ListenerAccess access) {
        Map<Address, FrontSettings> wanted = next.addresses();
        open.keySet().stream().filter(address -> !wanted.containsKey(address)).toList().forEach(a -> retire(open.remove(a).connector));
        // The lock keeps new streams out until the plan and the rules agree.
        synchronized (tunnel) {
            if (!next.listens(REST)) {
                admission.disable(tunnel);
            }
            if (plan.hasOwnHost() && !next.hasOwnHost()) {
                tunnel.getConnectedEndPoints().forEach(EndPoint::close);
            }
            next.registerRules(access);
            plan = next;
        }
        wanted.forEach((address, settings) -> {
            open.computeIfPresent(address, (same, opened) -> opened.with(settings));
            if (address.slot().equals(REST)) {
                tunnelled = tunnelled.with(settings);
                admission.enable(tunnel);
            }
        });
    }

    /** Opens the addresses of the plan that are not open yet. Returns those that fail, each with the reason. */
    Map<Address, String> openMissing() {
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
    private Map<Address, FrontSettings> added(ListenerPlan next) {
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
    private Map<Address, Opened> bindAll(Map<Address, FrontSettings> addresses) {
        Map<Address, Opened> bound = new LinkedHashMap<>();
        for (Address address : addresses.keySet().stream().sorted(Comparator.comparing(a -> inTheWayOf(a).size())).toList()) {
            try {
                inTheWayOf(address).forEach(this::release);
                bound.put(address, openWhenFree(address, addresses.get(address)));
            } catch (Exception e) {
                bound.values().forEach(opened -> dispose(opened.connector));
                throw new IllegalArgumentException(
                        "the " + title(address.slot()) + " cannot listen on " + address.text() + ": " + reason(e), e);
            }
        }
        return bound;
    }

    private void release(Address address) {
        AbstractConnector connector = open.remove(address).connector;
        retire(connector);
        if (address.port() == Address.SOCKET) {
            // a Unix socket keeps its file until it stops
            retiring.remove(connector);
            dispose(connector);
        }
    }

    /** A port that we have just closed stays bound until its accepting thread wakes up. */
    private Opened openWhenFree(Address address, FrontSettings settings) throws Exception {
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

    private void serve(Address address, Opened opened) {
        open.put(address, opened);
        admission.enable(opened.connector);
        opened.connector.setAccepting(true);
        LOG.info("{} listening on {}", title(address.slot()), Connectors.url(opened.connector));
    }

    /** Binds an address. Its clients wait in the backlog until {@link #serve}. */
    private Opened open(Address address, FrontSettings s) throws Exception {
        HttpConnectionFactory factory = budgets.connectionFactory(http(address.tls() != null));
        factory.setInputBufferSize(INPUT_BUFFER);
        AbstractConnector connector = connectors.of(address, factory);
        connector.setName(address.slot());
        connector.setAccepting(false);
        HeaderDeadline deadline = new HeaderDeadline();
        connector.addBean(deadline, false);
        tune(connector, s);
        try {
            if (connector instanceof ServerConnector port) {
                port.open();
            }
            server.addConnector(connector);
            connector.start();
            return new Opened(connector, deadline, s);
        } catch (Exception e) {
            server.removeConnector(connector);
            Connectors.refuse(connector);
            throw e;
        }
    }

    private static HttpConfiguration http(boolean isSecure) {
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

    /** Answers REST requests that come over this stream, as {@link StreamConnector#accept}. */
    CompletionStage<Void> accept(Stream stream) {
        return tunnel.accept(stream);
    }

    /** As {@link #accept}, if the plan names the REST API's own host. That host starts and stops independently of the rules. Any thread. */
    CompletionStage<Void> acceptFromOwnHost(Stream stream) {
        synchronized (tunnel) {
            return plan.hasOwnHost() ? accept(stream)
                    : CompletableFuture.failedFuture(new ClusterException.Refused("the REST API has no libp2p host of its own"));
        }
    }

    private static void tune(AbstractConnector connector, FrontSettings s) {
        long idle = s.idleTimeout().toMillis();
        connector.setIdleTimeout(idle == 0 ? -1 : idle);
        connector.getConnectionFactory(HttpConnectionFactory.class).getHttpConfiguration().setRequestHeaderSize(s.maxHeaderBytes() + HEADER_SLOP);
    }

    /** Takes no more connections or requests, lets the requests that run end, closes idle connections. */
    private void retire(AbstractConnector connector) {
        admission.disable(connector);
        LOG.info("{} no longer listening on {}", title(connector.getName()), Connectors.url(connector));
        Connectors.refuse(connector);
        connector.shutdown();
        retiring.put(connector, System.nanoTime());
    }

    /** To be called a few times a second: enforces the deadlines and finishes what is being closed. */
    void tick() {
        long now = System.nanoTime();
        open.values().forEach(o -> o.sweep(now));
        admission.sweep(now);
        tunnelled.sweep(now);
        clients.sweep();
        budgets.sweep(now);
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
            case REST -> "REST API";
            case "pinsvc" -> "pinning service";
            case "proxy" -> "IPFS proxy";
            default -> slot;
        };
    }
}
