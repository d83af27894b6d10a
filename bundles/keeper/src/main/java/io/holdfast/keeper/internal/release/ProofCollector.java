package io.holdfast.keeper.internal.release;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.loop.KeeperLoop;
import io.holdfast.keeper.internal.loop.KeeperPeer;
import io.holdfast.keeper.internal.rpc.ConfirmRequest;
import io.holdfast.keeper.internal.rpc.KeeperMethods;
import io.holdfast.keeper.internal.rpc.KeeperRpc;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.rpc.RpcMethods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Asks peers to confirm their copies. First it finds enough peers that have the pin, which is cheap. Only then do these verify, so
 * nobody reads a copy again and again while another peer still fetches. For the keeper's loop only.
 */
@NullMarked
public final class ProofCollector {

    private static final Duration STATUS_LIMIT = Duration.ofSeconds(10);
    /** A peer that has not answered is asked last for this long. */
    private static final long AVOID_MILLIS = 30_000;
    /** If the verifications took longer, the peers are asked once more whether they still have the pin. */
    private static final long STALE_MILLIS = 5_000;

    private final KeeperPeer peer;
    private final KeeperLoop loop;
    private final KeeperRpc rpc;
    private final Map<PeerId, Long> silent = new HashMap<>();

    public ProofCollector(KeeperContext context, KeeperRpc rpc) {
        this.peer = context.peer();
        this.loop = context.loop();
        this.rpc = rpc;
    }

    /** Completes with what is lacking, peer by peer; empty if enough copies are confirmed. */
    CompletionStage<String> collect(ReleaseDecision.Prove demand) {
        if (demand.peers().isEmpty()) {
            return completedFuture("no other peer is allocated");
        }
        ConfirmRequest status = ConfirmRequest.about(demand.pin(), peer.position());
        List<PeerId> holders = new ArrayList<>();
        return findHolders(inOrder(demand).iterator(), status, demand.needed(), holders, new ArrayList<>())
                .thenCompose(lack -> lack.isEmpty() ? verify(holders, status) : completedFuture(lack));
    }

    /** Whether, by this result of {@link #collect}, a peer has tried to pin and has failed. */
    static boolean namesFailedPin(String lack) {
        return lack.contains(statusText(TrackerStatus.PIN_ERROR));
    }

    /** How a refusal names the status of a pin. Other peers read this text, so it must not change. */
    static String statusText(TrackerStatus status) {
        return "its status is " + status.text();
    }

    /** Spreads the work over the peers by the CID. */
    private List<PeerId> inOrder(ReleaseDecision.Prove demand) {
        silent.values().removeIf(until -> until <= loop.now());
        List<PeerId> order = new ArrayList<>(demand.peers());
        Collections.rotate(order, Arrays.hashCode(demand.pin().cid().toBytes()));
        order.sort(Comparator.comparing(silent::containsKey));
        return order;
    }

    private CompletionStage<String> findHolders(Iterator<PeerId> candidates, ConfirmRequest status, int needed, List<PeerId> holders,
            List<String> refusals) {
        if (holders.size() == needed || !candidates.hasNext()) {
            return completedFuture(holders.size() == needed ? "" : String.join("; ", refusals));
        }
        PeerId next = candidates.next();
        return ask(next, status).thenCompose(refusal -> {
            if (refusal.isEmpty()) {
                holders.add(next);
            } else {
                refusals.add(refusal);
            }
            return findHolders(candidates, status, needed, holders, refusals);
        });
    }

    private CompletionStage<String> verify(List<PeerId> holders, ConfirmRequest status) {
        long begun = loop.now();
        return askAll(holders, status.verified())
                .thenCompose(lack -> lack.isEmpty() && loop.now() - begun > STALE_MILLIS ? askAll(holders, status) : completedFuture(lack));
    }

    private CompletionStage<String> askAll(List<PeerId> holders, ConfirmRequest question) {
        List<CompletableFuture<String>> answers = holders.stream().map(holder -> ask(holder, question).toCompletableFuture()).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)).thenApply(all -> answers.stream()
                .map(CompletableFuture::join).filter(refusal -> !refusal.isEmpty()).collect(Collectors.joining("; ")));
    }

    /** Completes on the loop with the peer and its refusal; empty if it confirms. */
    private CompletionStage<String> ask(PeerId holder, ConfirmRequest question) {
        return completedFuture(holder).thenCompose(same -> peer.askConsensus(Consensus::peers).contains(holder) ? confirm(holder, question)
                : completedFuture("it is not a member")).handleAsync((refusal, e) -> {
                    if (e == null) {
                        return refusal.isEmpty() ? "" : holder + ": " + refusal;
                    }
                    silent.put(holder, loop.now() + AVOID_MILLIS);
                    return holder + ": " + ClusterException.of(e).getMessage();
                }, loop);
    }

    /**
     * A peer without a keeper confirms with its pin status. A keeper that is just starting looks like none, so the peer is asked again
     * after that: its tracker reports {@code pinned} only once the keeper runs.
     */
    private CompletionStage<String> confirm(PeerId holder, ConfirmRequest question) {
        Duration limit = question.verifies() ? KeeperRpc.LONG_CALL : STATUS_LIMIT;
        return rpc.call(holder, KeeperMethods.CONFIRM, question, limit,
                () -> rpc.call(holder, RpcMethods.TRACKER_STATUS, question.cid(), STATUS_LIMIT)
                        .thenCompose(info -> info.status() != TrackerStatus.PINNED
                                ? completedFuture(statusText(info.status()))
                                : rpc.call(holder, KeeperMethods.CONFIRM, question, limit, () -> completedFuture(""))));
    }
}
