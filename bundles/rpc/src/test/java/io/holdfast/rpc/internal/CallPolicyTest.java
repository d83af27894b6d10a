package io.holdfast.rpc.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.LogStatus;
import io.holdfast.spi.rpc.RpcMethod;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.testkit.consensus.FakeConsensus;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallPolicyTest {
    static final LogStatus RAFT_LOG = new LogStatus("cluster", "leader", 1, 0, 1, 1, 1, 0, 0, List.of());
    private static final PeerId SELF = TestNode.PEER;
    private static final PeerId CALLER = TestNode.generate(null, null).id();
    private static final List<String> OPEN = List.of("ID", "IDStream", "Version", "PeerAdd");

    private final FakeConsensus consensus = new FakeConsensus(SELF);

    private CallPolicy policy(boolean hasSecret) {
        return new CallPolicy(SELF, hasSecret, new TestParts().with(Consensus.class, consensus).part(Consensus.class));
    }

    private List<String> allowedMethods(boolean hasSecret) throws IllegalAccessException {
        List<String> names = new ArrayList<>();
        for (Field field : RpcMethods.class.getFields()) {
            RpcMethod<?, ?> method = (RpcMethod<?, ?>) field.get(null);
            if (policy(hasSecret).allowsMethod(CALLER, method).toCompletableFuture().join()) {
                names.add(method.name());
            }
        }
        return names;
    }

    @Test
    void withRaftTheSecretAllowsOnlyReadsAndAJoin() throws Exception {
        consensus.log = RAFT_LOG;
        assertThat(allowedMethods(true)).containsAll(OPEN).filteredOn(name -> !OPEN.contains(name)).containsExactlyInAnyOrder("Peers",
                "Status", "StatusAll", "StatusAllOrdered", "StatusQuery", "StatusCounts", "RepoStat", "SwarmPeers", "OwnMetrics",
                "AddPeer");
        assertThat(allowedMethods(false)).hasSameElementsAs(OPEN);
    }

    @Test
    void aLoneNodeAnswersOnlyOpenMethods() throws Exception {
        assertThat(allowedMethods(true)).hasSameElementsAs(OPEN);
    }

    @Test
    void onlyAMemberAddsAThirdPeer() {
        PeerId third = TestNode.generate(null, null).id();
        assertThat(policy(true).allowsArgument(CALLER, RpcMethods.CLUSTER_PEER_ADD, CALLER)).isCompletedWithValue(true);
        assertThat(policy(true).allowsArgument(CALLER, RpcMethods.CLUSTER_PEER_ADD, third)).isCompletedWithValue(false);
        consensus.addPeer(CALLER);
        assertThat(policy(true).allowsArgument(CALLER, RpcMethods.CLUSTER_PEER_ADD, third)).isCompletedWithValue(true);
    }
}
