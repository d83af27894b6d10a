package io.holdfast.api.rest.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.http.internal.access.AccessSettings;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.api.RawHttp;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Web pages of other sites cannot use the REST API. */
class OtherSitesTest {
    private static final String ANN = "Authorization: Basic YW5uOnNlY3JldA==";
    private RestFixture rest;

    @BeforeEach
    void open() throws IOException {
        rest = new RestFixture();
    }

    @AfterEach
    void close() {
        rest.close();
    }

    private void allow(Map<String, String> users, String origin, String method) {
        rest.access.set("rest", new AccessSettings(users, Stream.ofNullable(origin).toList(), Stream.ofNullable(method).toList(), List.of(),
                List.of(), false, Duration.ZERO));
    }

    private int pin(String headers) throws IOException {
        try (RawHttp http = RawHttp.to(rest.address())) {
            return http.send("POST /pins/" + RestFixture.V0 + " HTTP/1.1\r\n" + headers + "\r\n\r\n").answer().status();
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # allowed origin, allowed method, Sec-Fetch-Site, Origin, status
            ,,,, 200
            ,, same-origin, https://proxy.example, 200
            ,, none,, 200
            ,, cross-site, http://a.example, 403
            ,, same-site, http://node:8081, 403
            ,, cross-site, http://node:9094, 403
            ,,, http://node:9094, 200
            ,,, http://node:8081, 403
            ,,, http://my-node:9094, 403
            ,,, null, 403
            *, GET, cross-site, http://a.example, 403
            *, POST, cross-site, http://a.example, 200
            http://a.example,, cross-site, http://a.example, 200
            http://a.example,,, http://b.example, 403
            """)
    void aChangeNeedsTheOwnOrANamedOrigin(String allowed, String method, String site, String origin, int status) throws IOException {
        allow(null, allowed, method);
        assertThat(pin("Host: node:9094" + (site == null ? "" : "\r\nSec-Fetch-Site: " + site)
                + (origin == null ? "" : "\r\nOrigin: " + origin))).isEqualTo(status);
        assertThat(rest.cluster.pins).hasSize(status == 200 ? 1 : 0);
    }

    @Test
    void absentOriginsLetNoSiteRead() throws IOException {
        allow(null, null, null);
        assertThat(rest.ask("GET", "/id", "Origin: http://a.example").header("Access-Control-Allow-Origin")).isNull();
    }

    @ParameterizedTest
    @CsvSource({"localhost:1, 200", "127.0.0.1, 200", "[::1]:1, 200", "NODE.example.:1, 200", "a.b.example, 200", "other.example, 403",
            "127.0.0.1.example, 403", "localhost.example, 403"})
    void onlyListedHostsPassOnceThereIsAList(String host, int status) throws IOException {
        assertThat(pin("Host: " + host)).isEqualTo(200);
        rest.access.allowHosts(List.of("node.example", "*.b.example"));
        assertThat(pin("Host: " + host)).isEqualTo(status);
    }

    private String token(String query, String authorization) throws IOException {
        return rest.ask("POST", "/token" + query, authorization).body().split("\"")[3];
    }

    @Test
    void aTokenWithATtlExpiresAndBuysNoLongerOne() throws IOException {
        allow(Map.of("ann", "secret"), null, null);
        String token = token("?ttl=1h", ANN);
        assertThat(Base64.getUrlDecoder().decode(token.split("\\.")[1])).asString()
                .isEqualTo("{\"iss\":\"ann\",\"exp\":" + (FakeCluster.NOW.getEpochSecond() + 3600) + "}");
        assertThat(token("", "Authorization: Bearer " + token)).isEqualTo(token).isNotEqualTo(token("", ANN));
        assertThat(rest.ask("POST", "/token?ttl=soon", ANN).status()).isEqualTo(400);
        assertThat(rest.ask("POST", "/token?ttl=-1h", ANN).body()).contains("found '-1h', expected at least 1s");
    }

    @Test
    void onlyABrowserIsLedToTheWebConsole() throws IOException {
        allow(Map.of("ann", "secret"), null, null);
        assertThat(rest.ask("GET", "/", "Accept: text/html").header("Location")).isEqualTo("ui/");
        assertThat(rest.get("/").status()).isEqualTo(401);
    }
}
