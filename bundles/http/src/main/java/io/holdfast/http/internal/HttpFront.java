package io.holdfast.http.internal;

import io.holdfast.http.internal.access.AccessSelector;
import io.holdfast.http.internal.access.ListenerAccess;
import io.holdfast.http.internal.access.RequestAdmission;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.api.Access;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.api.Listeners;
import io.holdfast.spi.host.Stream;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.node.ConfigurationCheck;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stable front: keeps the listeners as the configuration says, whatever becomes of the Apis behind them. Everything happens on
 * one thread of its own, so that activation does not wait for sockets.
 */
@Component(service = {Listeners.class, MetricSource.class, ConfigurationCheck.class, HttpFront.class}, immediate = true,
        configurationPid = ListenerSections.COMBINED, configurationPolicy = ConfigurationPolicy.REQUIRE)
public final class HttpFront implements Listeners, MetricSource, ConfigurationCheck {
    private static final Logger LOG = LoggerFactory.getLogger(HttpFront.class);
    /** So often a REST API that was never there is tried, which takes ten seconds: the last process may not have ended yet. */
    private static final int FIRST_TRIES = 5;
    private static final String REST_SLOT = "rest";
    private static final String UNCHANGED = "all listeners and their passwords stay as they were: {}";
    private static final long CHECK_SECONDS = 10;
    private static final long PATH_SECONDS = 10;
    private static final long TICK_MILLIS = 250;
    private static final long RETRY_TICKS = 8;
    /** A little more than what the server waits for the requests that run. */
    private static final long STOP_SECONDS = 4;

    private final Path folder;
    private final FrontServer server;
    private final Consumer<String> failedStart;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(r -> new Thread(r, "http-front"));
    private final Set<String> complained = new HashSet<>();
    private final ApiPaths apis;
    private final ListenerAccess rules;
    private final RequestAdmission admission;
    private ListenerPlan plan;
    private boolean incomplete;
    private long ticks;
    private int firstTries = FIRST_TRIES;
    private volatile List<Listener> listeners = List.of();

    @Activate
    public HttpFront(BundleContext context, @Reference Parts parts, @Reference Node node, @Reference ListenerAccess rules,
            @Reference AccessSelector access, Map<String, Object> config) {
        this(parts, node.data(), config, rules, access, new FailedStart(context, node));
    }

    private HttpFront(Parts parts, Path folder, Map<String, Object> config, ListenerAccess rules, AccessSelector access,
            FailedStart failedStart) {
        this(parts, folder, firstPlan(config, folder, failedStart), rules, access::selected, failedStart::end);
    }

    private static ListenerPlan firstPlan(Map<String, Object> config, Path folder, FailedStart failedStart) {
        try {
            return ListenerPlan.of(ListenerSections.split(config), folder, e -> LOG.error("a listener stays closed: {}", e.getMessage()));
        } catch (IllegalArgumentException e) {
            failedStart.end(e.getMessage());
            return ListenerPlan.NONE;
        }
    }

    /**
     * @param folder      what relative paths in the configuration are relative to
     * @param rules       gets the rules of each plan
     * @param access      gives the service that judges requests: {@code rules}, a plug-in's, or none
     * @param failedStart is told why, if the REST API cannot be opened at first
     */
    HttpFront(Parts parts, Path folder, ListenerPlan plan, ListenerAccess rules, Supplier<Optional<Access>> access,
            Consumer<String> failedStart) {
        this.failedStart = failedStart;
        this.folder = folder;
        this.plan = plan;
        this.rules = rules;
        this.admission = new RequestAdmission(access);
        this.apis = new ApiPaths(parts);
        this.server = new FrontServer(apis, admission, ListenerPlan.SLOTS);
    }

    @Activate
    public void start() {
        thread.execute(() -> {
            try {
                server.start();
                server.adopt(plan, rules);
                open();
                thread.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (Exception e) {
                LOG.error("the HTTP server does not start", e);
            }
        });
    }

    /** Also tries the new addresses, so a port in use stops a change before any component gets it. */
    @Override
    public void check(Map<String, Map<String, Object>> configuration) {
        ListenerPlan next = new ListenerCheck(folder).checkedPlan(configuration);
        try {
            thread.submit(() -> server.rehearse(next)).get(CHECK_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IllegalArgumentException(e.getCause().getMessage(), e);
        } catch (TimeoutException | RejectedExecutionException e) {
            LOG.debug("the front is busy or stopped, and has not tried the new addresses", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Modified
    public void modified(Map<String, Object> config) {
        try {
            change(ListenerPlan.of(ListenerSections.split(config), folder));
        } catch (IllegalArgumentException e) {
            LOG.error(UNCHANGED, e.getMessage());
        }
    }

    /** Applies a plan to all listeners, or to none. */
    void change(ListenerPlan next) {
        thread.execute(() -> {
            try {
                server.change(next, rules);
                plan = next;
            } catch (IllegalArgumentException e) {
                LOG.error(UNCHANGED, e.getMessage());
            }
            complained.clear();
            open();
        });
    }

    /** Only its properties count here: who serves is obtained by the parts. */
    @Reference(service = Api.class, cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addApi(ServiceReference<Api> added) {
        apis.add(text(added, Parts.SLOT), text(added, Api.PATH));
    }

    /** Its path stays for a moment: the next one may be on its way. */
    void removeApi(ServiceReference<Api> removed) {
        String slot = text(removed, Parts.SLOT);
        String path = text(removed, Api.PATH);
        try {
            thread.schedule(() -> apis.remove(slot, path), PATH_SECONDS, TimeUnit.SECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the front is stopped");
        }
    }

    private static String text(ServiceReference<?> api, String property) {
        return api.getProperty(property) instanceof String text ? text : "";
    }

    @Deactivate
    public void stop() {
        if (thread.isShutdown()) {
            return;
        }
        listeners = List.of();
        try {
            thread.submit(() -> {
                server.stop();
                return null;
            }).get(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            LOG.warn("the HTTP server took too long to stop");
        } catch (ExecutionException e) {
            LOG.warn("the HTTP server did not stop cleanly", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // The next front will replace the rules, even if this server has not stopped.
        admission.disableAll();
        thread.shutdownNow();
    }

    /** Answers REST requests that come over this stream until it ends. Fails when the configuration has no REST API. */
    CompletionStage<Void> accept(Stream stream) {
        boolean hasRest = listeners.stream().anyMatch(l -> l.slot().equals(REST_SLOT));
        return hasRest ? server.accept(stream) : CompletableFuture.failedFuture(new ClusterException.Refused("there is no REST API"));
    }

    /** Answers REST requests on a stream of the REST API's own host. Fails when the configuration names no such host. */
    CompletionStage<Void> acceptFromOwnHost(Stream stream) {
        return server.acceptFromOwnHost(stream);
    }

    @Override
    public void collect(MetricSink sink) {
        server.collect(sink);
    }

    @Override
    public List<Listener> listeners() {
        return listeners;
    }

    private void open() {
        Map<Address, String> failed = server.openMissing();
        incomplete = !failed.isEmpty();
        failed.forEach((address, reason) -> {
            // once per reason, not once per retry
            if (complained.add(address + reason)) {
                LOG.error("cannot listen on {} ({}, port {}): {}; trying again every {} s", address.text(), address.host(), address.port(),
                        reason, RETRY_TICKS * TICK_MILLIS / 1000);
            }
        });
        listeners = server.listeners();
        boolean hasRest = !plan.listens(REST_SLOT) || listeners.stream().anyMatch(l -> l.slot().equals(REST_SLOT));
        if (hasRest) {
            firstTries = 0;
        } else if (firstTries > 0 && --firstTries == 0) {
            failedStart.accept("the REST API cannot listen on any address of api.restapi.http_listen_multiaddress");
        }
    }

    private void tick() {
        try {
            server.tick();
            if (++ticks % RETRY_TICKS == 0) {
                server.renewCertificates();
                if (incomplete) {
                    open();
                }
            }
        } catch (RuntimeException e) {
            LOG.warn("looking after the listeners failed", e);
        }
    }
}
