package io.holdfast.itest.cluster;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Member;
import io.holdfast.itest.Ports;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Grafana dashboard and the alert rules name only metrics that a real cluster has. */
class DashboardIT {
    private static final Pattern METRIC = Pattern.compile("\\b(?:holdfast|ipfscluster|jvm|process)_\\w+");

    private static List<String> metrics(String text) {
        return METRIC.matcher(text.replaceAll("(?m)^#.*", "")).results().map(found -> found.group()).distinct().toList();
    }

    private static int serveMetrics(Member member) throws IOException {
        int port = Ports.free();
        member.set("CLUSTER_METRICS_ENABLESTATS", "true");
        member.set("CLUSTER_METRICS_PROMETHEUSENDPOINT", "/ip4/127.0.0.1/tcp/" + port);
        return port;
    }

    @Test
    void eachMetricExists(@TempDir Path folder) throws Exception {
        Path conf = Distribution.get().home().resolve("conf");
        Set<String> missing = new TreeSet<>(
                metrics(Files.readString(conf.resolve("grafana-dashboard.json"))
                        + Files.readString(conf.resolve("prometheus-alerts.yml"))));
        assertThat(missing).hasSizeGreaterThan(15);
        try (FakeIpfsDaemon daemon = FakeIpfsDaemon.start();
                Member one = new Member(folder.resolve("one"));
                Member two = new Member(folder.resolve("two"))) {
            one.found(List.of(two));
            two.found(List.of(one));
            two.set("HOLDFAST_USE_IPFS", "http");
            two.set("CLUSTER_IPFSHTTP_NODEMULTIADDRESS", daemon.multiaddress());
            List<Integer> ports = List.of(serveMetrics(one), serveMetrics(two));
            one.launch();
            two.start();
            one.serving();
            one.pin("bafkqaaa");
            eventually("no metric is missing", Duration.ofMinutes(1), () -> {
                for (int port : ports) {
                    metrics(RawHttp.ask("http://127.0.0.1:" + port, "GET", "/metrics").body()).forEach(missing::remove);
                }
                return missing;
            }, Set::isEmpty);
        }
    }
}
