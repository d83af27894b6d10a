package io.holdfast.consensus.raft.internal;

import static io.holdfast.consensus.raft.internal.LiveMember.done;
import static io.holdfast.consensus.raft.internal.LiveMember.failure;
import static io.holdfast.testkit.state.TestPins.cid;
import static io.holdfast.testkit.state.TestPins.pin;
import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.store.Folders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Peers join and are removed, over real connections. */
@Timeout(300)
@Tag("slow")
class JoinTest {
    @TempDir
    Path data;
    private final List<LiveMember> peers = new ArrayList<>();

    private void found(int count) throws Exception {
        peers.addAll(LiveMember.founded(data, count));
    }

    private LiveMember newcomer() throws Exception {
        LiveMember m = new LiveMember(data, "newcomer" + peers.size());
        peers.add(m);
        LiveMember.introduce(peers);
        return m.startJoining();
    }

    @AfterEach
    void stop() {
        peers.forEach(LiveMember::close);
    }

    private LiveMember leader() {
        return RaftPeers.first("somebody leads", peers, p -> p.consensus.leads());
    }

    private LiveMember follower() {
        return follower(leader());
    }

    private LiveMember follower(LiveMember leader) {
        return RaftPeers.first("a follower is ready", peers, p -> p != leader && p.consensus.isReady());
    }

    private static void allHave(List<LiveMember> some, long count) {
        until("all have " + count + " pins", () -> some.stream().allMatch(p -> p.state.count() == count));
    }

    private static void allCount(List<LiveMember> some, List<LiveMember> members) {
        for (LiveMember p : some) {
            until("the members are known", () -> p.consensus.peers().size() == members.size());
            assertThat(p.consensus.peers()).containsExactlyInAnyOrderElementsOf(LiveMember.ids(members));
        }
    }

    @Test
    void anotherOneJoinsThroughAFollowerWhileWritesGoOn() throws Exception {
        found(3);
        AtomicBoolean over = new AtomicBoolean();
        AtomicInteger written = new AtomicInteger();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            while (!over.get()) {
                int i = written.get();
                peers.get(i % 3).consensus.pin(pin(i)).toCompletableFuture().join();
                written.incrementAndGet();
            }
        }, r -> new Thread(r).start());
        until("there is something", () -> written.get() > 50);
        LiveMember newcomer = newcomer();
        assertThat(newcomer.consensus.isReady()).isFalse();
        assertThat(failure(newcomer.consensus.pin(pin(0)))).isInstanceOf(ClusterException.NotReady.class).hasMessage(Seat.NONE);
        done(newcomer.join(follower()));
        int then = written.get();
        until("writes go on", () -> written.get() > then + 50);
        over.set(true);
        writer.join();
        allHave(peers, written.get());
        allCount(peers, peers);
        done(newcomer.consensus.pin(pin(written.get())));
        allHave(peers, written.get() + 1);
        // by its vote, too: of four members three are needed
        peers.get(0).stop();
        done(newcomer.consensus.unpin(cid(0)));
        allHave(peers.subList(1, 4), written.get());
    }

    @Test
    void theLeaderIsRemovedAndComesBack() throws Exception {
        found(3);
        done(peers.get(0).consensus.pin(pin(1)));
        LiveMember removed = leader();
        List<LiveMember> rest = peers.stream().filter(p -> p != removed).toList();
        done(rest.get(0).consensus.rmPeer(removed.id()));
        done(rest.get(0).consensus.rmPeer(removed.id()));
        allCount(rest, rest);
        until("it has left", () -> Files.isDirectory(removed.node.data().resolve("raft.old.0")));
        assertThat(failure(removed.consensus.pin(pin(2)))).isInstanceOf(ClusterException.NotReady.class).hasMessage(Seat.REMOVED);
        assertThat(failure(removed.consensus.addPeer(removed.id()))).hasMessage(Seat.REMOVED);
        done(rest.get(1).consensus.unpin(cid(1)));
        done(rest.get(0).consensus.pin(pin(3)));

        // it does not found a cluster of its own either
        removed.stop();
        removed.start(List.of());
        assertThat(failure(removed.consensus.pin(pin(2)))).hasMessage(Seat.NONE);
        done(removed.join(rest.get(0)));
        allCount(peers, peers);
        allHave(peers, 1);
        done(removed.consensus.pin(pin(4)));
        allHave(peers, 2);
    }

    @Test
    void whoeverIsAskedToRemoveItselfGoes() throws Exception {
        found(3);
        LiveMember leader = leader();
        LiveMember follower = follower(leader);
        done(leader.consensus.rmPeer(leader.id()));
        until("another one leads", () -> peers.stream().anyMatch(p -> p != leader && p.consensus.leads()));
        done(follower.consensus.rmPeer(follower.id()));
        LiveMember last = peers.stream().filter(p -> p != leader && p != follower).findFirst().orElseThrow();
        allCount(List.of(last), List.of(last));
        RaftPeers.ready(last.consensus);
        done(last.consensus.pin(pin(1)));
        assertThat(failure(last.consensus.rmPeer(last.id()))).isInstanceOf(ClusterException.Refused.class)
                .hasMessage("cannot remove ourselves from a 1-peer cluster");
    }

    @Test
    void whoWasRemovedWhileItWasAwayLearnsItAndLeaves() throws Exception {
        found(3);
        LiveMember away = follower();
        away.stop();
        List<LiveMember> rest = peers.stream().filter(p -> p != away).toList();
        done(rest.get(0).consensus.rmPeer(away.id()));
        away.start(LiveMember.ids(peers));
        until("it has left", () -> Files.isDirectory(away.node.data().resolve("raft.old.0")));
        assertThat(failure(away.consensus.pin(pin(2)))).hasMessage(Seat.REMOVED);
        done(rest.get(0).consensus.pin(pin(1)));
        done(away.join(rest.get(1)));
        allHave(peers, 1);
    }

    @Test
    void whoHasLostItsDataTakesItsOwnPlace() throws Exception {
        found(3);
        done(peers.get(0).consensus.pin(pin(1)));
        LiveMember lost = follower();
        lost.stop();
        Folders.delete(lost.node.data().resolve("raft"));
        lost.state.clear();
        lost.startJoining();
        done(lost.join(leader()));
        allHave(peers, 1);
        allCount(peers, peers);
        done(lost.consensus.pin(pin(2)));
        allHave(peers, 2);
    }

    @Test
    void aPeerThatLacksOnlyTheLastChangeOfTheLeadersSnapshotGetsIt() throws Exception {
        LiveMember founder = new LiveMember(data, "founder");
        peers.add(founder);
        founder.state.apply(List.of(PinChange.put(pin(1))), 1, true);
        RaftPeers.ready(founder.start(List.of()).consensus);
        LiveMember newcomer = newcomer();
        done(newcomer.join(founder));
        done(newcomer.consensus.pin(pin(2)));
        done(newcomer.consensus.waitForSync());
        assertThat(newcomer.state.count()).isEqualTo(2);
    }

    @Test
    void joinsWhileAMemberIsDown() throws Exception {
        found(3);
        LiveMember down = follower();
        down.stop();
        LiveMember newcomer = newcomer();
        done(newcomer.join(leader()));
        done(newcomer.consensus.pin(pin(1)));
        down.start(List.of());
        RaftPeers.ready(down.consensus);
        allHave(peers, 1);
        allCount(peers, peers);
    }

    @Test
    void twoJoinAtOnce() throws Exception {
        found(1);
        LiveMember a = newcomer();
        LiveMember b = newcomer();
        CompletionStage<Void> first = a.join(peers.get(0));
        CompletionStage<Void> second = b.join(peers.get(0));
        done(first);
        done(second);
        done(a.consensus.pin(pin(1)));
        done(b.consensus.pin(pin(2)));
        allHave(peers, 2);
        allCount(peers, peers);
    }

    @Test
    void theLeaderDiesWhileOneIsAdded() throws Exception {
        found(3);
        LiveMember leader = leader();
        LiveMember asked = follower(leader);
        LiveMember newcomer = newcomer();
        AtomicBoolean wasAsked = new AtomicBoolean();
        CompletionStage<Void> join = newcomer.consensus.join(asked.consensus.peers(), () -> {
            CompletionStage<Void> adding = asked.consensus.addPeer(newcomer.id());
            wasAsked.set(true);
            return adding;
        });
        until("it has begun", wasAsked::get);
        leader.crash();
        done(join);
        done(newcomer.consensus.pin(pin(1)));
        allHave(peers.stream().filter(p -> p != leader).toList(), 1);
    }

    @Test
    void thePinsThatItHadArePutAside() throws Exception {
        found(1);
        done(peers.get(0).consensus.pin(pin(1)));
        LiveMember alone = new LiveMember(data, "alone");
        alone.start(List.of());
        RaftPeers.ready(alone.consensus);
        done(alone.consensus.pin(pin(7)));
        peers.add(alone);
        LiveMember.introduce(peers);
        done(alone.join(peers.get(0)));
        allHave(peers, 1);
        assertThat(alone.state.get(cid(7))).isEmpty();
        assertThat(Files.readString(alone.node.data().resolve("raft.old.0/pinset.json"))).contains(cid(7).toString()).endsWith("}\n");
        // there it stays, whatever it is told
        done(alone.join(peers.get(0)));
        LiveMember other = newcomer();
        assertThat(failure(alone.join(other))).isInstanceOf(ClusterException.Refused.class).hasMessageContaining("a member of a cluster already");
    }

    @Test
    void clustersThatWereFoundedApartStayApart() throws Exception {
        found(2);
        LiveMember a = peers.get(0);
        LiveMember b = peers.get(1);
        done(a.consensus.pin(pin(1)));
        until("the cluster has an id", () -> !b.consensus.log().orElseThrow().cluster().isEmpty());
        String first = b.consensus.log().orElseThrow().cluster();
        // a is lost, and founds another one; b still believes in the first
        peers.forEach(LiveMember::stop);
        Backups.putAside(a.folder(), 1);
        a.state.clear();
        a.patience = Duration.ofSeconds(4);
        a.start(List.of());
        RaftPeers.ready(a.consensus);
        done(a.consensus.pin(pin(2)));
        b.start(List.of());
        CompletionStage<Void> adding = a.consensus.addPeer(b.id());
        assertThat(failure(adding)).isInstanceOf(ClusterException.NotReady.class).hasMessageContaining(b.id() + " is not connected");
        assertThat(b.consensus.log().orElseThrow().cluster()).isEqualTo(first).isNotEqualTo(a.consensus.log().orElseThrow().cluster());
        assertThat(a.consensus.peers()).containsExactly(a.id());
        assertThat(b.state.get(cid(1))).isPresent();
        assertThat(a.state.get(cid(1))).isEmpty();
        done(a.consensus.pin(pin(3)));
        assertThat(b.state.get(cid(3))).isEmpty();
    }

    @Test
    void trustBeginsWithTheJoinAndEndsWithTheRemoval() throws Exception {
        found(1);
        LiveMember founder = peers.get(0);
        LiveMember newcomer = newcomer();
        assertThat(founder.consensus.isTrusted(newcomer.id())).as("the secret is not enough").isFalse();
        done(newcomer.consensus.join(founder.consensus.peers(), () -> {
            assertThat(newcomer.consensus.checkTrust(founder.id())).as("before it has the log").isCompletedWithValue(true);
            return founder.consensus.addPeer(newcomer.id());
        }));
        assertThat(founder.consensus.checkTrust(newcomer.id())).isCompletedWithValue(true);

        done(founder.consensus.rmPeer(newcomer.id()));
        assertThat(founder.consensus.isTrusted(newcomer.id())).isFalse();
        assertThat(founder.folder().resolve("peers")).hasContent(founder.id().toString());
        until("the removed peer trusts nobody", () -> !newcomer.consensus.isTrusted(founder.id()));
    }
}
