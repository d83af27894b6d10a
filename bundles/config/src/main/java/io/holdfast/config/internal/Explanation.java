package io.holdfast.config.internal;

import io.holdfast.model.Multiaddr;
import io.holdfast.spi.node.ConfigurationCheck;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Says what a configuration means: each value with where it comes from, what has no effect, and who can reach this node. */
@NullMarked
public final class Explanation {
    private static final String PROXY = "api.ipfsproxy";
    private static final String METRICS = "observations.metrics";
    private static final String HTTP = "holdfast.http";

    private final Path folder;
    private final Map<String, String> env;
    private final PrintStream out;

    public Explanation(Path folder, Map<String, String> env, PrintStream out) {
        this.folder = folder;
        this.env = env;
        this.out = out;
    }

    /**
     * Prints it.
     *
     * @param checks what the components say of it
     * @throws ConfigException          with all reasons why no node starts with it
     * @throws IllegalArgumentException from a component's check
     */
    public void print(Collection<ConfigurationCheck> checks) throws IOException {
        Map<String, Object> file = ConfigFiles.tree(folder);
        Settings settings = Checker.check(ConfigFiles.SERVICE, file, env);
        checks.forEach(check -> check.check(Sections.properties(settings)));
        Optional<Identity> identity = Identity.read(folder, settings, env);
        for (Section section : Schema.sections()) {
            boolean isUsed = section.component() && (settings.runs(section.path()) || !section.path().startsWith("api."));
            if (isUsed) {
                Map<String, String> variables = new Variables(env).names(section);
                section.keys().forEach(key -> line(section, key, settings, file, variables));
            }
        }
        settings.section(Schema.PLUGINS).keySet()
                .forEach(name -> out.println(Schema.PLUGINS + "." + name + ": not checked until the plug-in starts"));
        out.println();
        out.println("peer " + identity.map(i -> i.id().toString()).orElse("that gets an identity at its start"));
        access(settings);
        Sections.remarks(settings).forEach(remark -> out.println("WARNING: " + remark));
        if (!Sections.unused(settings).isEmpty()) {
            out.println("read by nothing yet: " + Sections.unused(settings));
        }
        out.println("A node can start with this configuration.");
    }

    private void line(Section section, Key key, Settings settings, @Nullable Map<String, Object> file, Map<String, String> variables) {
        Object value = settings.section(section.path()).get(key.name());
        String origin = variables.entrySet().stream().filter(v -> v.getKey().equals(key.name()) || v.getKey().startsWith(key.name() + "."))
                .map(Map.Entry::getValue).findFirst().orElse(isIn(file, section.path(), key.name()) ? ConfigFiles.SERVICE : "default");
        Object shown = value == null ? key.standard() : value;
        if (section.path().equals(Schema.CLUSTER) && key.name().equals("listen_multiaddress")) {
            shown = new PeerListener(settings).addresses();
        }
        if (shown != null || !origin.equals("default")) {
            out.println(section.path() + "." + key.name() + " = " + Values.shown(key.name(), Objects.requireNonNullElse(shown, "")) + "  ("
                    + origin + ")");
        }
    }

    private static boolean isIn(@Nullable Map<String, Object> file, String path, String key) {
        Object at = file;
        for (String name : path.split("\\.")) {
            at = at instanceof Map<?, ?> map ? Json.value(map, name) : null;
        }
        return at instanceof Map<?, ?> section && Json.value(section, key) != null;
    }

    private void access(Settings settings) {
        if (settings.runs(Schema.RESTAPI)) {
            apiListener(settings, Schema.RESTAPI, "REST API");
            listener(settings, Schema.RESTAPI, "libp2p_listen_multiaddress", "REST API, which changes pins, by libp2p",
                    protection(settings, Schema.RESTAPI));
        }
        if (isConfigured(settings, Schema.PINSVCAPI)) {
            apiListener(settings, Schema.PINSVCAPI, "pinning service");
        }
        if (isConfigured(settings, PROXY)) {
            listener(settings, PROXY, "listen_multiaddress", "IPFS proxy, which changes pins", "without a password");
        }
        listener(settings, HTTP, "gateway_listen_multiaddress", "gateway, which reads content", "without a password");
        if (Boolean.TRUE.equals(settings.section(METRICS).get("enable_stats"))) {
            listener(settings, METRICS, "prometheus_endpoint", "metrics", "without a password");
        }
        PeerListener peers = new PeerListener(settings);
        listener(peers.addresses(), "other peers", peers.hasSecret() ? "with the secret" : "without a secret");
    }

    /** Without a file, a variable alone switches a listener on. */
    private static boolean isConfigured(Settings settings, String path) {
        return Sections.properties(settings).containsKey(Schema.section(path).pid());
    }

    private void apiListener(Settings settings, String path, String title) {
        boolean hasTls = !"".equals(settings.section(path).getOrDefault("ssl_cert_file", ""));
        listener(settings, path, "http_listen_multiaddress", title + ", which changes pins" + (hasTls ? ", by TLS" : ""),
                protection(settings, path));
    }

    private static String protection(Settings settings, String path) {
        boolean hasUsers = settings.section(path).get("basic_auth_credentials") instanceof Map<?, ?> users && !users.isEmpty();
        return hasUsers ? "with a password" : "without a password";
    }

    private void listener(Settings settings, String path, String name, String what, String how) {
        Object said = settings.section(path).getOrDefault(name, Schema.section(path).key(name).orElseThrow().standard());
        listener(said instanceof List<?> list ? list : List.of(said), what, how);
    }

    private void listener(List<?> addresses, String what, String how) {
        for (Object address : addresses) {
            if (address.toString().contains("/udp/")) {
                continue;
            }
            out.println("open: " + address + " to " + who(address.toString()) + ", " + how + " (" + what + ")");
        }
    }

    private static String who(String address) {
        try {
            boolean isLocal = PeerListener.isLocal(Multiaddr.parse(address));
            return isLocal ? "programs on this machine" : "everyone who can reach this machine";
        } catch (IllegalArgumentException e) {
            return "whoever reaches it";
        }
    }

    /** Whether there is anything to explain besides the defaults. */
    public boolean hasFile() {
        return Files.exists(folder.resolve(ConfigFiles.SERVICE));
    }
}
