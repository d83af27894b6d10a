package io.holdfast.api.overview.internal;

import io.holdfast.api.engine.Timer;
import io.holdfast.api.overview.internal.peers.Fields;
import io.holdfast.api.overview.internal.peers.LocalPeer;
import io.holdfast.api.overview.internal.peers.PeerCalls;
import io.holdfast.api.overview.internal.peers.PeerReports;
import io.holdfast.api.overview.internal.peers.Question;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.api.Listeners;
import io.holdfast.spi.census.Census;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.event.Events;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.rpc.Rpc;
import io.holdfast.spi.rpc.RpcEndpoint;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** Looks at the whole cluster for the routes, and answers the other members' questions. It asks nobody unless a client asks. */
@Component(service = {Overview.class, RpcEndpoint.class}, immediate = true)
public final class Overview implements RpcEndpoint {
    private final Node node;
    private final Cluster cluster;
    private final LocalPeer local;
    private final PeerCalls calls;
    private final PeerReports reports;
    private final Summary summary;
    private final History history = new History();
    private final Timer timer = new Timer("overview");

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable Rpc rpc;
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable Events events;
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable Listeners listeners;

    @Activate
    public Overview(@Reference Node node, @Reference Parts parts, @Reference Cluster cluster, BundleContext context) {
        this(node, parts, cluster, context.getBundle().getVersion().toString(), Clock.systemUTC());
    }

    Overview(Node node, Parts parts, Cluster cluster, String version, Clock clock) {
        this.node = node;
        this.cluster = cluster;
        local = new LocalPeer(node, parts, cluster, () -> events, version);
        calls = new PeerCalls(node.id(), local, () -> rpc);
        reports = new PeerReports(parts.part(Consensus.class), calls, clock);
        summary = new Summary(parts, reports, history, () -> census().count(), clock);
    }

    @Activate
    void start() {
        // By then the members have published their sizes. A sample that fails leaves a gap.
        timer.after(TimeUnit.SECONDS.toMillis(10), () -> {
            summary.sample();
            timer.every(TimeUnit.MINUTES.toMillis(1), summary::sample);
        });
    }

    @Deactivate
    void stop() {
        timer.stop();
    }

    @Override
    public List<Handler<?, ?>> handlers() {
        return Stream.of(Question.values()).<Handler<?, ?>>map(question -> new UnaryHandler<>(question.method(),
                (caller, argument) -> local.answer(question, Fields.parse(argument)).thenApply(Fields::toString))).toList();
    }

    CompletionStage<Fields> summary() {
        String gateway = Stream.ofNullable(listeners).flatMap(front -> front.listeners().stream())
                .filter(listener -> listener.slot().equals("gateway") && listener.address().startsWith("http"))
                .map(Listeners.Listener::address).findFirst().orElse(null);
        return summary.read()
                .thenApply(read -> new Fields().put("self", node.id()).put("path", node.data()).put("gateway", gateway).putAll(read));
    }

    Fields history() {
        return history.toFields();
    }

    Census census() {
        return cluster.census().orElseThrow(() -> new ClusterException.NotReady(
                "the copies cannot be counted now: the cluster is starting or stopping", Duration.ofSeconds(1)));
    }

    CompletionStage<Fields> pin(Cid cid) {
        return askAll(Question.PIN, new Fields().put("cid", cid)).thenCombine(census().report(cid),
                (peers, report) -> new Fields().put("cid", cid).put("peers", peers).put("copies", report.map(CopyFields::of).orElse(null)));
    }

    CompletionStage<Fields> copies(int limit) {
        return askAll(Question.COPIES, new Fields().put("limit", limit)).thenApply(peers -> new Fields().put("peers", peers));
    }

    /** The latest events of all members, the newest first by each member's own clock. */
    CompletionStage<Fields> events(@Nullable Cid cid, int limit) {
        return askAll(Question.EVENTS, new Fields().put("cid", cid).put("limit", limit)).thenApply(answers -> new Fields()
                .put("events", answers.stream().flatMap(answer -> answer.objects("events").stream())
                        .sorted(Comparator.comparing((Fields event) -> Instant.parse(event.text("at"))).reversed()).limit(limit).toList())
                .put("unanswered", answers.stream().filter(answer -> answer.has("error")).toList()));
    }

    private CompletionStage<List<Fields>> askAll(Question question, Fields argument) {
        return reports.all().thenCompose(members -> calls.askAll(members, question, argument));
    }

    /** Asks one peer; null is this one. */
    CompletionStage<Fields> ask(@Nullable PeerId peer, Question question, Fields argument) {
        return calls.ask(peer == null ? node.id() : peer, question, argument);
    }
}
