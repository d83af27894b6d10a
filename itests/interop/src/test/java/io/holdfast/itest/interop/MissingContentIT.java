package io.holdfast.itest.interop;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests for content that kubo cannot find end with 504, and local content is served meanwhile. */
class MissingContentIT {
    private static final int MISSING = 260;
    private static final Duration BOUND = Duration.ofMinutes(1);

    @Test
    void searchesTimeOutAndDoNotBlockLocalContent(@TempDir Path folder) throws Exception {
        Path data = Files.createDirectories(folder.resolve("node"));
        try (Kubo kubo = Kubo.online(Files.createDirectories(folder.resolve("kubo")))) {
            configure(data, kubo, "10m");
            String local = kubo.ipfs("add", "-Q", Files.writeString(folder.resolve("file"), "local").toString()).text().strip();
            try (RunningNode node = Distribution.get().start(data)) {
                HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
                var searches = IntStream.range(0, MISSING).mapToObj(i -> get(http, node, missing(i))).toList();
                eventually("kubo searches for all", BOUND, () -> wanted(kubo), count -> count == MISSING);
                assertThat(get(http, node, local).join().body()).isEqualTo("local");

                searches.forEach(search -> search.cancel(true));
                eventually("searches end with their clients", BOUND, () -> wanted(kubo), count -> count == 0);

                configure(data, kubo, "200ms");
                eventually("the timeout applies", BOUND, () -> timesOut(get(http, node, missing(0))));
                assertThat(IntStream.range(0, MISSING).mapToObj(i -> get(http, node, missing(i))).toList())
                        .allMatch(search -> search.join().statusCode() == 504);
            }
        }
    }

    private static void configure(Path data, Kubo kubo, String timeout) throws IOException {
        Path next = Files.writeString(data.resolve("next.json"), """
                {"cluster":{},"api":{"restapi":{}},"ipfs_connector":{"ipfshttp":{"node_multiaddress":"%s"}},
                 "holdfast":{"http":{"gateway_timeout":"%s"}}}""".formatted(kubo.multiaddress(), timeout));
        Files.move(next, data.resolve("service.json"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static boolean timesOut(CompletableFuture<HttpResponse<String>> search) throws Exception {
        try {
            return search.get(1, TimeUnit.SECONDS).statusCode() == 504;
        } finally {
            search.cancel(true);
        }
    }

    /** Counts kubo's running calls that get a block. */
    private static long wanted(Kubo kubo) throws Exception {
        return kubo.ipfs("diag", "cmds").text().lines().filter(line -> line.matches("block/get\\s+true.*")).count();
    }

    private static String missing(int number) {
        return "f01551220%064x".formatted(number);
    }

    private static CompletableFuture<HttpResponse<String>> get(HttpClient http, RunningNode node, String cid) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(node.gateway() + "/ipfs/" + cid)).timeout(BOUND.multipliedBy(3)).build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }
}
