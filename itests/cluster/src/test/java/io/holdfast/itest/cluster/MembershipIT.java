package io.holdfast.itest.cluster;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Member;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Two found a cluster, a third one joins; then whatever an operator, or bad luck, does to them. Each test leaves three members behind. */
@TestInstance(Lifecycle.PER_CLASS)
class MembershipIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final String FIRST = "QmUNLLsPACCz1vLxQVkXqqLX5R1X345qqfHbsf67hvA3Nn";
    private static final String SECOND = "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy";
    private static final String THIRD = "QmYwAPJzv5CZsnA625s3Xf2nemtYgPpHdWEz79ojWnPbdG";

    private Path folder;
    private Member a;
    private Member b;
    private Member c;

    @BeforeAll
    void start(@TempDir Path temp) throws IOException {
        folder = temp;
        a = new Member(folder.resolve("a"));
        b = new Member(folder.resolve("b"));
        c = new Member(folder.resolve("c"));
        a.found(List.of(b));
        b.found(List.of(a));
        a.launch();
        b.start();
        a.serving();
        a.pin(FIRST);
        c.start("--bootstrap", a.address());
        all(a, b, c);
        Stream.of(a, b, c).forEach(m -> assertThat(m.node().log()).as("needless warnings in a start")
                .noneMatch(l -> l.contains("from non-member") || l.contains("JGRP000026") || l.contains("expired pins")));
    }

    private static void all(Member... members) {
        for (Member m : members) {
            m.sees(members);
            m.has(FIRST);
        }
    }

    @AfterAll
    void stop() {
        Stream.of(a, b, c).forEach(Member::close);
        Stream.of(a, b, c).filter(m -> m.node() != null).forEach(m -> assertThat(m.node().log()).as("traces in the log").noneMatch(l -> l.contains("\tat ")));
    }

    private Member leader() {
        String id = eventually("somebody leads", BOUND, () -> a.node().tryExec("holdfast:leader"), r -> r.status() == 0).output().trim();
        return Stream.of(a, b, c).filter(m -> m.id.equals(id)).findFirst().orElseThrow(() -> new AssertionError("who is " + id));
    }

    @Test
    void aLeaderDiesAndOneIsRemovedAndJoinsAgain() throws Exception {
        Member leader = leader();
        leader.node().kill9();
        Member other = leader == b ? c : b;
        other.pin(SECOND);
        leader.start();
        leader.has(SECOND);
        all(a, b, c);

        assertThat(a.node().exec("holdfast:rm " + c.id)).startsWith("2 members:");
        HttpResponse<String> again = b.node().delete("/peers/" + c.id);
        assertThat(again.statusCode()).as(again.body()).isEqualTo(204);
        a.sees(a, b);
        eventually("its log is put aside", BOUND, () -> Files.isDirectory(c.data.resolve("raft.old.0")));
        HttpResponse<String> refused = c.node().post("/pins/" + THIRD);
        assertThat(refused.statusCode()).isEqualTo(503);
        assertThat(refused.body()).contains("this peer was removed from its cluster");
        assertThat(c.node().tryExec("holdfast:raft").output()).contains("there is no log");
        b.pin(THIRD);
        eventually("its departure has ended", BOUND, () -> Files.notExists(c.data.resolve("draining")));

        assertThat(c.node().exec("holdfast:join " + b.address())).startsWith("3 members:");
        all(a, b, c);
        c.has(SECOND, THIRD);
        assertThat(a.node().exec("holdfast:raft")).contains("cluster", "term", "committed", c.id);
    }

    @Test
    void whoWasAwayGetsTheContentThatWasAddedMeanwhile() throws Exception {
        byte[] content = new byte[5_000_000];
        new Random(1).nextBytes(content);
        Path file = Files.write(folder.resolve("content"), content);
        c.node().kill9();
        String added = eventually("the file is added", BOUND, () -> a.node().tryExec("add " + file), result -> result.status() == 0).output();
        String cid = added.replaceAll("(?s).*?((Qm|baf)[A-Za-z0-9]{40,}).*", "$1");
        c.start();
        eventually("it is pinned there too", BOUND, () -> c.node().get("/pins/" + cid + "?local=true").body(),
                status -> status.contains("\"status\":\"pinned\""));
        URI there = URI.create(c.node().gateway() + "/ipfs/" + cid);
        assertThat(HttpClient.newHttpClient().send(HttpRequest.newBuilder(there).build(), HttpResponse.BodyHandlers.ofByteArray()).body())
                .isEqualTo(content);
    }

    @Test
    void whoLeavesOnShutdownJoinsAtTheNextStartAndNeedsNobodyInParticular() throws Exception {
        c.node().stop();
        // it joined through a, but knows b as well
        assertThat(Files.readString(c.data.resolve("peerstore"))).contains(b.id, a.id);
        c.set("CLUSTER_LEAVEONSHUTDOWN", "true");
        // a member ignores that there is nobody
        c.start("--bootstrap", "/ip4/127.0.0.1/tcp/1/p2p/" + b.id);
        all(a, b, c);
        c.pin(SECOND);
        assertThat(c.node().stop()).isZero();
        assertThat(String.join("\n", c.node().log())).contains("leaving the cluster").doesNotContain("could not leave");
        a.sees(a, b);
        c.start();
        assertThat(c.node().post("/pins/" + THIRD).body()).contains("by daemon --bootstrap");
        c.node().kill9();
        c.start("--bootstrap", "/ip4/127.0.0.1/tcp/1/p2p/" + a.id + "," + b.address());
        all(a, b, c);
        c.has(SECOND);
        Distribution.Result wrong = Distribution.get().run(folder.resolve("d"), java.util.Map.of(), "daemon", "--bootstrap", "/ip4/127.0.0.1/tcp/1");
        assertThat(wrong.status()).isEqualTo(1);
        assertThat(wrong.output()).contains("--bootstrap: found /ip4/127.0.0.1/tcp/1, expected the address of a peer");
    }

    @Test
    void aMemberRefusesAConsensusThatWouldSplitItOff() throws Exception {
        Distribution.Result used = b.node().tryExec("use consensus local");
        assertThat(used.status()).isNotZero();
        assertThat(used.output()).contains("split it off", "To leave the cluster");
        assertThat(a.node().post("/overview/parts?part=consensus&variant=local&peer=" + b.id).body()).contains("split it off");

        b.local();
        b.node().awaitLog(BOUND, line -> line.contains("cannot be used") && line.contains("split it off"));

        b.node().stop();
        // version 0.1.0 did not write this file
        Files.delete(b.data.resolve("raft/peers"));
        b.start();
        b.node().awaitLog(BOUND, line -> line.contains("This peer keeps raft"));
        b.found(List.of(a));
        String cid = "QmP63DkAFEnDYNjDYBpyNDfttu1fvUw99x1brscPzpqmmq";
        b.pin(cid);
        a.has(cid);
        all(a, b, c);
    }
}
