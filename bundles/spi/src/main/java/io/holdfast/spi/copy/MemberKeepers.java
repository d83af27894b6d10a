package io.holdfast.spi.copy;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Asks the keepers of several members, for the APIs and the console. Thread-safe; never blocks. */
@NullMarked
public final class MemberKeepers {

    private static final int PAGE = 256;

    private final Part<CopyKeeper> keeper;
    private final Part<Consensus> consensus;

    /**
     * The answer of one member.
     *
     * @param value null if the member has failed
     * @param error why it has failed; empty if it has not
     */
    public record Answer<T>(PeerId peer, @Nullable T value, String error) {}

    /** One page of a member's records, such as {@link CopyKeeper#kept}. */
    @FunctionalInterface
    public interface Listing {
        CompletionStage<List<CopyRecord>> page(CopyKeeper keeper, PeerId peer, @Nullable Cid after, int max);
    }

    public MemberKeepers(Parts parts) {
        this.keeper = parts.part(CopyKeeper.class);
        this.consensus = parts.part(Consensus.class);
    }

    /**
     * Asks the members at the same time.
     *
     * @param only null for all members; fails with {@code NotFound} if it is not a member
     */
    public <T> CompletionStage<List<Answer<T>>> ask(@Nullable PeerId only, BiFunction<CopyKeeper, PeerId, CompletionStage<T>> question) {
        return members(only).thenCompose(peers -> {
            List<CompletableFuture<Answer<T>>> answers = peers.stream().map(peer -> askOne(peer, question).toCompletableFuture()).toList();
            return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                    .thenApply(all -> answers.stream().map(CompletableFuture::join).toList());
        });
    }

    /** Lists the records of each member in turn. A member that fails gives one answer with its error. */
    public Feed<Answer<CopyRecord>> list(@Nullable PeerId only, Listing listing) {
        return Feeds.later(members(only).thenApply(peers -> new Records(new ArrayDeque<>(peers), listing)));
    }

    private CompletionStage<List<PeerId>> members(@Nullable PeerId only) {
        return consensus.call(c -> completedFuture(c.peers())).thenApply(peers -> {
            if (only != null && !peers.contains(only)) {
                throw new ClusterException.NotFound("peer: found " + only + ", expected one of " + peers);
            }
            return only == null ? peers : List.of(only);
        });
    }

    /** Holds the keeper only to begin the call, which can take hours. */
    private <T> CompletionStage<Answer<T>> askOne(PeerId peer, BiFunction<CopyKeeper, PeerId, CompletionStage<T>> question) {
        return keeper.call(k -> completedFuture(question.apply(k, peer))).thenCompose(Function.identity())
                .handle((value, e) -> new Answer<>(peer, value, e == null ? "" : String.valueOf(ClusterException.of(e).getMessage())));
    }

    private final class Records implements Feed<Answer<CopyRecord>> {
        private final Queue<PeerId> peers;
        private final Listing listing;
        private @Nullable Cid after;

        Records(Queue<PeerId> peers, Listing listing) {
            this.peers = peers;
            this.listing = listing;
        }

        @Override
        public CompletionStage<List<Answer<CopyRecord>>> next(int max) {
            PeerId peer = peers.peek();
            if (peer == null) {
                return completedFuture(List.of());
            }
            return askOne(peer, (k, same) -> listing.page(k, peer, after, Math.min(max, PAGE))).thenCompose(answer -> {
                List<CopyRecord> page = answer.value();
                if (page != null && !page.isEmpty()) {
                    after = page.get(page.size() - 1).cid();
                    return completedFuture(page.stream().map(state -> new Answer<>(peer, state, "")).toList());
                }
                peers.remove();
                after = null;
                return page == null ? completedFuture(List.of(new Answer<>(peer, null, answer.error()))) : next(max);
            });
        }

        @Override
        public void close() {
            // nothing is held between two pages
        }
    }
}
