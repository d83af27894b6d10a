package io.holdfast.cluster.internal.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.AllocatorContract;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The removal of a member through a peer that has not caught up with the cluster. */
class LeaveTest {
    private final CompletableFuture<Void> synced = new CompletableFuture<>();
    private final List<PeerId> removed = new ArrayList<>();

    /** Knows only itself as a member. */
    private final class Newcomer implements Consensus {
        @Override
        public CompletionStage<Void> pin(Pin pin) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Void> unpin(Cid cid) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Void> waitForSync() {
            return synced;
        }

        @Override
        public CompletionStage<Void> rmPeer(PeerId peer) {
            removed.add(peer);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public List<PeerId> peers() {
            return List.of(TestNode.PEER);
        }

        @Override
        public boolean isReady() {
            return true;
        }
    }

    @Test
    void anUnknownPeerIsRemovedWithoutProofOnlyAfterASync(@TempDir Path data) {
        MoveConfig.Keys defaults = (MoveConfig.Keys) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {MoveConfig.Keys.class}, (proxy, key, none) -> key.getDefaultValue());
        PeerId other = AllocatorContract.peer(2);
        PlacementService placement =
                new PlacementService(TestNode.in(data), new TestParts().with(Consensus.class, new Newcomer()), defaults);

        placement.leave(other);
        assertThat(removed).isEmpty();
        synced.complete(null);
        assertThat(removed).containsExactly(other);
    }
}
