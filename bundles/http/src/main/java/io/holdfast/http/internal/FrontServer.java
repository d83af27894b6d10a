package io.holdfast.http.internal;

import io.holdfast.http.internal.access.ListenerAccess;
import io.holdfast.http.internal.access.RequestAdmission;
import io.holdfast.http.internal.budget.ClientBudgets;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.api.Listeners.Listener;
import io.holdfast.spi.host.Stream;
import io.holdfast.spi.metric.MetricSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Server;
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
    /** For the requests that run when the node stops: the stores need the rest of its 4.5 s. */
    private static final long GRACE_MILLIS = 3000;
    private static final Logger LOG = LoggerFactory.getLogger(FrontServer.class);

    private final List<Requests> requests = new ArrayList<>();
    /** Of the REST API, for streams of libp2p hosts. */
    private final StreamConnector tunnel;
    private BoundListener tunnelled;
    private ListenerPlan plan = ListenerPlan.NONE;
    private final RequestAdmission admission;
    private final Certificates certificates = new Certificates();
    private final Server server;
    private final ListenerSet listeners;
    private final WatchedClients clients;
    private final ClientBudgets budgets = new ClientBudgets();

    FrontServer(ApiPaths apis, RequestAdmission admission, List<String> slots) {
        this.admission = admission;
        QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, 4);
        threads.setName("http");
        server = new Server(threads, null, ClientBudgets.bufferPool());
        server.setErrorHandler(new PlainErrors());
        listeners = new ListenerSet(server, new Connectors(server, certificates), admission, budgets);
        clients = new WatchedClients(threads);
        ContextHandlerCollection contexts = new ContextHandlerCollection();
        for (String slot : slots) {
            Requests counted = new Requests(slot);
            requests.add(counted);
            contexts.addHandler(context(slot, new FrontServlet(slot, apis, admission, counted, clients)));
        }
        server.setHandler(contexts);
        tunnel = new StreamConnector(server, budgets.connectionFactory(ListenerSet.http(false)));
        tunnel.setName(REST);
        HeaderDeadline deadline = new HeaderDeadline();
        tunnel.addBean(deadline, false);
        tunnelled = new BoundListener(tunnel, deadline, FrontSettings.NONE);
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
        listeners.clear();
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
        return listeners.list();
    }

    /**
     * Binds the new addresses of a plan and releases them again. Skips an address that a running listener would have to give up first.
     *
     * @throws IllegalArgumentException names the address that cannot be bound
     */
    void rehearse(ListenerPlan next) {
        listeners.rehearse(plan, next);
    }

    /**
     * Switches to another plan if all its new addresses can be bound. Call {@link #openMissing} afterwards, also after a failure.
     *
     * @throws IllegalArgumentException names the address that cannot be bound; the old plan stays
     */
    void change(ListenerPlan next, ListenerAccess access) {
        Map<Address, BoundListener> bound = listeners.bindAdded(plan, next);
        adopt(next, access);
        bound.forEach(listeners::serve);
    }

    /** Closes the listeners that a plan does not name, and only then replaces the rules. Opens no address. */
    void adopt(ListenerPlan next, ListenerAccess access) {
        Map<Address, FrontSettings> wanted = next.addresses();
        listeners.retain(wanted);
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
            if (address.slot().equals(REST)) {
                tunnelled = tunnelled.with(settings);
                admission.enable(tunnel);
            }
        });
    }

    /** Opens the addresses of the plan that are not open yet. Returns those that fail, each with the reason. */
    Map<Address, String> openMissing() {
        return listeners.openMissing(plan);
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

    /** To be called a few times a second: enforces the deadlines and finishes what is being closed. */
    void tick() {
        long now = System.nanoTime();
        listeners.sweep(now);
        admission.sweep(now);
        tunnelled.sweep(now);
        clients.sweep();
        budgets.sweep(now);
    }
}
