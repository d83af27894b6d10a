package io.holdfast.http.internal;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListenerCheckTest {
    @TempDir
    private Path folder;

    @Test
    void takesWhatTheListenersTake() {
        assertThatCode(() -> new ListenerCheck(folder).check(Map.of(
                ListenerSections.REST,
                Map.of("http_listen_multiaddress", new String[] {"/ip4/127.0.0.1/tcp/9094"}, "max_header_bytes", 8192L, "read_timeout",
                        "1s"),
                ListenerSections.METRICS, Map.of("enable_stats", true, "prometheus_endpoint", "/ip4/127.0.0.1/tcp/8888"))))
                .doesNotThrowAnyException();
    }

    @Test
    void takesAConfigurationWithoutListeners() {
        assertThatCode(() -> new ListenerCheck(folder).check(Map.of())).doesNotThrowAnyException();
    }

    @Test
    void refusesAKeyThatCannotBeRead() throws Exception {
        Files.writeString(folder.resolve("cert.pem"), "no certificate");
        Files.writeString(folder.resolve("key.pem"), "no key");
        Map<String, Map<String, Object>> changed =
                Map.of(ListenerSections.REST, Map.of("ssl_cert_file", "cert.pem", "ssl_key_file", "key.pem",
                        "basic_auth_credentials", new String[] {"anna:secret"}));
        assertThatThrownBy(() -> new ListenerCheck(folder).check(changed)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("pem");
    }
}
