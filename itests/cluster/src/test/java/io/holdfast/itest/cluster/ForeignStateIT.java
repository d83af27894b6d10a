package io.holdfast.itest.cluster;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Member;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A killed member is given another cluster's folder {@code state}. */
class ForeignStateIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final Pattern CID = Pattern.compile("\"cid\":\"(\\w+)\"");
    private static final List<String> FOREIGN = List.of("QmYwAPJzv5CZsnA625s3Xf2nemtYgPpHdWEz79ojWnPbdG",
            "QmP63DkAFEnDYNjDYBpyNDfttu1fvUw99x1brscPzpqmmq", "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy");

    @TempDir
    Path folder;

    @Test
    void isRefusedAndCostsNoContent() throws Exception {
        Path foreign = foreignState();
        try (Member a = new Member(folder.resolve("a"));
                Member b = new Member(folder.resolve("b"));
                Member c = new Member(folder.resolve("c"))) {
            a.found(List.of(b, c));
            b.found(List.of(a, c));
            c.found(List.of(a, b));
            List.of(a, b, c).forEach(Member::launch);
            List.of(a, b, c).forEach(Member::serving);
            List<String> files = addFiles(c, 6);
            String pinset = c.node().get("/allocations").body();
            c.node().kill9();
            Files.move(c.data.resolve("state"), folder.resolve("own"));
            Files.move(foreign, c.data.resolve("state"));

            c.start();
            refuses(c, files);
            c.node().kill9();

            // without this file, as after an upgrade, only the comparison can tell
            Files.delete(c.data.resolve("raft/history"));
            c.start();
            eventually("it has the cluster's pinset", BOUND, () -> c.node().get("/allocations").body(), pinset::equals);
            waitsForTheOperator(c);
        }
    }

    private Path foreignState() throws Exception {
        Path data = folder.resolve("foreign");
        Path pins = Files.write(folder.resolve("pins.txt"), FOREIGN);
        for (String[] command : new String[][] {{"init"}, {"state", "import", pins.toString()}}) {
            Distribution.Result result = Distribution.get().run(data, Map.of(), command);
            assertThat(result.status()).as(result.output()).isZero();
        }
        return data.resolve("state");
    }

    private static List<String> addFiles(Member member, int count) throws Exception {
        eventually("the pinsets agree", BOUND, () -> member.node().get("/health/pinset").body(), body -> body.contains("\"agrees\""));
        for (int i = 0; i < count; i++) {
            byte[] content = ("file " + i).getBytes(StandardCharsets.UTF_8);
            eventually("a file is added", BOUND, () -> member.node().upload("cid-version=1", content).statusCode() == 200);
        }
        eventually("all are pinned", BOUND, () -> member.node().get("/pins?local=true&filter=pinned").body().lines().count() == count);
        return CID.matcher(member.node().get("/allocations").body()).results().map(found -> found.group(1)).toList();
    }

    private static void refuses(Member member, List<String> files) throws Exception {
        for (String path : List.of("/health/ready", "/allocations", "/pins/" + FOREIGN.get(0))) {
            HttpResponse<String> answer = member.node().get(path);
            assertThat(answer.statusCode()).as(path).isEqualTo(503);
            assertThat(answer.body()).contains("does not belong to this peer's raft log");
        }
        eventually("its copies are kept", BOUND, () -> member.node().get("/copies/kept?peer=" + member.id).body(),
                kept -> files.stream().allMatch(kept::contains));
        assertThat(member.node().post("/ipfs/gc?local=true").body()).contains(member.id).doesNotContain(files);
    }

    private static void waitsForTheOperator(Member member) throws Exception {
        eventually("the pinsets agree", BOUND, () -> member.node().exec("raft"), status -> status.contains("agrees at"));
        assertThat(member.node().get("/health/ready").body()).contains("3 pins of this peer's former pinset");
        assertThat(member.node().exec("unpins")).contains("held.json");
        assertThat(member.node().post("/unpins/confirm").body()).contains("\"former_pinsets\":[{\"held\":3");
        eventually("it is ready", BOUND, () -> member.node().get("/health/ready").statusCode() == 200);
    }
}
