package io.holdfast.itest.interop.content;

import static io.holdfast.itest.Eventually.eventually;
import static io.holdfast.itest.interop.content.MixedCluster.BOUND;
import static io.holdfast.itest.interop.content.MixedCluster.assertHeld;
import static io.holdfast.itest.interop.content.MixedCluster.assertReadable;
import static io.holdfast.itest.interop.content.MixedCluster.awaitHeld;
import static io.holdfast.itest.interop.content.MixedCluster.awaitPinned;
import static io.holdfast.itest.interop.content.MixedCluster.awaitReleased;
import static io.holdfast.itest.interop.content.MixedCluster.ok;
import static io.holdfast.itest.interop.content.MixedCluster.on;
import static io.holdfast.itest.interop.content.MixedCluster.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.content.ContentPeer;
import io.holdfast.itest.content.ContentPeer.Daemon;
import io.holdfast.itest.content.HttpCall;
import io.holdfast.itest.content.Sample;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of pins, garbage collection and damage never cost acknowledged content. All tests share four peers in two regions. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContentSafetyIT {
    private static MixedCluster cluster;
    private static ContentPeer first;
    private static ContentPeer second;
    private static ContentPeer far;
    private static ContentPeer kubo;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        cluster = new MixedCluster(folder);
        first = cluster.prepare("eu-1", Daemon.EMBEDDED);
        second = cluster.prepare("eu-2", Daemon.EMBEDDED);
        far = cluster.prepare("us-1", Daemon.EMBEDDED);
        kubo = cluster.prepare("us-2", Daemon.KUBO);
        // by free space alone, the allocator prefers the region eu, and then kubo
        far.set("HOLDFAST_IPFSEMBEDDED_STORAGEMAX", "5GB");
        List.of(first, second).forEach(peer -> peer.set("HOLDFAST_IPFSEMBEDDED_STORAGEMAX", "20GB"));
        // a periodic sweep must not be what notices a wiped kubo
        kubo.set("HOLDFAST_TRACKERDURABLE_SWEEPINTERVAL", "0s");
        cluster.found();
    }

    @BeforeEach
    void awaitPeers() {
        cluster.awaitPlaceable();
    }

    @AfterEach
    void thawKubo() {
        kubo.kubo().thaw();
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @Test
    void anUploadSurvivesGarbageCollectionOrFails() throws IOException {
        // 48 MiB, in more blocks than kubo writes in one batch
        Sample film = Sample.random(new Random(2), 171, 288 << 10);
        byte[] body = HttpCall.multipart(film.bytes());
        String target = "/add?stream-channels=false&" + film.layout() + "&" + on(kubo);
        int pause = body.length / 8 * 7;
        HttpCall.Answer answer;
        try (HttpCall upload = new HttpCall(kubo.restPort, "POST", target, body.length, HttpCall.MULTIPART)) {
            upload.write(Arrays.copyOf(body, pause));
            eventually("kubo has the first leaf", BOUND, () -> !kubo.held(film.leaves().subList(0, 1)).isEmpty());
            // the collection may wait for the upload, so its answer is read last
            try (HttpCall collection = new HttpCall(kubo.kubo().apiPort, "POST", "/api/v0/repo/gc", 0)) {
                upload.write(Arrays.copyOfRange(body, pause, body.length));
                answer = upload.answer();
                ok(collection.answer());
            }
        }
        if (answer.isOk()) {
            assertHeld(kubo, film);
            ok(kubo.rest("DELETE", "/pins/" + film.cid()));
        } else {
            assertThat(kubo.rest("GET", "/allocations/" + film.cid()).status()).isEqualTo(404);
        }
    }

    @Test
    void anAddIsPinnedAheadOfPinsThatNobodyHas() throws IOException {
        List<Sample> absent = new ArrayList<>();
        Sample sample = cluster.sample();
        try {
            for (int i = 0; i < 12; i++) {
                absent.add(cluster.sample());
                ok(kubo.rest("POST", "/pins/" + absent.get(i).cid() + "?" + on(kubo)));
            }
            eventually("kubo is busy", BOUND, () -> kubo.rest("GET", "/pins?local=true&filter=pinning").text().lines().count(),
                    n -> n >= 10);
            ok(kubo.add(sample, on(kubo)));
            assertThat(ok(kubo.kubo().call("pin/ls?type=recursive"))).contains(sample.cid());
        } finally {
            for (Sample pin : absent) {
                kubo.rest("DELETE", "/pins/" + pin.cid());
            }
        }
        ok(kubo.collect());
        assertHeld(kubo, sample);
    }

    @Test
    void aMoveByPlaceKeepsTheOnlyCopy() throws IOException {
        Sample sample = cluster.add(first);
        // the peer stays eligible until its metrics expire, but cannot fetch
        kubo.kubo().freeze();
        ok(first.rest("POST", "/pins/" + sample.cid() + "?replication=1&meta-holdfast/place=peer:" + kubo.name));
        cluster.collectAfterUnpins(first);
        assertHeld(first, sample);
        kubo.kubo().thaw();
        awaitHeld(kubo, sample);
        awaitReleased(first, sample);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 2})
    void aLowerFactorKeepsARealCopy(int factor) throws IOException {
        Sample sample = cluster.add(far);
        kubo.kubo().freeze();
        // an imported line keeps the order of its allocations, and the peer without the content comes first
        String line = "{\"cid\":\"%1$s\",\"replication_factor_min\":%2$d,\"replication_factor_max\":%2$d,\"allocations\":[%3$s]}"
                .formatted(sample.cid(), factor, factor < 0 ? "" : "\"" + kubo.id() + "\",\"" + far.id() + "\"");
        assertThat(ok(HttpCall.send(first.restPort, "POST", "/pins", line.getBytes(StandardCharsets.UTF_8)))).contains("\"ok\":true");
        ok(first.rest("POST", "/pins/" + sample.cid() + "?" + on(kubo)));
        for (ContentPeer peer : List.of(first, second, far)) {
            cluster.collectAfterUnpins(peer);
        }
        assertReadable(first, sample);
        kubo.kubo().thaw();
        eventually("one peer holds it", BOUND, () -> cluster.holders(sample), holders -> holders.size() == 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplacedPinStaysUntilItsSuccessorArrives(boolean isRequest) throws IOException {
        Sample old = cluster.sample();
        Sample next = cluster.sample();
        if (isRequest) {
            ok(first.add(old, "no-pin=true"));
            String id = request(first, "/pins", old);
            awaitPinned(first, old);
            request(first, "/pins/" + id, next);
        } else {
            ok(first.add(old, on(first)));
            awaitPinned(first, old);
            ok(HttpCall.send(first.proxyPort, "POST", "/api/v0/pin/update?unpin=true&arg=" + old.cid() + "&arg=" + next.cid()));
        }
        try {
            cluster.collectAfterUnpins(first);
            assertHeld(first, old);
        } finally {
            ok(first.add(next, on(first)));
        }
        awaitReleased(first, old);
    }

    @Test
    void aRequestOutlivesTheExpiryOfARestPin() throws IOException {
        Sample sample = cluster.add(first);
        Sample marker = cluster.add(first);
        ok(first.rest("POST", "/pins/" + sample.cid() + "?expire-in=4s&" + on(first)));
        String id = request(first, "/pins", sample);
        ok(first.rest("POST", "/pins/" + marker.cid() + "?expire-in=5s&" + on(first)));
        awaitReleased(first, marker);
        ok(first.rest("GET", "/allocations/" + sample.cid()));
        ok(HttpCall.send(first.pinningPort, "GET", "/pins/" + id));
        assertReadable(first, sample);
    }

    @Test
    void aFlippedBitInTheEmbeddedNodeIsRepaired() throws IOException {
        Sample sample = cluster.add(first, second);
        assertThat(first.files().alter(sample.leaves().get(1))).isTrue();
        assertReadable(first, sample);
        awaitHeld(first, sample);
        awaitPinned(first, sample);
    }

    @Test
    void aDeletedAndAnAlteredFileInKuboAreRepaired() throws IOException {
        Sample sample = cluster.add(first, kubo);
        assertThat(kubo.files().erase(sample.leaves().get(0))).isTrue();
        assertThat(kubo.files().alter(sample.leaves().get(1))).isTrue();
        ok(first.rest("POST", "/pins/" + sample.cid() + "/recover"));
        awaitHeld(kubo, sample);
        awaitPinned(kubo, sample);
    }

    @Test
    void theGatewayNeverServesAnAlteredFileOfKubo() throws IOException {
        Sample sample = cluster.add(first, kubo);
        assertThat(kubo.files().alter(sample.leaves().get(1))).isTrue();
        assertReadable(kubo, sample);
        awaitHeld(kubo, sample);
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void aWipedKuboIsNoticedWhenItReturns() throws IOException {
        Sample sample = cluster.add(first, kubo);
        kubo.kubo().kill();
        kubo.kubo().wipe();
        kubo.kubo().start();
        awaitHeld(kubo, sample);
        awaitPinned(kubo, sample);
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void theCopyOfARemovedPeerStaysInItsRegion() throws IOException {
        Sample sample = cluster.add(first, far);
        ok(first.rest("DELETE", "/peers/" + far.id()));
        assertThat(ok(first.rest("GET", "/allocations/" + sample.cid() + "?consistent=true"))).contains(first.id(), kubo.id())
                .doesNotContain(second.id());
        assertHeld(kubo, sample);
    }
}
