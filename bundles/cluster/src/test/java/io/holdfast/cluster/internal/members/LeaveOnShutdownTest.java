package io.holdfast.cluster.internal.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.Consensus;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeaveOnShutdownTest {
    private static final PeerId SELF = PeerId.parse("12D3KooWR59WedNsgnaxyoDeWK9FXWTEWYpHsQLHHyCovLfnzomj");
    private static final PeerId OTHER = PeerId.parse("12D3KooWSPJLPWHmdYbC6mYS4Po1KPR4Hd3dMakFSJEHeugsiHGv");

    @Test
    void aMemberLeavesEvenIfItIsNotReady() {
        assertThat(membersAfterShutdown(SELF, OTHER)).containsExactly(OTHER);
    }

    @Test
    void theOnlyMemberStays() {
        assertThat(membersAfterShutdown(SELF)).containsExactly(SELF);
    }

    private static List<PeerId> membersAfterShutdown(PeerId... before) {
        List<PeerId> members = new ArrayList<>(List.of(before));
        Consensus notReady = (Consensus) Proxy.newProxyInstance(Consensus.class.getClassLoader(), new Class<?>[] {Consensus.class},
                (proxy, method, args) -> switch (method.getName()) {
                    case "peers" -> members;
                    case "rmPeer" -> CompletableFuture.completedFuture(members.remove(args[0]));
                    default -> false;
                });
        LeaveOnShutdown.leave(notReady, SELF);
        return members;
    }
}
