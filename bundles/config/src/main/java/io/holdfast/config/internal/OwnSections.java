package io.holdfast.config.internal;

import io.holdfast.model.GoDuration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** What lies under {@code holdfast}: which variant serves each part, and the components that IPFS Cluster does not have. */
final class OwnSections {
    private OwnSections() {
    }

    static List<Section> all() {
        return List.of(use(), http(), tracker(), trackerDurable(), consensusLocal(), ipfsHttp(), ipfsEmbedded(), placement(), bitswap(),
                keeper());
    }

    private static Section use() {
        return Section.of(Schema.USE, "HOLDFAST_USE_",
                Key.text("api", ""), Key.text("ipfs", ""), Key.text("state", ""), Key.text("tracker", ""), Key.text("consensus", ""),
                Key.text("monitor", ""), Key.text("allocator", ""));
    }

    private static Section http() {
        return Section.of("holdfast.http", "HOLDFAST_HTTP_",
                Key.texts("gateway_listen_multiaddress", Rule.LISTENERS_OR_NONE, "/ip4/127.0.0.1/tcp/8081"),
                Key.duration("gateway_timeout", "30s", Rule.POSITIVE_DURATION),
                Key.texts("allowed_hosts", Rule.HOST_NAMES));
    }

    private static Section tracker() {
        return Section.of("holdfast.tracker", "HOLDFAST_TRACKER_",
                Key.integer("max_storage_percent", 95, Rule.between(0, 100)),
                Key.integer("sweep_rate", 50_000, Rule.between(0, 10_000_000)));
    }

    private static Section trackerDurable() {
        return Section.of("holdfast.tracker_durable", "HOLDFAST_TRACKERDURABLE_",
                Key.duration("retry_delay", "5s", Rule.POSITIVE_DURATION),
                Key.duration("retry_max_delay", "10m0s", Rule.POSITIVE_DURATION),
                Key.integer("max_attempts", 10, Rule.from(1)),
                Key.duration("sweep_interval", "1h0m0s", Rule.DURATION)).checked(OwnSections::retryCheck);
    }

    private static void retryCheck(Map<String, Object> v, BiConsumer<String, String> problem) {
        String least = (String) v.get("retry_delay");
        String most = (String) v.get("retry_max_delay");
        if (GoDuration.parse(most).compareTo(GoDuration.parse(least)) < 0) {
            problem.accept("retry_max_delay", "found \"" + most + "\", expected at least retry_delay, which is " + least);
        }
    }

    private static Section consensusLocal() {
        return Section.of("holdfast.consensus_local", "HOLDFAST_CONSENSUSLOCAL_",
                Key.integer("max_in_flight", 10_000, Rule.between(1, 1_000_000)),
                Key.integer("max_batch", 1_000, Rule.between(1, 1_000_000)));
    }

    private static Section placement() {
        return Section.of("holdfast.placement", "HOLDFAST_PLACEMENT_",
                Key.duration("repin_delay", "10m0s", Rule.POSITIVE_DURATION),
                Key.integer("max_moves", 100, Rule.between(1, 10_000)));
    }

    private static Section ipfsHttp() {
        return Section.of("holdfast.ipfs_http", "HOLDFAST_IPFSHTTP_", Key.of("authorization", Kind.TEXT, "", Rule.KUBO_SECRET).omitted(),
                Key.bool("allow_nocopy", false).omitted());
    }

    private static Section ipfsEmbedded() {
        return Section.of("holdfast.ipfs_embedded", "HOLDFAST_IPFSEMBEDDED_",
                Key.of("storage_max", Kind.TEXT, "10GB", Rule.BYTES),
                Key.duration("gc_grace", "1h0m0s", Rule.DURATION),
                Key.duration("pin_timeout", "2m0s", Rule.POSITIVE_DURATION));
    }

    private static Section keeper() {
        return Section.of("holdfast.keeper", "HOLDFAST_KEEPER_",
                Key.duration("scrub_interval", "720h0m0s", Rule.DURATION),
                Key.of("scrub_rate", Kind.TEXT, "32MiB", Rule.RATE),
                Key.duration("retention", "0s", Rule.RETENTION));
    }

    private static Section bitswap() {
        return Section.of("holdfast.bitswap", "HOLDFAST_BITSWAP_",
                Key.of("max_in_flight", Kind.TEXT, "32MiB", Rule.BYTES),
                Key.of("max_in_flight_per_peer", Kind.TEXT, "8MiB", Rule.BYTES),
                Key.of("max_rate", Kind.TEXT, "0", Rule.RATE),
                Key.of("max_rate_per_peer", Kind.TEXT, "0", Rule.RATE));
    }
}
