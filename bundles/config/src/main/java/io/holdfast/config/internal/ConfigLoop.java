package io.holdfast.config.internal;

import io.holdfast.model.Multiaddr;
import io.holdfast.spi.node.ConfigurationCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The life of the configuration: read at the start, read again when the file changes. One thread at a time.
 * A file that cannot be used leaves what runs as it is.
 */
final class ConfigLoop {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigLoop.class);
    /** Names the folder whose file this process has applied. A system property outlives an update of this bundle or of Config Admin. */
    private static final String CONFIGURED_FOLDER = "holdfast.configured.folder";

    /** Where properties go. */
    @FunctionalInterface
    interface Sink {
        /** PID to properties, of everything; gives the PIDs that were touched. */
        List<String> publish(Map<String, Map<String, Object>> properties) throws IOException;
    }

    private final Path folder;
    private final Map<String, String> env;
    private final List<Multiaddr> bootstrap;
    private final ConfigurationCheck check;
    private final Sink sink;
    private final Function<Map<String, Object>, List<String>> plugins;
    private Settings running;
    private LiveNode node;
    private String applied;
    private String seen;
    private String identityStamp;

    /**
     * @param bootstrap whom this node was told to join
     * @param check     what the components say of a change before any of them gets it
     * @param plugins   takes the sections of the plug-ins, and returns the PIDs that changed
     */
    ConfigLoop(Path folder, Map<String, String> env, List<Multiaddr> bootstrap, ConfigurationCheck check, Sink sink,
            Function<Map<String, Object>, List<String>> plugins) {
        this.folder = folder;
        this.env = env;
        this.bootstrap = bootstrap;
        this.check = check;
        this.sink = sink;
        this.plugins = plugins;
    }

    /**
     * Reads for the first time.
     *
     * @throws ConfigException when the node cannot run with what the files say
     */
    LiveNode start() throws IOException {
        PrivateFiles.folder(folder);
        Path file = folder.resolve(ConfigFiles.SERVICE);
        applied = ConfigFiles.stamp(file);
        seen = applied;
        running = ConfigFiles.settings(folder, env);
        rememberFile();
        Identity identity = Identity.load(folder, running, env);
        identityStamp = ConfigFiles.stamp(folder.resolve(Identity.FILE));
        sink.publish(Sections.properties(running));
        plugins.apply(running.section(Schema.PLUGINS));
        node = new LiveNode(identity.signer(), running.text(Schema.CLUSTER, "secret"), peername(running), folder, bootstrap);
        report();
        LOG.info("peer {} ({}), data in {}", node.id(), node.peername(), folder);
        return node;
    }

    /** Whether this process has applied a {@code service.json} that is now missing or empty. An editor may still be writing an empty one. */
    boolean hasLostFile() {
        return folder.toString().equals(System.getProperty(CONFIGURED_FOLDER)) && folder.resolve(ConfigFiles.SERVICE).toFile().length() == 0;
    }

    private void rememberFile() {
        if (ConfigFiles.isThere(applied)) {
            System.setProperty(CONFIGURED_FOLDER, folder.toString());
        }
    }

    private void report() {
        Sections.remarks(running).forEach(LOG::warn);
        String unused = Sections.unused(running);
        if (!unused.isEmpty()) {
            LOG.info("{}: no component reads these sections yet; checked, unused: {}", ConfigFiles.SERVICE, unused);
        }
    }

    /** Looks once; to be called every now and then. */
    void poll() throws IOException {
        String now = ConfigFiles.stamp(folder.resolve(ConfigFiles.SERVICE));
        // an editor may still be writing: a change counts when it is the same at two looks
        boolean settled = now.equals(seen);
        seen = now;
        if (settled && !now.equals(applied)) {
            applied = now;
            if (ConfigFiles.isThere(now)) {
                change();
            } else {
                LOG.warn("{} is gone: the node goes on with what it said", ConfigFiles.SERVICE);
            }
        }
        String identity = ConfigFiles.stamp(folder.resolve(Identity.FILE));
        if (!identity.equals(identityStamp)) {
            identityStamp = identity;
            LOG.warn("{} has changed: takes effect at the next start", Identity.FILE);
        }
    }

    private void change() throws IOException {
        List<String> waiting = new ArrayList<>();
        Settings live;
        Map<String, Map<String, Object>> properties;
        try {
            live = Sections.live(running, ConfigFiles.existingSettings(folder, env), waiting);
            properties = Sections.properties(live);
            check.check(properties);
        } catch (ConfigException | IllegalArgumentException e) {
            LOG.error("{} has changed, but cannot be used; the node goes on as before: {}", ConfigFiles.SERVICE, e.getMessage());
            return;
        }
        boolean sameReport = live.said().equals(running.said()) && Sections.remarks(live).equals(Sections.remarks(running));
        running = live;
        rememberFile();
        List<String> touched = new ArrayList<>(sink.publish(properties));
        touched.addAll(plugins.apply(live.section(Schema.PLUGINS)));
        node.rename(peername(live));
        if (!sameReport) {
            report();
        }
        LOG.info("{} has changed: {}", ConfigFiles.SERVICE, touched.isEmpty() ? "nothing that a component reads" : "updated " + touched);
        waiting.forEach(key -> LOG.warn("{}: {}: takes effect at the next start", ConfigFiles.SERVICE, key));
    }

    /** Of the REST API's own host; empty = it has none. */
    Optional<Identity> restApiIdentity() {
        return running.runs(Schema.RESTAPI) ? Identity.of(running, Schema.RESTAPI) : Optional.empty();
    }

    private String peername(Settings settings) {
        String said = settings.text(Schema.CLUSTER, "peername");
        return said == null || said.isEmpty() ? HostName.get(env) : said;
    }
}
