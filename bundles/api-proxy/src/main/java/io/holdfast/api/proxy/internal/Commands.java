package io.holdfast.api.proxy.internal;

import io.holdfast.api.engine.DocumentAnswer;
import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.JsonLine;
import io.holdfast.api.engine.Query;
import io.holdfast.api.engine.StreamAnswer;
import io.holdfast.api.engine.StreamAnswer.Frame;
import io.holdfast.api.engine.Texts;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.RepoGc;
import io.holdfast.model.json.Json;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.stream.HeapSize;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Commands of kubo's RPC API that concern the whole cluster here, in kubo's words. Source: kubo 0.43, core/commands; IPFS Cluster 1.1.6.
 */
final class Commands {
    /** The answer to {@code pin/ls} is one object, unless it is asked for as a stream. */
    private static final Frame KEYS = new Frame("{\"Keys\":{", ",", "}}");
    private static final long BYTES_PER_GC_LINE = 160;

    private final Cluster cluster;

    Commands(Cluster cluster) {
        this.cluster = cluster;
    }

    void add(Exchange x, Query q) {
        PinOptions options = PinOptions.DEFAULT.withName(q.get("name")).withMode(isDirect(q) ? PinMode.DIRECT : PinMode.RECURSIVE);
        pins(x, q, path -> pin(x, path, options));
    }

    private CompletionStage<Pin> pin(Exchange x, String path, PinOptions options) {
        return resolve(x, path).thenCompose(cid -> cluster.pin(Pin.of(cid, options)));
    }

    private CompletionStage<Cid> resolve(Exchange x, String path) {
        return x.whileClientWaits(cluster.resolve(path));
    }

    private static boolean isDirect(Query q) {
        return q.get("type").equals("direct") || !q.bool("recursive", true);
    }

    void rm(Exchange x, Query q) {
        pins(x, q, path -> resolve(x, path).thenCompose(cluster::unpin));
    }

    /** One after another: what fails leaves those before it done, as kubo does. */
    private static void pins(Exchange x, Query q, Function<String, CompletionStage<Pin>> change) {
        List<String> paths = q.every("arg");
        if (paths.isEmpty()) {
            throw new ClusterException.Invalid("argument \"ipfs-path\" is required");
        }
        x.object(each(paths, path -> change.apply(path).thenApply(Pin::cid)), Commands::pins);
    }

    private static <T> CompletionStage<List<T>> each(List<String> paths, Function<String, CompletionStage<T>> work) {
        List<T> done = new ArrayList<>();
        CompletionStage<List<T>> all = CompletableFuture.completedFuture(done);
        for (String path : paths) {
            all = all.thenCompose(v -> work.apply(path)).thenApply(one -> {
                done.add(one);
                return done;
            });
        }
        return all;
    }

    private static byte[] pins(List<Cid> cids) {
        return cids.stream().map(cid -> "\"" + cid + "\"").collect(Collectors.joining(",", "{\"Pins\":[", "]}\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** The new pin is there before the old one goes. */
    void update(Exchange x, Query q) {
        List<String> paths = q.every("arg");
        if (paths.size() < 2) {
            throw new ClusterException.Invalid("argument \"" + (paths.isEmpty() ? "from" : "to") + "-path\" is required");
        }
        CompletionStage<Cid> from = resolve(x, paths.get(0));
        x.object(from.thenCompose(old -> pin(x, paths.get(1), PinOptions.DEFAULT.withPinUpdate(old)).thenCompose(pin -> {
            List<Cid> both = List.of(old, pin.cid());
            boolean isKept = !q.bool("unpin", true) || old.equals(pin.cid());
            return isKept ? CompletableFuture.completedFuture(both) : cluster.unpinReplaced(old, pin.cid()).thenApply(v -> both);
        })), Commands::pins);
    }

    void ls(Exchange x, Query q) {
        List<String> paths = q.every("arg");
        AtomicLong held = new AtomicLong();
        Feed<Pin> pins = paths.isEmpty() ? cluster.allocations(EnumSet.allOf(PinType.class))
                : Feeds.later(each(paths, path -> pinned(x, path).thenApply(pin -> {
                    x.reserve(held.addAndGet(HeapSize.of(pin)));
                    return pin;
                })).thenApply(Feeds::of));
        new StreamAnswer<>(x, Feeds.map(pins, wanted(q)), line(q), frame(q)).start();
    }

    /** Goes on with a listing that another Api has begun. */
    boolean resume(Exchange x, Map<String, Object> state, Query q) {
        return StreamAnswer.resume(x, state, line(q), frame(q));
    }

    private CompletionStage<Pin> pinned(Exchange x, String path) {
        return resolve(x, path).thenCompose(cluster::allocation).exceptionally(e -> {
            ClusterException failure = ClusterException.of(e);
            throw failure instanceof ClusterException.NotFound ? new ClusterException.NotFound("path '" + path + "' is not pinned")
                    : failure;
        });
    }

    private static Function<Pin, @Nullable Pin> wanted(Query q) {
        String type = q.get("type");
        String name = q.get("name");
        if (!List.of("", "all", "direct", "recursive", "indirect").contains(type)) {
            throw new ClusterException.Invalid("invalid type '" + type + "', must be one of {direct, indirect, recursive, all}");
        }
        return pin -> (type.isEmpty() || type.equals("all") || type.equals(type(pin))) && pin.options().name().contains(name) ? pin : null;
    }

    private static String type(Pin pin) {
        return pin.maxDepth() == 0 ? "direct" : "recursive";
    }

    private static boolean isStream(Query q) {
        return q.isTrue("stream") || q.isTrue("s");
    }

    private static Frame frame(Query q) {
        return isStream(q) ? Frame.NONE : KEYS;
    }

    private static JsonLine<Pin> line(Query q) {
        boolean isStream = isStream(q);
        boolean hasNames = q.bool("names", false) || q.bool("n", false);
        return (to, pin) -> {
            String name = hasNames && !pin.options().name().isEmpty() ? ",\"Name\":" + Texts.quote(pin.options().name()) : "";
            to.writeRaw((isStream ? "{\"Cid\":\"" + pin.cid() + "\"," : "\"" + pin.cid() + "\":{") + "\"Type\":\"" + type(pin) + "\""
                    + name + "}");
        };
    }

    /** Of all peers together. */
    void repoStat(Exchange x) {
        x.object(cluster.repoStat(), stat -> ("{\"RepoSize\":" + stat.repoSize() + ",\"StorageMax\":" + stat.storageMax()
                + ",\"NumObjects\":0,\"RepoPath\":\"\",\"Version\":\"\"}\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Of all peers, one after another; errors in the lines if wanted there, else in the trailer. */
    void repoGc(Exchange x, Query q) {
        boolean hasErrors = q.isTrue("stream-errors");
        x.reserve(0);
        cluster.repoGc(false).whenComplete((all, e) -> {
            if (e != null) {
                x.error(e);
                return;
            }
            List<Json.Writer> lines = new ArrayList<>();
            StringBuilder errors = new StringBuilder();
            all.values().forEach(peer -> {
                for (RepoGc line : peer.keys() == null ? List.<RepoGc>of() : peer.keys()) {
                    lines.add(to -> to.writeRaw(gc(line.key(), line.error(), hasErrors)));
                    errors.append(line.error().isEmpty() ? "" : line.error() + "; ");
                }
                if (!peer.error().isEmpty()) {
                    lines.add(to -> to.writeRaw(gc(null, peer.error(), hasErrors)));
                    errors.append(peer.error()).append("; ");
                }
            });
            x.response.setHeader("Trailer", StreamAnswer.TRAILER);
            x.trailers(() -> Map.of(StreamAnswer.TRAILER, hasErrors ? "" : Texts.headerValue(errors.toString())));
            DocumentAnswer.send(x, BYTES_PER_GC_LINE * lines.size(), lines);
        });
    }

    private static String gc(@Nullable Cid key, String error, boolean hasErrors) {
        return "{\"Key\":" + (key == null ? "null" : "{\"/\":\"" + key + "\"}")
                + (hasErrors && !error.isEmpty() ? ",\"Error\":" + Texts.quote(error) : "") + "}\n";
    }
}
