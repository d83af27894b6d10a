package io.holdfast.itest.node.access;

import static io.holdfast.itest.Eventually.eventually;
import static io.holdfast.itest.node.access.ProtectedNode.BOUND;
import static io.holdfast.itest.node.access.ProtectedNode.CID;
import static io.holdfast.itest.node.access.ProtectedNode.LOGIN;
import static io.holdfast.itest.node.access.ProtectedNode.NEW_PASSWORD;
import static io.holdfast.itest.node.access.ProtectedNode.PASSWORD;
import static io.holdfast.itest.node.access.ProtectedNode.ask;
import static io.holdfast.itest.node.access.ProtectedNode.section;
import static io.holdfast.itest.node.access.ProtectedNode.tcp;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ports;
import io.holdfast.testkit.api.RawHttp.Answer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Passwords, tokens, other web sites and certificates on the packed node. */
class AccessGuardsIT {
    @TempDir
    private static Path data;
    private static ProtectedNode node;

    @BeforeAll
    static void start() throws Exception {
        node = new ProtectedNode(data);
        node.process.awaitServing(BOUND);
        node.awaitLogin();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void plainOptionsGetsNoDataFromAPlugin() throws Exception {
        node.process.deploy(Path.of("src/test/resources/released/fb189d5/plugins/hello.jar"), "hello.jar");
        eventually("the plug-in answers", BOUND, () -> ask(node.restPort, "OPTIONS", "/hello", LOGIN).header("Allow"), "GET"::equals);
        Answer answer = ask(node.restPort, "OPTIONS", "/hello");
        assertThat(answer.status()).isEqualTo(405);
        assertThat(answer.header("Allow")).isNull();
        assertThat(answer.body()).isEmpty();
    }

    @Test
    @Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void eventsEndWhenTheirTokenExpires() {
        // A token can expire before a slow machine uses it.
        Answer ended = eventually("a stream that begins and ends", BOUND, () -> {
            String token = ask(node.restPort, "POST", "/token?ttl=1s", LOGIN).body().split("\"")[3];
            return ask(node.restPort, "GET", "/events", "Authorization: Bearer " + token);
        }, answer -> answer.status() == 200);
        assertThat(ended.header("Content-Type")).startsWith("text/event-stream");
    }

    @Test
    void anImageOfAnotherSiteUnpinsNothing() throws Exception {
        assertThat(ask(node.proxyPort, "GET", "/api/v0/pin/add?arg=" + CID, "User-Agent: curl/8.5.0").status()).isEqualTo(200);
        assertThat(ask(node.proxyPort, "GET", "/api/v0/pin/rm?arg=" + CID, "User-Agent: Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0",
                "Accept: image/avif,image/webp,*/*").status()).isEqualTo(403);
        assertThat(ask(node.restPort, "GET", "/allocations/" + CID, LOGIN).status()).isEqualTo(200);
    }

    @Test
    void anUnusablePinningServiceKeepsTheOldPasswords() throws Exception {
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Map<String, String> byComplaint = Map.of(
                    "absent.pem", node.pinsvc(NEW_PASSWORD + ",'ssl_cert_file':'absent.pem','ssl_key_file':'absent.pem'"),
                    "absent/log", node.pinsvc(NEW_PASSWORD + ",'http_log_file':'absent/log'"),
                    tcp(busy.getLocalPort()), section(NEW_PASSWORD, tcp(busy.getLocalPort())));
            for (Map.Entry<String, String> bad : byComplaint.entrySet()) {
                assertThat(node.save(node.rest(NEW_PASSWORD), bad.getValue())).contains("cannot be used", bad.getKey());
                node.awaitLogin();
            }
        }
    }

    @Test
    void aRenewedCertificateReachesAllListeners() throws Exception {
        List<Integer> ports = List.of(node.restPort, Ports.free(), node.pinsvcPort);
        String keys = PASSWORD + ",'ssl_cert_file':'tls.pem','ssl_key_file':'tls.pem'";
        SSLContext first = issueCertificate("first");
        node.save(section(keys, tcp(ports.get(0)), tcp(ports.get(1))), node.pinsvc(keys));
        awaitHandshakes(first, ports);
        awaitHandshakes(issueCertificate("renewed"), ports);
        node.restore();
    }

    private static void awaitHandshakes(SSLContext client, List<Integer> ports) {
        ports.forEach(port -> eventually("the certificate on port " + port, BOUND, () -> {
            try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port)) {
                socket.startHandshake();
                return true;
            }
        }));
    }

    /** Writes {@code tls.pem}, and returns a client that trusts only this certificate. */
    private static SSLContext issueCertificate(String name) throws Exception {
        Path file = data.resolve(name + ".p12");
        Distribution.get().run(List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-alias", name,
                "-keyalg", "EC", "-dname", "CN=" + name, "-storepass", "secret", "-keystore", file.toString()), Map.of());
        KeyStore store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        Files.writeString(data.resolve("tls.pem"), pem("CERTIFICATE", store.getCertificate(name).getEncoded())
                + pem("PRIVATE KEY", store.getKey(name, "secret".toCharArray()).getEncoded()));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext client = SSLContext.getInstance("TLS");
        client.init(null, trust.getTrustManagers(), null);
        return client;
    }

    private static String pem(String title, byte[] der) {
        return "-----BEGIN " + title + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + title + "-----\n";
    }
}
