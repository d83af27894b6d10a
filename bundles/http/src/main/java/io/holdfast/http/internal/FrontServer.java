package io.holdfast.http.internal;

import io.holdfast.http.internal.budget.ClientBudgets;
import io.holdfast.spi.api.Access;
import io.holdfast.spi.api.Listeners.Listener;
import io.holdfast.spi.host.Stream;
import io.holdfast.spi.metric.MetricSink;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.UriCompliance;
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
    private static final Logger LOG = LoggerFactory.getLogger(FrontServer.class);

    private final Map<Address, Opened> open = new LinkedHashMap<>();
    private final Map<AbstractConnector, Long> retiring = new LinkedHashMap<>();
    private final List<Requests> requests = new ArrayList<>();
    /** Of the REST API, for streams of libp2p hosts. */
    private final StreamConnector tunnel;
    private Opened tunnelled;
    private final Certificates certificates = new Certificates();
    private final Server server;
    private final Connectors connectors;
    private final WatchedClients clients;
    private final ClientBudgets budgets = new ClientBudgets();

    /** A listener, with the settings that it follows. */
    private record Opened(AbstractConnector connector, HeaderDeadline deadline, FrontSettings settings) {
        void sweep(long now) {
            deadline.sweep(settings.readHeaderTimeout().toNanos(), settings.readTimeout().toNanos(), now);
        }
    }

    FrontServer(ApiPaths apis, Supplier<Access> access, List<String> slots) {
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
            contexts.addHandler(context(slot, new FrontServlet(slot, apis, access, counted, clients)));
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
     * Opens what is wanted and not open yet, then closes what is no longer wanted. While a wanted address of a slot cannot be
     * opened, the slot's old ones stay.
     *
     * @return the addresses that could not be opened, each with the reason
     */
    Map<Address, String> apply(Collection<FrontSettings> all) {
        Map<Address, FrontSettings> wanted = new LinkedHashMap<>();
        all.forEach(settings -> settings.addresses().forEach(address -> wanted.put(address, settings)));
        wanted.forEach((address, settings) -> {
            if (address.slot().equals(REST)) {
                tune(tunnel, settings);
                tunnelled = new Opened(tunnel, tunnelled.deadline, settings);
            }
        });
        Map<Address, String> failed = new LinkedHashMap<>();
        wanted.forEach((address, settings) -> {
            Opened opened = open.get(address);
            if (opened != null) {
                tune(opened.connector, settings);
                open.put(address, new Opened(opened.connector, opened.deadline, settings));
                return;
            }
            try {
                makeRoom(address);
                open.put(address, open(address, settings));
                LOG.info("{} listening on {}", title(address.slot()), Connectors.url(open.get(address).connector));
            } catch (Exception e) {
                failed.put(address, reason(e));
            }
        });
        for (Address address : List.copyOf(open.keySet())) {
            boolean slotWaits = failed.keySet().stream().anyMatch(f -> f.slot().equals(address.slot()));
            if (!wanted.containsKey(address) && !slotWaits) {
                retire(open.remove(address).connector);
            }
        }
        return failed;
    }

    /** Gives up what has the same port in another way: with or without TLS, or for another slot. */
    private void makeRoom(Address wanted) {
        for (Address address : List.copyOf(open.keySet())) {
            if (address.collidesWith(wanted)) {
                retire(open.remove(address).connector);
            }
        }
    }

    private Opened open(Address address, FrontSettings s) throws Exception {
        HttpConnectionFactory factory = budgets.connectionFactory(http(address.tls() != null));
        factory.setInputBufferSize(INPUT_BUFFER);
        AbstractConnector connector = connectors.of(address, factory);
        connector.setName(address.slot());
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

    private static void tune(AbstractConnector connector, FrontSettings s) {
        long idle = s.idleTimeout().toMillis();
        connector.setIdleTimeout(idle == 0 ? -1 : idle);
        connector.getConnectionFactory(HttpConnectionFactory.class).getHttpConfiguration().setRequestHeaderSize(s.maxHeaderBytes() + HEADER_SLOP);
    }

    /** Takes no more connections, lets the requests that run end, closes idle connections. */
    private void retire(AbstractConnector connector) {
        LOG.info("{} no longer listening on {}", title(connector.getName()), Connectors.url(connector));
        Connectors.refuse(connector);
        connector.shutdown();
        retiring.put(connector, System.nanoTime());
    }

    /** To be called a few times a second: enforces the deadlines and finishes what is being closed. */
    void tick() {
        long now = System.nanoTime();
        open.values().forEach(o -> o.sweep(now));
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
