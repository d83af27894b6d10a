package io.holdfast.itest.cluster;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Member;
import io.holdfast.itest.RunningNode;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/durability.md, on content that only one of two peers can have. */
class KeptCopiesIT {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Pattern ROOT = Pattern.compile("\"cid\":\"([^\"]+)\"");

    @TempDir
    private Path folder;

    @Test
    void anOperatorSeesWhatWaitsAndForcesIt() throws Exception {
        try (Member first = new Member(folder.resolve("first")); Member second = new Member(folder.resolve("second"))) {
            first.found(List.of(second));
            second.found(List.of(first));
            second.set("HOLDFAST_IPFSEMBEDDED_STORAGEMAX", "2MB");
            List.of(first, second).forEach(Member::launch);
            List.of(first, second).forEach(Member::serving);
            first.sees(first, second);
            String cid = addOnlyTo(first);
            RunningNode asked = second.node();
            assertThat(asked.exec("verify " + cid)).contains("intact, 500", "no verified copy");
            asked.exec("verify --all");
            eventually("both scrubs have ended", BOUND, () -> asked.exec("scrub"), text -> text.split("scrub ended").length == 3);

            assertThat(asked.post("/pins/" + cid + "?replication=1&meta-holdfast/place=peer:" + second.id).statusCode()).isEqualTo(200);
            eventually("the copy is kept", BOUND, () -> asked.exec("kept"), text -> text.contains(cid) && text.contains("its status is"));
            first.node().stop();
            first.start();
            first.sees(first, second);
            assertThat(asked.get("/copies/kept").body()).contains(cid, first.id);
            restartKeeper(first.node());
            eventually("the new keeper has the record", BOUND, () -> asked.get("/copies/kept").body(), text -> text.contains(cid));
            assertThat(first.node().data().resolve("copies").toFile().list()).containsExactly("mvstore");
            assertThat(asked.post("/ipfs/gc").statusCode()).isEqualTo(200);
            assertThat(asked.post("/pins/" + cid + "/verify?peer=" + first.id).body()).contains("\"size\":500", "\"damage\":\"\"");

            assertThat(asked.tryExec("release " + cid).status()).isNotZero();
            assertThat(asked.post("/copies/release").statusCode()).isEqualTo(400);
            eventually("the copy is released", BOUND, () -> asked.exec("release --force " + cid), text -> text.contains("released 1 copy"));
            assertThat(asked.exec("kept")).contains("no copy waits");

            String other = addOnlyTo(first);
            CompletableFuture<?> removal = CompletableFuture.runAsync(() -> asked.tryExec("rm " + first.id));
            eventually("the removal waits", BOUND, () -> asked.exec("kept"), text -> text.contains(other) && text.contains("is leaving"));
            assertThat(second.peers()).contains(first.id);
            assertThat(asked.delete("/peers/" + first.id + "?force=true").statusCode()).isEqualTo(204);
            removal.join();
            second.sees(second);
        }
    }

    private static void restartKeeper(RunningNode node) throws Exception {
        String id = Pattern.compile("(\\d+)\\|[^\\n]*io.holdfast.keeper ").matcher(node.exec("felix:lb -s")).results().findFirst()
                .orElseThrow().group(1);
        node.exec("felix:stop " + id);
        node.exec("felix:start " + id);
    }

    /** The other peer has no room for it. */
    private static String addOnlyTo(Member holder) throws Exception {
        byte[] content = new byte[5_000_000];
        new Random().nextBytes(content);
        HttpResponse<String> added = holder.node().upload("local=true", content);
        assertThat(added.statusCode()).as(added.body()).isEqualTo(200);
        return ROOT.matcher(added.body()).results().map(found -> found.group(1)).findFirst().orElseThrow();
    }
}
