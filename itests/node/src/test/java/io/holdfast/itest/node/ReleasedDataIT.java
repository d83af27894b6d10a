package io.holdfast.itest.node;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The data folder of a released node is opened whole: each pin, its options, its status, the blocks and the identity. */
class ReleasedDataIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final Pattern STATUS = Pattern.compile("\"cid\":\"(\\w+)\".*\"status\":\"(\\w+)\"");
    /** A pin request without its delegates, whose ports differ at each start. */
    private static final Pattern REQUEST = Pattern.compile("(\"requestid\".*?)\"delegates\"");
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Pattern PEER = Pattern.compile("^\\{\"id\":\"(\\w+)\".*\"peername\":\"([^\"]+)\"");

    @ParameterizedTest
    @CsvSource({"339055d, rocksdb, 50", "339055d, mvstore, 50", "339055d, raft, 50",
            "fb189d5, rocksdb, 56", "fb189d5, mvstore, 56", "fb189d5, raft, 56", "fb189d5, crdt, 56"})
    void opensTheDataFolder(String release, String kind, int pins, @TempDir Path folder) throws Exception {
        Path packed = Path.of("src/test/resources/released", release, kind + ".tar.gz");
        Distribution.Result unpacked = Distribution.get()
                .run(List.of("tar", "xzf", packed.toAbsolutePath().toString(), "-C", folder.toString()), Map.of());
        assertThat(unpacked.status()).as(unpacked.output()).isZero();
        Path released = folder.resolve(kind);
        String pinset = Files.readString(released.resolve("allocations"));
        Map<String, String> statuses = statuses(Files.readString(released.resolve("pins")));
        assertThat(statuses).hasSize(pins).containsValue("pinned").containsValue("pin_error");

        try (RunningNode node = Distribution.get().start(released.resolve("data"))) {
            eventually("the pinset", BOUND, () -> node.get("/allocations").body(), pinset::equals);
            assertThat(peer(node.get("/id").body())).isEqualTo(peer(Files.readString(released.resolve("id"))));
            eventually("the statuses", BOUND, () -> statuses(node.get("/pins").body()), statuses::equals);
            assertThat(contents(node, statuses)).isEqualTo(46);
            if (!release.equals("339055d")) {
                assertRequestsAndShards(node, released, statuses);
            }

            String removed = firstWith("pin_error", statuses);
            eventually("a pin is removed", BOUND, () -> node.delete("/pins/" + removed).statusCode(), code -> code == 200);
            assertThat(node.get("/allocations").body().lines()).hasSize(pins - 1).noneMatch(line -> line.contains(removed));
            assertThat(node.stop()).isZero();
        }
    }

    private static void assertRequestsAndShards(RunningNode node, Path released, Map<String, String> statuses) throws Exception {
        List<String> requests = requests(Files.readString(released.resolve("requests")));
        assertThat(requests).hasSize(3);
        eventually("the pin requests", BOUND, () -> requests(get(node.pinningService() + "/pins")), requests::equals);
        assertThat(get(node.gateway() + "/ipfs/" + firstWith("sharded", statuses))).isEqualTo(Files.readString(released.resolve("sharded")));
    }

    private static List<String> requests(String listing) {
        return REQUEST.matcher(listing).results().map(request -> request.group(1)).toList();
    }

    private static String firstWith(String status, Map<String, String> statuses) {
        return statuses.keySet().stream().filter(cid -> statuses.get(cid).equals(status)).findFirst().orElseThrow();
    }

    private static String get(String url) throws Exception {
        return HTTP.send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString()).body();
    }

    private static Map<String, String> statuses(String pins) {
        Map<String, String> statuses = new TreeMap<>();
        for (Matcher pin = STATUS.matcher(pins); pin.find();) {
            statuses.put(pin.group(1), pin.group(2));
        }
        return statuses;
    }

    private static List<String> peer(String id) {
        Matcher peer = PEER.matcher(id);
        assertThat(peer.find()).as(id).isTrue();
        return List.of(peer.group(1), peer.group(2));
    }

    /** How many of the pins are files that the embedded node still has. */
    private static long contents(RunningNode node, Map<String, String> statuses) throws Exception {
        long files = 0;
        for (Map.Entry<String, String> pin : statuses.entrySet()) {
            if (pin.getValue().equals("pinned")) {
                files += get(node.gateway() + "/ipfs/" + pin.getKey()).matches("content \\d+\n") ? 1 : 0;
            }
        }
        return files;
    }
}
