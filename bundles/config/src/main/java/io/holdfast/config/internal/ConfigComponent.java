package io.holdfast.config.internal;

import io.holdfast.model.Multiaddr;
import io.holdfast.spi.node.ConfigurationCheck;
import io.holdfast.spi.node.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the files, fills Config Admin and then registers {@link Node}: as every component of the node needs that, none starts
 * before its configuration is there. With files that cannot be used the framework is stopped.
 */
@Component(immediate = true, service = {})
public final class ConfigComponent {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigComponent.class);
    private static final long POLL_MILLIS = 250;
    private static final long STOP_MILLIS = 2000;

    private final BundleContext context;
    private final ConfigurationAdmin admin;
    private final RestApiKey restApiKey;
    private final Object stop = new Object();
    private boolean stopped;
    private Thread thread;
    private ServiceRegistration<Node> registration;

    @Activate
    public ConfigComponent(BundleContext context, @Reference ConfigurationAdmin admin) {
        this.context = context;
        this.admin = admin;
        this.restApiKey = new RestApiKey(context);
    }

    @Activate
    void start() {
        thread = new Thread(this::run, "holdfast-config");
        thread.setDaemon(true);
        thread.start();
    }

    @Deactivate
    void stop() throws InterruptedException {
        synchronized (stop) {
            stopped = true;
            stop.notifyAll();
        }
        // it may be in the middle of an update that has stopped the framework
        if (thread != Thread.currentThread()) {
            thread.join(STOP_MILLIS);
        }
        restApiKey.close();
        unregister();
    }

    private void run() {
        try (PluginSettings plugins = new PluginSettings(context, admin, System.getenv())) {
            ConfigLoop loop = new ConfigLoop(folder(), System.getenv(), bootstrap(), this::check, new Publisher(admin)::publish,
                    plugins::update);
            if (!awaitFile(loop)) {
                return;
            }
            LiveNode node = loop.start();
            plugins.open();
            Fence.await(context, admin);
            restApiKey.follow(loop.restApiIdentity());
            if (register(node) && new NodeStart(context).await(this::pause)) {
                node.hasStarted();
                watch(loop, plugins);
            }
        } catch (ConfigException e) {
            e.problems().forEach(LOG::error);
            fail();
        } catch (IOException e) {
            LOG.error("the configuration cannot be read: {}", ConfigFiles.words(e));
            fail();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IllegalStateException e) {
            // Config Admin or this bundle went away meanwhile: what is left of the node stops too
            LOG.debug("stopped while starting", e);
        }
    }

    /** Waits for a deleted {@code service.json}, because the defaults have no password and no secret. Returns false if stopped. */
    private boolean awaitFile(ConfigLoop loop) throws InterruptedException {
        if (loop.hasLostFile()) {
            LOG.error("{} is gone: the node serves nothing until the file is back. To use the defaults, restart the node",
                    ConfigFiles.SERVICE);
        }
        while (loop.hasLostFile()) {
            if (!pause(POLL_MILLIS)) {
                return false;
            }
        }
        return true;
    }

    private void watch(ConfigLoop loop, PluginSettings plugins) throws InterruptedException {
        while (pause(POLL_MILLIS)) {
            try {
                loop.poll();
                plugins.poll();
                restApiKey.follow(loop.restApiIdentity());
            } catch (IOException e) {
                LOG.warn("the configuration cannot be read again: {}", ConfigFiles.words(e));
            }
        }
    }

    private void check(Map<String, Map<String, Object>> configuration) {
        try {
            for (ServiceReference<ConfigurationCheck> reference : context.getServiceReferences(ConfigurationCheck.class, null)) {
                ConfigurationCheck check = context.getService(reference);
                if (check != null) {
                    try {
                        check.check(configuration);
                    } finally {
                        context.ungetService(reference);
                    }
                }
            }
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("there is no filter", e);
        }
    }

    private boolean pause(long millis) throws InterruptedException {
        synchronized (stop) {
            if (!stopped) {
                stop.wait(millis);
            }
            return !stopped;
        }
    }

    private Path folder() {
        String data = context.getProperty(Node.DATA);
        if (data == null || data.isBlank()) {
            throw new ConfigException("framework property " + Node.DATA + ": found nothing, expected the data folder");
        }
        return Path.of(data).toAbsolutePath().normalize();
    }

    private List<Multiaddr> bootstrap() {
        List<Multiaddr> out = new ArrayList<>();
        String said = context.getProperty(Node.BOOTSTRAP);
        for (String text : said == null || said.isBlank() ? new String[0] : said.split(",")) {
            out.add(address(text.trim()));
        }
        return out;
    }

    private static Multiaddr address(String text) {
        String problem;
        try {
            Multiaddr address = Multiaddr.parse(text);
            if (address.peer().isPresent()) {
                return address;
            }
            problem = "it does not end with /p2p/<peer ID>";
        } catch (IllegalArgumentException e) {
            problem = e.getMessage();
        }
        throw new ConfigException("--bootstrap: found " + text + ", expected the address of a peer: " + problem);
    }

    private boolean register(Node node) {
        // not under the lock: this starts the node
        ServiceRegistration<Node> mine = context.registerService(Node.class, node, null);
        synchronized (stop) {
            if (!stopped) {
                registration = mine;
                return true;
            }
        }
        mine.unregister();
        return false;
    }

    private void unregister() {
        ServiceRegistration<Node> old;
        synchronized (stop) {
            old = registration;
            registration = null;
        }
        unregister(old);
    }

    /** @param old null = there is none */
    static void unregister(ServiceRegistration<?> old) {
        if (old != null) {
            try {
                old.unregister();
            } catch (IllegalStateException e) {
                LOG.trace("the framework was faster", e);
            }
        }
    }

    private void fail() {
        System.setProperty(Node.EXIT_CODE, "1");
        try {
            context.getBundle(0).stop();
        } catch (BundleException | IllegalStateException e) {
            LOG.error("the framework cannot be stopped", e);
        }
    }
}
