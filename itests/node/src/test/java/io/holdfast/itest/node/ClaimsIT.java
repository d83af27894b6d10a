package io.holdfast.itest.node;

import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import io.holdfast.testkit.api.RawHttp;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/claims.md on the packed node. */
class ClaimsIT {
    private static final String CID = "bafkreifzjut3te2nhyekklss27nh3k72ysco7y32koao5eei66wof36n5e";

    @Test
    void claimsAndTheTrashOutliveAKillAndAStateSwap(@TempDir Path data) throws Exception {
        Files.writeString(data.resolve("service.json"),
                "{\"cluster\":{},\"api\":{\"restapi\":{},\"pinsvcapi\":{\"http_listen_multiaddress\":\"/ip4/127.0.0.1/tcp/0\"}}}");
        String root;
        try (RunningNode node = Distribution.get().start(data)) {
            node.awaitLog(Duration.ofMinutes(1), line -> line.contains("pinning service listening"));
            node.post("/pins/" + CID + "?name=draft&expire-in=1h&meta-owner=ann");
            byte[] request = ("{\"cid\":\"" + CID + "\",\"name\":\"requested\"}").getBytes(StandardCharsets.UTF_8);
            assertThat(RawHttp.post(node.pinningService(), "/pins", "application/json", request).status()).isEqualTo(202);
            assertThat(node.request("PATCH", "/pins/" + CID + "?name=photos&replication=1", BodyPublishers.noBody()).body())
                    .contains("\"name\":\"photos\"", "\"owner\":\"ann\"", "\"expire_at\":\"0001-");

            byte[] content = new byte[1 << 20];
            new Random(1).nextBytes(content);
            root = node.upload("shard=true&shard-size=600000&name=film", content).body().strip()
                    .replaceFirst("(?s).*\"cid\":\"([^\"]+)\".*", "$1");
            assertThat(node.delete("/pins/" + root).statusCode()).isEqualTo(200);
            assertThat(node.delete("/pins/" + CID).statusCode()).isEqualTo(200);
            assertThat(node.get("/allocations").statusCode()).isEqualTo(204);
            node.kill9();
        }
        try (RunningNode node = Distribution.get().start(data)) {
            node.exec("use state mvstore");
            assertThat(node.get("/trash").body().lines()).hasSize(2).first().asString().contains("\"name\":\"photos\"");
            assertThat(node.post("/trash/" + root + "/restore").body()).contains("meta-pin");
            assertThat(node.get("/allocations").body()).contains("film-clusterDAG", "film-shard-0", "film-shard-1");
            assertThat(node.post("/trash/restore?since=2h").body().lines()).singleElement().asString().contains(CID, "restored");
            assertThat(node.exec("trash")).isEmpty();

            node.exec("change " + CID + " --expire-in 1s");
            until("only the request is left", () -> node.exec("ls " + CID).contains("requested"));
        }
    }
}
