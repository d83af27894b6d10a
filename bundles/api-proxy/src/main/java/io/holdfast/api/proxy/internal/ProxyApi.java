package io.holdfast.api.proxy.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.api.engine.ApiEngine;
import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Failure;
import io.holdfast.api.engine.Query;
import io.holdfast.api.engine.add.AddQuery;
import io.holdfast.api.engine.add.AddUpload;
import io.holdfast.api.engine.add.ContentType;
import io.holdfast.api.engine.add.Discard;
import io.holdfast.model.AddedOutput;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.api.Access;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.api.Unfinished;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kubo's RPC API in front of a kubo. Commands that concern pins, added content and the repository act on the whole cluster; all others are
 * passed on. Source: IPFS Cluster 1.1.6, api/ipfsproxy.
 */
@Component(service = Api.class, immediate = false, configurationPid = "io.holdfast.api.ipfsproxy",
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        property = {Parts.VARIANT + "=proxy", Parts.SLOT + "=" + ProxyApi.SLOT, "service.ranking:Integer=100"})
public final class ProxyApi implements Api {
    static final String SLOT = "proxy";
    private static final String ROOT = "/api/v0/";
    private static final Set<String> METHODS = Set.of("POST", "GET", "PUT");
    private static final Logger LOG = LoggerFactory.getLogger(ProxyApi.class);

    private final ApiEngine engine;
    private final Cluster cluster;
    private final Commands commands;
    private final KuboNode node;
    private final KuboHeaders headers;
    private final Map<String, BiConsumer<Exchange, Query>> taken;
    private volatile ProxySettings settings;

    @Activate
    public ProxyApi(ProxyConfig config, @Reference Cluster cluster, @Reference Node node, @Reference Parts parts) throws IOException {
        this(ProxySettings.of(config), cluster, node, parts);
    }

    ProxyApi(ProxySettings settings, Cluster cluster, Node self, Parts parts) throws IOException {
        this.settings = settings;
        this.cluster = cluster;
        engine = new ApiEngine(parts.part(Api.class, SLOT), this, new KuboError(), self.data(), Clock.systemUTC(), settings.answers());
        commands = new Commands(cluster);
        node = new KuboNode(() -> this.settings.node());
        headers = new KuboHeaders(node, () -> this.settings);
        taken = Map.of("pin/add", commands::add, "pin/rm", commands::rm, "pin/ls", commands::ls, "pin/update", commands::update,
                "add", this::add, "repo/stat", (x, q) -> commands.repoStat(x), "repo/gc", commands::repoGc);
    }

    @Activate
    public void start() throws Exception {
        node.start();
        engine.start();
    }

    /** Takes a changed configuration for the requests to come; a bad one changes nothing. */
    @Modified
    void modified(ProxyConfig config) {
        try {
            ProxySettings changed = ProxySettings.of(config);
            engine.change(changed.answers());
            settings = changed;
        } catch (IOException | IllegalArgumentException e) {
            LOG.error("the IPFS proxy stays as it was: {}", e.getMessage());
        }
    }

    @Deactivate
    public void stop() throws Exception {
        engine.stop();
        node.close();
    }

    @Override
    public CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response) {
        return engine.answer(request, response, x -> {
            Command command = METHODS.contains(request.getMethod()) ? command(request) : null;
            if (BrowserGuard.refuses(request)) {
                x.error(new Failure(HttpServletResponse.SC_FORBIDDEN, BrowserGuard.reason(request), 0));
            } else if (command != null) {
                x.response.setHeader("Server", "ipfs-cluster/ipfsproxy/" + Node.COMPATIBLE_VERSION);
                headers.copyTo(x).thenAccept(isOriginAllowed -> run(x, command, isOriginAllowed));
            } else {
                String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
                boolean isPinned = isPinnedPut(request);
                // the pin of a node is the cluster's alone
                String passedOn = isPinned && request.getRequestURI().endsWith("dag/put")
                        ? query.replaceFirst("(?<=[?&])pin=true", "pin=false") : query;
                forward(x, request.getRequestURI() + passedOn, isPinned ? new PinnedPut(x, cluster) : new Copy(x));
            }
        });
    }

    private void forward(Exchange x, String target, Forwarding.Receiver receiver) {
        try {
            new Forwarding(x, node, target, receiver).start();
        } catch (ClusterException.NotReady busy) {
            Discard.refuse(x, engine.timer(), busy);
        }
    }

    private record Command(BiConsumer<Exchange, Query> work, Query query) {}

    private static void run(Exchange x, Command command, boolean isOriginAllowed) {
        if (Access.isOtherSite(x.request) && !isOriginAllowed) {
            x.bare(HttpServletResponse.SC_FORBIDDEN);
            return;
        }
        try {
            command.work.accept(x, command.query);
        } catch (RuntimeException e) {
            x.error(e);
        }
    }

    /** What the cluster does itself; null = it is the daemon's. The last part of {@code pin/add/<path>} is an argument. */
    private @Nullable Command command(HttpServletRequest request) {
        String path = request.getRequestURI();
        if (!path.startsWith(ROOT)) {
            return null;
        }
        String name = path.substring(ROOT.length());
        String query = request.getQueryString() == null ? "" : request.getQueryString();
        int last = name.lastIndexOf('/');
        if (name.startsWith("pin/") && last > 4) {
            query = "arg=" + name.substring(last + 1) + "&" + query;
            name = name.substring(0, last);
        }
        BiConsumer<Exchange, Query> work = taken.get(name);
        return work == null ? null : new Command(work, Query.parse(query));
    }

    private static boolean isPinnedPut(HttpServletRequest request) {
        String path = request.getRequestURI();
        return METHODS.contains(request.getMethod()) && (path.equals(ROOT + "block/put") || path.equals(ROOT + "dag/put"))
                && Query.parse(request.getQueryString()).isTrue("pin");
    }

    private void add(Exchange x, Query q) {
        String query = x.request.getQueryString();
        if (!q.get("to-files").isEmpty()) {
            throw new ClusterException.Invalid(
                    "to-files: found '" + q.get("to-files") + "', expected none: the cluster has no MFS. Use files/cp afterwards");
        }
        if (!q.bool("empty-dirs", true)) {
            throw new ClusterException.Invalid("empty-dirs: found false, expected true: the cluster keeps empty directories");
        }
        String own = (q.bool("pin", true) ? "" : "no-pin=true&") + (q.bool("trickle", false) ? "layout=trickle&" : "")
                + (q.get("pin-name").isEmpty() ? ""
                        : "name=" + URLEncoder.encode(q.get("pin-name"), StandardCharsets.UTF_8) + "&");
        AddQuery wanted = AddQuery.parse(Query.parse(own + (query == null ? "" : query)), Clock.systemUTC(), true);
        try {
            new AddUpload(x, wanted, ContentType.boundary(x.request.getContentType()), engine.timer(),
                    (to, line) -> added(to, line, wanted.params().wrap())).start(cluster);
        } catch (ClusterException.NotReady busy) {
            Discard.refuse(x, engine.timer(), busy);
        }
    }

    private static void added(JsonGenerator to, AddedOutput line, boolean isWrapped) throws IOException {
        to.writeStartObject();
        // kubo names nameless content after its CID, but not the wrapper
        boolean isNameless = line.name().isEmpty() && line.cid() != null && !isWrapped;
        to.writeStringField("Name", isNameless ? line.cid().toString() : line.name());
        if (line.cid() != null) {
            to.writeStringField("Hash", line.cid().toString());
        }
        if (line.bytes() > 0) {
            to.writeNumberField("Bytes", line.bytes());
        }
        if (line.size() > 0) {
            to.writeStringField("Size", Long.toString(line.size()));
        }
        to.writeEndObject();
    }

    @Override
    public CompletionStage<Void> resume(HttpServletRequest request, HttpServletResponse response, Unfinished begun) {
        return engine.answer(request, response, x -> {
            if (!commands.resume(x, begun.state(), Query.parse(request.getQueryString()))) {
                x.done.completeExceptionally(new IOException("no listing of ours"));
            }
        });
    }
}
