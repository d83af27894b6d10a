package io.holdfast.itest.interop.content;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.content.ContentPeer;
import io.holdfast.itest.content.ContentPeer.Daemon;
import io.holdfast.itest.content.HttpCall;
import io.holdfast.itest.content.Sample;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Packed peers of one raft cluster, with embedded nodes and kubos, and the steps that the tests of their content share. */
final class MixedCluster implements AutoCloseable {
    static final Duration BOUND = Duration.ofSeconds(60);

    private final Path folder;
    private final List<ContentPeer> peers = new ArrayList<>();
    private final Random random = new Random(1);

    MixedCluster(Path folder) {
        this.folder = folder;
    }

    /** Prepares a peer. Its region is the first two letters of its name. */
    ContentPeer prepare(String name, Daemon daemon) throws IOException {
        ContentPeer peer = new ContentPeer(name, daemon, folder.resolve(name), folder.resolve("logs"));
        peer.set("CLUSTER_TAGS_TAGS", "region:" + name.substring(0, 2));
        peer.set("CLUSTER_BALANCED_ALLOCATEBY", "tag:region,freespace");
        peers.add(peer);
        return peer;
    }

    /** Starts all prepared peers as founders. */
    void found() throws IOException {
        for (ContentPeer peer : peers) {
            peer.found(peers);
            peer.launch();
        }
        peers.forEach(ContentPeer::awaitReady);
    }

    /** Waits until each peer can place a pin on all others. */
    void awaitPlaceable() {
        for (ContentPeer peer : peers) {
            for (String metric : List.of("ping", "freespace", "tag:region")) {
                eventually(peer + " has the metric " + metric + " of all peers", BOUND,
                        () -> peer.rest("GET", "/monitor/metrics/" + metric),
                        answer -> peers.stream().allMatch(other -> answer.text().contains(other.id())));
            }
        }
    }

    Sample sample() {
        return Sample.random(random, 3, 4096);
    }

    /** The parameters of a pin that these peers hold. */
    static String on(ContentPeer... holders) {
        return "replication=" + holders.length + "&user-allocations="
                + Stream.of(holders).map(ContentPeer::id).collect(Collectors.joining(","));
    }

    /** Adds a new file, and waits until these peers have pinned it. */
    Sample add(ContentPeer... holders) throws IOException {
        Sample sample = sample();
        ok(holders[0].add(sample, on(holders)));
        Stream.of(holders).forEach(holder -> awaitPinned(holder, sample));
        return sample;
    }

    /** Makes a request of the pinning service at this target, and returns its ID. */
    static String request(ContentPeer peer, String target, Sample sample) throws IOException {
        byte[] body = ("{\"cid\":\"" + sample.cid() + "\"}").getBytes(StandardCharsets.UTF_8);
        return ok(HttpCall.send(peer.pinningPort, "POST", target, body, "Content-Type: application/json")).split("\"requestid\":\"")[1]
                .split("\"")[0];
    }

    /** Collects garbage after the peer has worked off its unpins. The proof is a later unpin, whose blocks must go. */
    void collectAfterUnpins(ContentPeer peer) throws IOException {
        Sample marker = add(peer);
        ok(peer.rest("DELETE", "/pins/" + marker.cid()));
        awaitReleased(peer, marker);
        ok(peer.collect());
    }

    /** Collects garbage, and returns the peers that still have all blocks. */
    List<ContentPeer> holders(Sample sample) throws IOException {
        List<ContentPeer> holders = new ArrayList<>();
        for (ContentPeer peer : peers) {
            ok(peer.collect());
            if (peer.held(sample.blocks()).containsAll(sample.blocks())) {
                holders.add(peer);
            }
        }
        return holders;
    }

    static String ok(HttpCall.Answer answer) {
        assertThat(answer.isOk()).as("%s", answer).isTrue();
        return answer.text();
    }

    static void awaitPinned(ContentPeer peer, Sample sample) {
        eventually(peer + " pins " + sample.cid(), BOUND, () -> peer.rest("GET", "/pins/" + sample.cid() + "?local=true").text(),
                status -> status.contains("\"status\":\"pinned\""));
    }

    /** Waits until the daemon has good copies of all blocks. */
    static void awaitHeld(ContentPeer peer, Sample sample) {
        eventually(peer + " holds " + sample.cid(), BOUND, () -> peer.held(sample.blocks()), held -> held.containsAll(sample.blocks()));
    }

    /** Collects garbage until the daemon has none of the blocks. */
    static void awaitReleased(ContentPeer peer, Sample sample) {
        eventually(peer + " releases " + sample.cid(), BOUND, () -> peer.collect().isOk() && peer.held(sample.blocks()).isEmpty());
    }

    static void assertHeld(ContentPeer peer, Sample sample) throws IOException {
        assertThat(peer.held(sample.blocks())).as("the blocks on %s", peer).containsExactlyInAnyOrderElementsOf(sample.blocks());
    }

    static void assertReadable(ContentPeer peer, Sample sample) throws IOException {
        HttpCall.Answer answer = peer.read(sample.cid());
        assertThat(answer.status()).as("the status of the gateway of %s", peer).isEqualTo(200);
        assertThat(Arrays.mismatch(answer.body(), sample.bytes())).as("the first wrong byte from %s", peer).isEqualTo(-1);
    }

    @Override
    public void close() throws IOException {
        for (ContentPeer peer : peers) {
            peer.close();
        }
    }
}
