package io.holdfast.api.overview.internal.peers;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PinInfoShort;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.event.EventFilter;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.event.Events;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.PartView;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.unixfs.UnixFs;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers each {@link Question} about this peer. Never blocks. */
public final class LocalPeer {
    private static final Duration WAIT = Duration.ofMillis(500);
    private static final long DAEMON_SECONDS = 30;
    private static final long BLOCK_SECONDS = 3;
    /** Without a CID, the thousands of events of single pins would push these out of the answer. */
    private static final EventFilter NOTABLE =
            new EventFilter(EnumSet.complementOf(EnumSet.of(EventKind.STATUS, EventKind.PIN_ADDED, EventKind.PIN_REMOVED)), Set.of());

    private final Node node;
    private final Parts parts;
    private final Cluster cluster;
    private final Supplier<@Nullable Events> events;
    private final String version;
    private final Part<PinTracker> tracker;
    private final Part<IpfsConnector> ipfs;
    private final LocalCopies copies;
    private final CachedValue<Fields> statuses;
    private final CachedValue<Fields> daemon;

    public LocalPeer(Node node, Parts parts, Cluster cluster, Supplier<@Nullable Events> events, String version) {
        this.node = node;
        this.parts = parts;
        this.cluster = cluster;
        this.events = events;
        this.version = version;
        this.tracker = parts.part(PinTracker.class);
        this.ipfs = parts.part(IpfsConnector.class);
        this.copies = new LocalCopies(node.id(), parts);
        this.statuses = new CachedValue<>(new Fields(), WAIT, Duration.ofMinutes(10), this::statuses);
        this.daemon = new CachedValue<>(new Fields(), WAIT, Duration.ofSeconds(10), this::daemon);
    }

    public CompletionStage<Fields> answer(Question question, Fields argument) {
        return switch (question) {
            case REPORT -> statuses.get().thenCombine(daemon.get(), (counted, disk) -> report().putAll(counted).putAll(disk));
            case PIN -> pin(Cid.parse(argument.text("cid")));
            case COPIES -> copies.summary((int) argument.number("limit"));
            case EVENTS -> CompletableFuture.completedFuture(events(argument));
            case PARTS -> CompletableFuture.completedFuture(parts());
            case SWAP -> parts.use(argument.text("part"), argument.text("variant").isEmpty() ? null : argument.text("variant"))
                    .thenApply(done -> parts());
        };
    }

    private Fields report() {
        return new Fields().put("peername", node.peername()).put("version", version).put("clock", System.currentTimeMillis())
                .put("obstacles", cluster.obstacles());
    }

    private CompletionStage<Fields> statuses() {
        // The obstacles of the report name a tracker that does not serve.
        return tracker.call(PinTracker::counts).thenApply(counts -> {
            Fields named = new Fields();
            new TreeMap<>(counts).forEach((status, count) -> named.put(status.text(), count));
            return new Fields().put("statuses", named);
        }).exceptionally(e -> new Fields());
    }

    private CompletionStage<Fields> daemon() {
        String variant = parts.view().stream().filter(part -> part.name().equals("ipfs")).map(PartView::serving).findFirst().orElse("");
        CompletionStage<Fields> disk = ipfs.call(IpfsConnector::capacity).thenCompose(capacity -> tracker.call(
                serving -> CompletableFuture.completedFuture(new Fields().put("used", capacity.used())
                        .put("free", capacity.limit() == 0 ? null : Math.max(0, serving.freeSpace(capacity))))));
        return disk.thenCombine(ipfs.call(IpfsConnector::version), (room, daemonVersion) -> room.put("version", daemonVersion))
                .exceptionally(LocalPeer::error).toCompletableFuture()
                .completeOnTimeout(new Fields().put("error", "no answer within " + DAEMON_SECONDS + " s"), DAEMON_SECONDS, TimeUnit.SECONDS)
                .thenApply(found -> new Fields().put("daemon", found.put("variant", variant)));
    }

    static Fields error(Throwable e) {
        return new Fields().put("error", ClusterException.of(e).getMessage());
    }

    private CompletionStage<Fields> pin(Cid cid) {
        return tracker.call(serving -> serving.status(cid).thenCombine(serving.nextAttempt(cid),
                (status, next) -> status(status.info()).put("next_attempt_ms", next.map(Duration::toMillis).orElse(null))))
                .thenCombine(ipfs.call(connector -> progress(connector, cid)), Fields::putAll).thenCombine(copies.of(cid), Fields::putAll);
    }

    static Fields status(PinInfoShort info) {
        return new Fields().put("status", info.status().text()).put("since", info.timestamp()).put("attempts", info.attemptCount())
                .put("error", info.error());
    }

    private static CompletionStage<Fields> progress(IpfsConnector connector, Cid cid) {
        Fields found = new Fields();
        connector.pinsUnderWay().stream().filter(pin -> pin.cid().equals(cid))
                .forEach(pin -> found.put("blocks", pin.blocks()).put("fetched", pin.fetched()));
        CompletableFuture<ByteBuffer> root = connector.getLocalBlock(cid);
        return root.thenApply(block -> UnixFs.dagSize(cid, block)).orTimeout(BLOCK_SECONDS, TimeUnit.SECONDS).handle((size, e) -> {
            root.cancel(true);
            return e == null && size.isPresent() ? found.put("size", size.getAsLong()) : found;
        });
    }

    private Fields events(Fields argument) {
        Events source = events.get();
        EventFilter filter = argument.has("cid") ? new EventFilter(Set.of(), Set.of(Cid.parse(argument.text("cid")))) : NOTABLE;
        List<Events.Told> found = source == null ? List.of() : source.last(filter, (int) argument.number("limit"));
        return new Fields().put("events", found.stream().map(Events.Told::event).map(event -> {
            Fields fields = new Fields().put("member", node.id()).put("kind", event.kind().text()).put("at", event.at());
            event.about().forEach(fields::put);
            return fields.put("cid", event.cid());
        }).toList());
    }

    private Fields parts() {
        return new Fields().put("parts", parts.view().stream().map(part -> new Fields().put("name", part.name()).put("type", part.type())
                .put("serving", part.serving()).put("state", part.state()).put("calls", part.inFlight())
                .put("variants", part.variants().stream().map(LocalPeer::variant).toList())).toList());
    }

    private static Fields variant(PartView.Variant variant) {
        return new Fields().put("name", variant.name()).put("bundle", variant.bundle()).put("ranking", variant.ranking())
                .put("serving", variant.serving()).put("failed", variant.failed());
    }
}
