package io.holdfast.api.proxy.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.api.engine.ApiSettings;
import io.holdfast.http.internal.TestFront;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.api.RawHttp.Answer;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The proxy on the real front, between a fake cluster and a fake daemon. */
class ProxyApiTest {
    private static final String ONE = "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy";
    private static final String OTHER = "QmbWqxBEKC3P8tqsKc98xmWNzrzDtRLMiMPL8wBuTGsMnR";

    private final FakeIpfsDaemon daemon = FakeIpfsDaemon.start();
    private final FakeCluster cluster = new FakeCluster();
    private ProxyApi proxy;
    private TestFront front;

    @BeforeEach
    void start() throws Exception {
        TestParts parts = new TestParts();
        ProxySettings settings = new ProxySettings(ApiSettings.DEFAULT, NodeAddress.parse(daemon.multiaddress(), false), List.of("X-Mine"),
                "/api/v0/version", Duration.ZERO);
        proxy = new ProxyApi(settings, cluster, TestNode.in(null), parts);
        proxy.start();
        parts.part(Api.class, "proxy").set(proxy);
        front = new TestFront(parts, "proxy");
    }

    @AfterEach
    void stop() throws Exception {
        front.close();
        proxy.stop();
        daemon.close();
    }

    private Answer post(String command, String... headers) throws Exception {
        return RawHttp.ask(front.address(), "POST", "/api/v0/" + command, headers);
    }

    private void pin(String cid, PinMode mode, String name) {
        cluster.pin(Pin.of(Cid.parse(cid), PinOptions.DEFAULT.withMode(mode).withName(name)));
    }

    @Test
    void aWebSiteThatTheDaemonDoesNotAllowChangesNothing() throws Exception {
        pin(ONE, PinMode.RECURSIVE, "");
        assertThat(post("pin/rm?arg=" + ONE, "Origin: http://other.example").status()).isEqualTo(403);
        assertThat(RawHttp.ask(front.address(), "GET", "/api/v0/pin/rm?arg=" + ONE, "Sec-Fetch-Site: cross-site").status()).isEqualTo(403);
        assertThat(cluster.pins).hasSize(1);
    }

    @Test
    void aBrowserWithoutOriginRunsNoCommand() throws Exception {
        pin(ONE, PinMode.RECURSIVE, "");
        for (String sign : List.of("User-Agent: Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0", "Referer: http://other.example/",
                "Accept: image/avif,image/webp,*/*", "Sec-Fetch-Site: none", "Sec-Fetch-Site: same-origin")) {
            for (String command : List.of("pin/rm?arg=" + ONE, "pin/rm/" + ONE, "pin/add?arg=" + OTHER, "repo/gc", "add", "files/rm",
                    "pin/update?arg=" + ONE + "&arg=" + OTHER, "block/put?pin=true")) {
                for (String method : List.of("GET", "HEAD", "POST", "PUT")) {
                    assertThat(RawHttp.ask(front.address(), method, "/api/v0/" + command, sign).status())
                            .as("%s %s with %s", method, command, sign).isEqualTo(403);
                }
            }
        }
        assertThat(cluster.pins).containsOnlyKeys(Cid.parse(ONE));
        assertThat(RawHttp.ask(front.address(), "GET", "/api/v0/pin/ls", "Sec-Fetch-Site: none").body()).contains(ONE);
    }

    @Test
    void aBrowserIsJudgedAlikeForEachSpellingOfAPath() throws Exception {
        pin(ONE, PinMode.RECURSIVE, "");
        for (String root : List.of("//api", "/%61pi", "/./api", "/ipfs/../api", "/ipfs/%2E%2E%2Fapi")) {
            assertThat(RawHttp.ask(front.address(), "GET", root + "/v0/repo/gc", "Sec-Fetch-Site: none").status()).as(root).isEqualTo(403);
        }
        assertThat(RawHttp.ask(front.address(), "GET", "/api/v0/pin/ls/" + ONE, "Sec-Fetch-Site: none").body()).contains(ONE);
    }

    @Test
    void programsNeedNoOrigin() throws Exception {
        for (String sign : List.of("User-Agent: curl/8.5.0", "Sec-Fetch-Mode: cors", "Accept: text/html, image/gif, image/jpeg, */*",
                "User-Agent: Mozilla/5.0 (Windows NT 10.0) WindowsPowerShell/5.1")) {
            assertThat(RawHttp.ask(front.address(), "GET", "/api/v0/pin/add?arg=" + ONE, sign).status()).as(sign).isEqualTo(200);
        }
        assertThat(post("pin/rm?arg=" + ONE, "User-Agent: Mozilla/5.0 Electron/30.0.0").status()).isEqualTo(200);
    }

    @Test
    void pinsAndUnpinsSeveralInTheCluster() throws Exception {
        assertThat(post("pin/add?arg=/ipfs/" + ONE + "&arg=/ipfs/" + OTHER + "&name=n&recursive=false").body())
                .isEqualTo("{\"Pins\":[\"" + ONE + "\",\"" + OTHER + "\"]}\n");
        assertThat(cluster.pins.get(Cid.parse(ONE)).options()).satisfies(o -> {
            assertThat(o.name()).isEqualTo("n");
            assertThat(o.mode()).isEqualTo(PinMode.DIRECT);
        });
        assertThat(post("pin/rm?arg=/ipfs/" + ONE).body()).isEqualTo("{\"Pins\":[\"" + ONE + "\"]}\n");
        assertThat(cluster.pins).containsOnlyKeys(Cid.parse(OTHER));
        assertThat(daemon.calls()).allMatch(call -> call.startsWith("version"));
    }

    @Test
    void listsThePinsetAsOneObjectOrAsAStream() throws Exception {
        assertThat(post("pin/ls").body().strip()).isEqualTo("{\"Keys\":{}}");
        pin(ONE, PinMode.RECURSIVE, "a \"name\"");
        pin(OTHER, PinMode.DIRECT, "");
        assertThat(post("pin/ls?names=true").body().replace("\n", "")).startsWith("{\"Keys\":{").endsWith("}}")
                .contains("\"" + OTHER + "\":{\"Type\":\"direct\"}",
                        "\"" + ONE + "\":{\"Type\":\"recursive\",\"Name\":\"a \\\"name\\\"\"}");
        assertThat(post("pin/ls?stream=true&type=recursive").body()).isEqualTo("{\"Cid\":\"" + ONE + "\",\"Type\":\"recursive\"}\n");
        assertThat(post("pin/ls/" + OTHER).body().replace("\n", "")).isEqualTo("{\"Keys\":{\"" + OTHER + "\":{\"Type\":\"direct\"}}}");
        Answer wrong = post("pin/ls?type=some");
        assertThat(wrong.status()).isEqualTo(400);
        assertThat(wrong.body()).isEqualTo("{\"Message\":\"invalid type 'some', must be one of {direct, indirect, recursive, all}\","
                + "\"Code\":0,\"Type\":\"error\"}\n");
    }

    @Test
    void whatIsNotPinnedIsNoMissingCommand() throws Exception {
        Answer missing = post("pin/ls?arg=" + ONE);
        assertThat(missing.status()).isEqualTo(500);
        assertThat(missing.body()).contains("path '" + ONE + "' is not pinned");
        assertThat(post("pin/add").status()).isEqualTo(400);
        cluster.failure = new ClusterException.Refused("no room");
        assertThat(post("pin/add?arg=/ipfs/" + ONE).body()).contains("\"Message\":\"no room\"");
    }

    @Test
    void updatesAPinAndKeepsTheOldOneIfThatIsWanted() throws Exception {
        pin(ONE, PinMode.RECURSIVE, "");
        assertThat(post("pin/update?arg=/ipfs/" + ONE + "&arg=/ipfs/" + OTHER + "&unpin=false").body())
                .isEqualTo("{\"Pins\":[\"" + ONE + "\",\"" + OTHER + "\"]}\n");
        assertThat(cluster.pins).hasSize(2);
        post("pin/update?arg=/ipfs/" + ONE + "&arg=/ipfs/" + OTHER);
        assertThat(cluster.pins).containsOnlyKeys(Cid.parse(OTHER));
        assertThat(cluster.trash.removed).extracting(RemovedPin::replacedBy).containsExactly(Cid.parse(OTHER));
        Answer missing = post("pin/update?arg=/ipfs/" + ONE);
        assertThat(missing.status()).isEqualTo(400);
        assertThat(missing.body()).contains("argument \\\"to-path\\\" is required");
    }

    @Test
    void addsToTheCluster() throws Exception {
        String body = "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"f\"\r\n\r\nhello\r\n--x--\r\n";
        Answer added = RawHttp.post(front.address(), "/api/v0/add?pin=false&trickle=true&progress=true", "multipart/form-data; boundary=x",
                body.getBytes(StandardCharsets.UTF_8));
        assertThat(added.status()).as(added.body()).isEqualTo(200);
        assertThat(added.body()).contains("{\"Name\":\"f\",\"Hash\":\"", "\"Size\":\"");
        assertThat(cluster.uploads).singleElement().satisfies(upload -> {
            assertThat(upload.params.noPin()).isTrue();
            assertThat(upload.params.layout()).isEqualTo("trickle");
        });
    }

    @Test
    void addsNamelessContentUnderItsCidAndPinsEachEntry() throws Exception {
        String body = "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"\"\r\n\r\nhello\r\n--x--\r\n";
        Answer added = RawHttp.post(front.address(), "/api/v0/add", "multipart/form-data; boundary=x",
                body.getBytes(StandardCharsets.UTF_8));
        assertThat(added.body()).contains("{\"Name\":\"" + Cid.ofRaw("hello".getBytes(StandardCharsets.UTF_8)));
        assertThat(cluster.uploads).singleElement().matches(upload -> upload.params.pinEach());
    }

    @Test
    void refusesToLeaveOutEmptyDirectories() throws Exception {
        assertThat(post("add?empty-dirs=false").body()).contains("empty-dirs: found false");
    }

    @Test
    void everythingElseIsTheDaemons() throws Exception {
        byte[] large = new byte[3_000_000];
        new Random(1).nextBytes(large);
        daemon.always("files/write", call -> call.answer(200, call.body()));
        Answer answer = RawHttp.post(front.address(), "/api/v0/files/write?arg=/a%20b&x=|", "application/octet-stream", large);
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.bytes()).isEqualTo(large);
        assertThat(daemon.calls()).contains("files/write?arg=/a%20b&x=%7C");
        assertThat(post("no/such").status()).isEqualTo(404);
    }

    @Test
    void piecesAndTrailersArriveAsTheyCome() throws Exception {
        daemon.always("log/tail", call -> {
            call.chunk("first\n");
            while (daemon.calls().stream().noneMatch(c -> c.startsWith("go/on"))) {
                Thread.onSpinWait();
            }
            call.end("it broke");
        });
        try (RawHttp http = RawHttp.to(front.address())) {
            http.send("POST /api/v0/log/tail HTTP/1.1\r\nHost: x\r\n\r\n");
            StringBuilder seen = new StringBuilder();
            while (!seen.toString().endsWith("first\n")) {
                seen.append((char) http.read());
            }
            assertThat(seen.toString()).contains("Trailer: X-Stream-Error");
            post("go/on");
            while (!seen.toString().endsWith("\r\n\r\n")) {
                seen.append((char) http.read());
            }
            assertThat(seen.toString()).contains("X-Stream-Error: it broke");
        }
    }

    @Test
    void theDaemonIsToldWhenTheClientGoes() throws Exception {
        daemon.always("log/tail", call -> {
            for (int i = 0; i < Integer.MAX_VALUE; i++) {
                call.chunk("more and more\n");
            }
        });
        try (RawHttp http = RawHttp.to(front.address())) {
            http.send("POST /api/v0/log/tail HTTP/1.1\r\nHost: x\r\n\r\n").read();
        }
        until("the call has ended", () -> daemon.open() == 0);
    }

    @Test
    void aSilentDaemonIsToldToo() throws Exception {
        daemon.searches(true);
        try (RawHttp http = RawHttp.to(front.address())) {
            http.send("POST /api/v0/block/get?arg=" + ONE + " HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n");
            until("the daemon looks for the block", () -> daemon.calls().stream().anyMatch(c -> c.startsWith("block/get")));
        }
        until("the call has ended", () -> daemon.open() == 0);
    }

    private static void until(String what, BooleanSupplier condition) {
        for (long end = System.nanoTime() + Duration.ofMinutes(1).toNanos(); !condition.getAsBoolean();) {
            assertThat(System.nanoTime()).as("not so: " + what).isLessThan(end);
            Thread.onSpinWait();
        }
    }

    @Test
    void aDaemonThatIsAwayIsNamed() throws Exception {
        daemon.stop();
        Answer answer = post("id");
        assertThat(answer.status()).isEqualTo(502);
        assertThat(answer.body()).contains("no answer from the IPFS daemon at " + daemon.multiaddress(), "\"Type\":\"error\"");
        assertThat(post("pin/ls").status()).as("the cluster answers all the same").isEqualTo(200);
    }

    @Test
    void whatTheDaemonStoresIsPinnedInTheCluster() throws Exception {
        daemon.always("block/put",
                call -> call.answer(200, "{\"Key\":\"" + ONE + "\",\"Size\":1}\n{\"Key\":\"" + OTHER + "\",\"Size\":2}\n"));
        Answer put = RawHttp.post(front.address(), "/api/v0/block/put?pin=true", "multipart/form-data; boundary=x", new byte[5]);
        assertThat(put.body()).contains(ONE, OTHER);
        assertThat(cluster.pins).hasSize(2);
    }

    @Test
    void anErrorAfterTheFirstBlockReachesTheClient() throws Exception {
        daemon.always("block/put", call -> {
            call.chunk("{\"Key\":\"" + ONE + "\",\"Size\":1}\n");
            call.end("the second block is too large");
        });
        Answer put = postLines("block/put?pin", "");
        assertThat(put.status()).isEqualTo(500);
        assertThat(put.body()).contains("the second block is too large");
        assertThat(cluster.pins).containsOnlyKeys(Cid.parse(ONE));
    }

    @Test
    void anImportPinsOnlyTheRootsThatKuboCouldPin() throws Exception {
        String root = "{\"Root\":{\"Cid\":{\"/\":\"%s\"},\"PinErrorMsg\":\"%s\"}}\n";
        daemon.always("dag/import", call -> call.answer(200, root.formatted(ONE, "a block is missing") + root.formatted(OTHER, "")));
        assertThat(postLines("dag/import", "").body()).contains("a block is missing");
        assertThat(cluster.pins).containsOnlyKeys(Cid.parse(OTHER));
        cluster.failure = new ClusterException.Refused("no room");
        assertThat(postLines("dag/import", "").status()).isEqualTo(500);
    }

    private Answer postLines(String command, String lines) throws Exception {
        return postBody(command, "--x\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\n" + lines + "\r\n--x--\r\n");
    }

    private Answer postBody(String command, String body) throws Exception {
        return RawHttp.post(front.address(), "/api/v0/" + command, "multipart/form-data; boundary=x",
                body.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void pinsALongListFromTheBody() throws Exception {
        List<String> cids = IntStream.range(0, 5000).mapToObj(n -> Cid.ofRaw(("" + n).getBytes(StandardCharsets.UTF_8)) + "").toList();
        assertThat(postLines("pin/add?arg=" + ONE, String.join("\r\n", cids) + "\n\n").body()).contains(ONE, cids.get(4999));
        assertThat(cluster.pins).hasSize(5001);
        assertThat(postLines("pin/rm", String.join("\r", cids)).status()).isEqualTo(200);
        assertThat(cluster.pins).containsOnlyKeys(Cid.parse(ONE));
    }

    @Test
    void aBadListChangesNothing() throws Exception {
        assertThat(postBody("pin/add", "--x\r\n\r\n" + ONE + "\n" + OTHER).body()).contains("cut off");
        assertThat(postLines("pin/add", ONE + "\n" + "x".repeat(100_000)).body()).contains("argument 2 is longer than 4096 bytes");
        assertThat(postLines("pin/add", ONE + "\n" + "x\n".repeat(100_000)).body()).contains("more than 100000 arguments");
        assertThat(postLines("pin/add", ONE + "\r\n--x\r\n\r\n" + OTHER).body()).contains("a second part");
        assertThat(cluster.pins).isEmpty();
    }

    @Test
    void theTimeoutEndsALookup() throws Exception {
        CompletableFuture<Cid> lookup = new CompletableFuture<>();
        cluster.lookup = lookup;
        assertThat(post("pin/add?timeout=10ms&arg=/ipns/example.com").body()).contains("context deadline exceeded");
        assertThat(lookup).isCancelled();
        assertThat(post("pin/add?timeout=soon&arg=" + ONE).body()).contains("timeout: found 'soon'");
    }

    @Test
    void removingWhatIsNotPinnedGivesTheMessageThatClientsExpect() throws Exception {
        assertThat(post("pin/rm?arg=" + ONE).body()).contains("\"Message\":\"not pinned or pinned indirectly\"");
    }
}
