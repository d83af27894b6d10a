package io.holdfast.testkit.placement;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.placement.Balance;
import io.holdfast.spi.placement.Explanation;
import io.holdfast.spi.placement.PeerStanding;
import io.holdfast.spi.placement.PeerStanding.Condition;
import io.holdfast.spi.placement.Placement;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/** Two peers, {@code ams-1} and {@code ams-2}, which are drained as a test asks; the second one is emptier. */
@NullMarked
public final class FakePlacement implements Placement {
    public static final PeerId FIRST = AllocatorContract.peer(1);
    public static final PeerId SECOND = AllocatorContract.peer(2);

    /** The peers that are being drained. */
    public final Set<PeerId> draining = new ConcurrentSkipListSet<>();
    /** What is short of copies. */
    public final List<Pin> shortPins = new ArrayList<>();
    /** How often pins were to be moved until all peers are equally full. */
    public volatile int rebalanced;

    private final List<PeerId> removed = new CopyOnWriteArrayList<>();

    @Override
    public CompletionStage<Void> drain(PeerId peer, boolean isDraining) {
        if (isDraining) {
            draining.add(peer);
        } else {
            draining.remove(peer);
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> leave(PeerId peer) {
        return drain(peer, true);
    }

    @Override
    public CompletionStage<Void> remove(PeerId peer) {
        removed.add(peer);
        return CompletableFuture.completedFuture(null);
    }

    /** The peers that were removed by force. */
    public List<PeerId> removed() {
        return List.copyOf(removed);
    }

    private PeerStanding standing(PeerId peer, String name) {
        boolean isDraining = draining.contains(peer);
        return new PeerStanding(peer, name, isDraining ? Condition.DRAINING : Condition.UP,
                isDraining ? "it is being drained" : "", 7, isDraining ? 3 : 0);
    }

    @Override
    public CompletionStage<List<PeerStanding>> peers() {
        return CompletableFuture.completedFuture(List.of(standing(FIRST, "ams-1"), standing(SECOND, "ams-2")));
    }

    @Override
    public CompletionStage<Explanation> explain(Cid cid) {
        return CompletableFuture.completedFuture(new Explanation(cid, true, 1, 2, "region:eu",
                List.of(new Explanation.OnPeer(FIRST, "ams-1", true, ""),
                        new Explanation.OnPeer(SECOND, "ams-2", false, "its IPFS daemon is full or away")),
                List.of(FIRST), ""));
    }

    @Override
    public CompletionStage<Balance> balance() {
        return CompletableFuture.completedFuture(new Balance(50, 5, List.of(new Balance.OnPeer(FIRST, "ams-1", 100, 900, -50, -5),
                new Balance.OnPeer(SECOND, "ams-2", 0, 1_000, 50, 0))));
    }

    @Override
    public CompletionStage<Balance> rebalance() {
        rebalanced++;
        return balance();
    }

    @Override
    public Feed<Pin> shortOfCopies() {
        return Feeds.of(shortPins);
    }
}
