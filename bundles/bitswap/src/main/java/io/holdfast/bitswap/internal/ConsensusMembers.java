package io.holdfast.bitswap.internal;

import io.holdfast.bitswap.internal.transport.Members;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.Part;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The members as the consensus has them now. */
record ConsensusMembers(PeerId self, Part<Consensus> consensus) implements Members {
    @Override
    public CompletionStage<List<PeerId>> others() {
        return consensus.call(c -> CompletableFuture.completedFuture(c.peers().stream().filter(p -> !p.equals(self)).toList()));
    }

    @Override
    public CompletionStage<Boolean> isTrusted(PeerId peer) {
        return consensus.call(c -> c.checkTrust(peer));
    }
}
