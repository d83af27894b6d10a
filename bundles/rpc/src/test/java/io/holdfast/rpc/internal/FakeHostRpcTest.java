package io.holdfast.rpc.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.PeerId;
import io.holdfast.model.msgpack.Msgpack;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.rpc.RpcEndpoint.UnaryHandler;
import io.holdfast.spi.rpc.RpcException.Reason;
import io.holdfast.spi.rpc.RpcMethod;
import io.holdfast.spi.rpc.RpcMethod.Unary;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.testkit.host.FakeHost;
import io.holdfast.testkit.host.FakeNetwork;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.rpc.RpcContract;
import io.holdfast.testkit.rpc.RpcPeer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FakeHostRpcTest extends RpcContract {
    private final FakeNetwork network = new FakeNetwork();

    @Override
    protected RpcPeer start() {
        FakeHost host = network.host(TestNode.generate(null, null));
        return new RpcOver(host, (protocol, handler) -> host.handle(List.of(protocol), handler), host::stop);
    }

    private static <A, R> UnaryHandler<A, R> replying(Unary<A, R> method, R reply) {
        return new UnaryHandler<>(method, (caller, argument) -> CompletableFuture.completedFuture(reply));
    }

    @Test
    void aRemovedMemberCanOnlyReadAndJoin() {
        Unary<Void, Void> plugIn = new Unary<>("Example", "Change", RpcMethod.Access.TRUSTED, Msgpack.NOTHING, Msgpack.NOTHING);
        RpcOver member = (RpcOver) peer(replying(plugIn, null), replying(RpcMethods.CONSENSUS_ADD_PEER, null),
                replying(RpcMethods.TRACKER_STATUS_COUNTS, Map.of("pinned", 1L)));
        member.consensus.log = CallPolicyTest.RAFT_LOG;
        RpcPeer caller = peer();
        PeerId there = meet(caller, member);
        get(caller.rpc().call(there, plugIn, null, LIMIT));

        member.consensus.rmPeer(caller.host().id());
        fails(caller.rpc().call(there, plugIn, null, LIMIT), Reason.NOT_AUTHORIZED);
        fails(caller.rpc().call(there, RpcMethods.CONSENSUS_ADD_PEER, TestNode.PEER, LIMIT), Reason.NOT_AUTHORIZED);
        get(caller.rpc().call(there, RpcMethods.CONSENSUS_ADD_PEER, there, LIMIT));
        assertThat(get(caller.rpc().call(there, RpcMethods.TRACKER_STATUS_COUNTS, null, LIMIT))).containsEntry("pinned", 1L);
    }

    @Test
    void noTrustedMethodRunsWithoutAConsensus() {
        RpcOver member = (RpcOver) peer(replying(RpcMethods.CLUSTER_REBALANCE, null));
        RpcPeer caller = peer();
        PeerId there = meet(caller, member);
        member.parts.with(Consensus.class, null);
        fails(caller.rpc().call(there, RpcMethods.CLUSTER_REBALANCE, null, LIMIT), Reason.METHOD, "nothing serves");
    }
}
