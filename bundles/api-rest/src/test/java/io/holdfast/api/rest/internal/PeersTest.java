package io.holdfast.api.rest.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.FormerPins;
import io.holdfast.spi.consensus.PinsetComparison;
import io.holdfast.spi.host.Host.Bandwidth;
import io.holdfast.spi.tracker.HeldUnpins;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.api.RawHttp.Answer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeersTest {
    private static final PeerId OTHER = PeerId.parse("12D3KooWCd3eX8r5ihRvzK7P1yPq5aakaBJhG5GNj18YTztPhoCa");
    private static RestFixture rest;

    @BeforeAll
    static void open() throws Exception {
        rest = new RestFixture();
    }

    @AfterAll
    static void close() {
        rest.close();
    }

    @BeforeEach
    void fresh() {
        rest.cluster.others.clear();
        rest.cluster.failure = null;
    }

    private static Answer post(String body) throws IOException {
        try (RawHttp http = RawHttp.to(rest.address())) {
            int length = body.getBytes(StandardCharsets.UTF_8).length;
            return http.send("POST /peers HTTP/1.1\r\nHost: x\r\nContent-Length: " + length + "\r\n\r\n" + body).answer();
        }
    }

    @Test
    void held_unpins_are_shown_and_confirmed() throws Exception {
        rest.cluster.heldUnpins = new HeldUnpins(50, 60, FakeCluster.NOW);
        String held = "{\"held\":50,\"pinned\":60,\"since\":\"2026-01-02T03:04:05Z\"}\n";
        assertThat(rest.get("/unpins").body()).isEqualTo(held);
        try (RawHttp http = RawHttp.to(rest.address())) {
            assertThat(http.send("POST /unpins/confirm HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n").answer().body()).isEqualTo(held);
        }
        assertThat(rest.get("/unpins").body()).isEqualTo("{\"held\":0,\"pinned\":0,\"since\":\"\"}\n");
    }

    @Test
    void former_pins_are_listed_with_the_held_unpins() throws Exception {
        rest.cluster.formerPins = List.of(new FormerPins(3, FakeCluster.NOW, Path.of("held.json")));
        assertThat(rest.get("/unpins").body())
                .endsWith("\"former_pinsets\":[{\"held\":3,\"since\":\"2026-01-02T03:04:05Z\",\"file\":\"held.json\"}]}\n");
        rest.cluster.formerPins = List.of();
    }

    @Test
    void pinsets_that_differ_without_a_majority_are_a_warning() throws Exception {
        assertThat(rest.get("/health/pinset").body()).isEqualTo("{\"result\":\"none\",\"at\":\"\",\"detail\":\"\"}\n");
        rest.cluster.comparison = new PinsetComparison(PinsetComparison.Result.NO_MAJORITY, FakeCluster.NOW, "1 of 2");
        assertThat(rest.get("/health/pinset").body())
                .isEqualTo("{\"result\":\"no_majority\",\"at\":\"2026-01-02T03:04:05Z\",\"detail\":\"1 of 2\"}\n");
        assertThat(rest.get("/health/ready").body()).startsWith("{\"ready\":true,\"warnings\":[\"").endsWith("1 of 2\"]}\n");
        rest.cluster.comparison = null;
    }

    @Test
    void a_peer_is_added_and_says_who_it_is() throws Exception {
        Answer added = post("{\"peer_id\":\"" + OTHER + "\",\"more\":[{\"peer_id\":1}]}");
        assertThat(added.status()).isEqualTo(200);
        assertThat(added.body()).startsWith("{\"id\":\"" + OTHER + "\"").endsWith("\"peername\":\"other\"}\n");
        assertThat(rest.cluster.others).containsExactly(OTHER);
    }

    @Test
    void the_body_may_come_in_pieces() throws Exception {
        try (RawHttp http = RawHttp.to(rest.address())) {
            http.send("POST /peers HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nb\r\n{\"peer_id\":\r\n");
            String rest = "\"" + OTHER + "\"}";
            Answer added = http.send(Integer.toHexString(rest.length()) + "\r\n" + rest + "\r\n0\r\n\r\n").answer();
            assertThat(added.status()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[]", "nonsense", "{\"peer_id\":1}", "{\"peer_id\":\"x\""})
    void what_is_no_request_is_refused(String body) throws Exception {
        assertThat(post(body).body()).isEqualTo("{\"code\":400,\"message\":\"error decoding request body\"}\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"peer_id\":\"\"}", "{\"peer_id\":\"nonsense\"}", "{\"peer_multiaddress\":\"/ip4/1.2.3.4/tcp/9096\"}"})
    void what_is_no_peer_is_refused(String body) throws Exception {
        assertThat(post(body).body()).isEqualTo("{\"code\":400,\"message\":\"error decoding peer_id\"}\n");
        assertThat(rest.cluster.others).isEmpty();
    }

    @Test
    void a_large_body_is_read_and_refused() throws Exception {
        Answer refused = post("{\"peer_id\":\"" + "x".repeat(200_000) + "\"}");
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.body()).contains("error decoding request body: it is longer than 4096 bytes");
    }

    @Test
    void a_peer_is_removed() throws Exception {
        rest.cluster.others.add(OTHER);
        Answer removed = rest.ask("DELETE", "/peers/" + OTHER);
        assertThat(removed.status()).isEqualTo(204);
        assertThat(rest.cluster.others).isEmpty();
        assertThat(rest.ask("DELETE", "/peers/nonsense").body()).startsWith("{\"code\":400,\"message\":\"error decoding Peer ID: ");
    }

    @Test
    void what_the_cluster_refuses_is_said() throws Exception {
        rest.cluster.failure = new ClusterException.Refused("cannot remove ourselves from a 1-peer cluster");
        assertThat(rest.ask("DELETE", "/peers/" + OTHER).body())
                .isEqualTo("{\"code\":500,\"message\":\"cannot remove ourselves from a 1-peer cluster\"}\n");
        assertThat(post("{\"peer_id\":\"" + OTHER + "\"}").status()).isEqualTo(500);
    }

    private static Answer ask(String method, String path) throws IOException {
        try (RawHttp http = RawHttp.to(rest.address())) {
            return http.send(method + " " + path + " HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n").answer();
        }
    }

    @Test
    void the_graph_is_one_object() throws Exception {
        rest.cluster.others.add(OTHER);
        Answer graph = ask("GET", "/health/graph");
        assertThat(graph.status()).isEqualTo(200);
        assertThat(graph.body()).isEqualTo("{'cluster_id':'S','id_to_peername':{'S':'fake'},'ipfs_links':{'S':['O']},'cluster_links':{'S':['O']},'cluster_trust_links':{'S':true},'cluster_to_ipfs':{'S':'S'}}\n"
                .replace("'S'", "'" + FakeCluster.PEER + "'").replace("'O'", "'" + OTHER + "'").replace('\'', '"'));
        assertThat(ask("POST", "/health/graph").status()).isEqualTo(404);
    }

    @Test
    void the_garbage_of_all_or_of_one_is_collected() throws Exception {
        rest.cluster.others.add(OTHER);
        String self = "'S':{'peer':'S','peername':'fake','keys':[]}".replace("'S'", "'" + FakeCluster.PEER + "'");
        String other = "'O':{'peer':'O','peername':'','keys':[],'error':'dial backoff'}".replace("'O'", "'" + OTHER + "'");
        assertThat(ask("POST", "/ipfs/gc?local=true").body()).isEqualTo("{'peer_map':{S}}\n".replace("S", self).replace('\'', '"'));
        assertThat(ask("POST", "/ipfs/gc").body().length()).isEqualTo("{'peer_map':{S,O}}\n".replace("S", self).replace("O", other).length());
        assertThat(ask("POST", "/ipfs/gc").body()).contains(other.replace('\'', '"'));
        rest.cluster.failure = new ClusterException.Refused("no daemon");
        assertThat(ask("POST", "/ipfs/gc").status()).isEqualTo(500);
    }

    @Test
    void traffic_is_told_by_protocol() throws Exception {
        rest.cluster.bandwidth = null;
        assertThat(ask("GET", "/health/bandwidth").body()).isEqualTo("null\n");
        rest.cluster.bandwidth = java.util.Map.of("/b", new Bandwidth(1, 2, 0, 12345678.5), "/a", new Bandwidth(5_000_000_000L, 0, 100, 0.001));
        assertThat(ask("GET", "/health/bandwidth").body()).isEqualTo("{'/a':{'total_in':5000000000,'total_out':0,'rate_in':100,'rate_out':0.001},"
                .replace('\'', '"') + "'/b':{'total_in':1,'total_out':2,'rate_in':0,'rate_out':12345678.5}}\n".replace('\'', '"'));
    }
}
