package io.holdfast.consensus.raft.internal;

import static io.holdfast.testkit.tracker.PinTrackerFixture.until;

import io.holdfast.libp2p.internal.LivePeer;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.state.State;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.state.memory.MemoryState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** A peer with real connections, and raft that is started and stopped as a test likes. */
final class LiveMember implements AutoCloseable {
    TestNode node;
    final LivePeer host;
    MemoryState state = new MemoryState();
    RaftConsensus consensus;
    Duration patience = Duration.ofSeconds(15);

    LiveMember(Path data, String name) {
        node = TestNode.generate(data.resolve(name), new byte[32]);
        node.data().toFile().mkdirs();
        host = new LivePeer(node);
    }

    /** So many that have founded a cluster, and are ready. */
    static List<LiveMember> founded(Path data, int count) throws Exception {
        List<LiveMember> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(new LiveMember(data, "peer" + i));
        }
        introduce(all);
        for (LiveMember m : all) {
            m.start(ids(all));
        }
        all.forEach(m -> RaftPeers.ready(m.consensus));
        return all;
    }

    /** Everybody knows where everybody is. */
    static void introduce(Collection<LiveMember> all) {
        RaftPeers.introduce(all.stream().map(m -> m.host).toList());
    }

    static List<PeerId> ids(Collection<LiveMember> all) {
        return all.stream().map(LiveMember::id).toList();
    }

    PeerId id() {
        return node.id();
    }

    /** Starts it with these as founders, if its log is new. */
    LiveMember start(Collection<PeerId> founders) throws Exception {
        consensus = RaftPeers.start(new TestParts().with(State.class, state), node, host, RaftPeers.settings(founders, patience), c -> { });
        return this;
    }

    /** Starts it as one that is to join. */
    LiveMember startJoining() throws Exception {
        node = node.joining(host.host().addresses().get(0));
        return start(List.of());
    }

    /** Joins the cluster of this one. */
    CompletionStage<Void> join(LiveMember through) {
        return consensus.join(through.consensus.peers(), () -> through.consensus.addPeer(id()));
    }

    void stop() {
        consensus.stop();
        until("raft has ended", consensus::hasEnded);
    }

    /** As a crash: nobody is told, and nothing is said any more. */
    void crash() {
        host.close();
    }

    Path folder() {
        return node.data().resolve("raft");
    }

    @Override
    public void close() {
        if (consensus != null) {
            stop();
        }
        host.close();
    }

    static void done(CompletionStage<Void> call) throws Exception {
        call.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    /** Waits for this to fail, and gives the failure. */
    static ClusterException failure(CompletionStage<Void> call) throws Exception {
        try {
            done(call);
        } catch (ExecutionException e) {
            return ClusterException.of(new CompletionException(e.getCause()));
        }
        throw new AssertionError("it has not failed");
    }
}
