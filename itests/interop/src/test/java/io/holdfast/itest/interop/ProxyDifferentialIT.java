package io.holdfast.itest.interop;

import static io.holdfast.itest.Eventually.eventually;
import static io.holdfast.itest.interop.KuboRpcClient.bytes;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ports;
import io.holdfast.itest.RunningNode;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same requests to a kubo and to the proxy, and compares the answers and the pins. Kubo's own listing names the options. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProxyDifferentialIT {
    /** Options that are not listed here get the values of a flag. */
    private static final Map<String, List<String>> VALUES = Map.ofEntries(entry("name", List.of("fir", "other")),
            entry("type", List.of("direct", "recursive", "all", "indirect", "wrong")), entry("pin-name", List.of("a+name")),
            entry("to-files", List.of("/f")), entry("cid-version", List.of("1", "0x1", "2")), entry("hash", List.of("sha2-512", "wrong")),
            entry("chunker", List.of("size-1000", "wrong")), entry("max-file-links", List.of("2")),
            entry("max-directory-links", List.of("2")), entry("max-hamt-fanout", List.of("16")), entry("inline-limit", List.of("8")),
            entry("mode", List.of("0", "420")), entry("mtime", List.of("1700000000")), entry("mtime-nsecs", List.of("5")),
            entry("cid-base", List.of("base36", "z", "wrong")), entry("encoding", List.of("json", "text")),
            entry("timeout", List.of("1m")), entry("cid-codec", List.of("raw")), entry("mhtype", List.of("sha2-512")),
            entry("mhlen", List.of("-1")), entry("format", List.of("raw")), entry("store-codec", List.of("dag-json")),
            entry("input-codec", List.of("dag-json")));
    private static final List<String> FLAG_VALUES = List.of("", "False");
    /** The only requests that the proxy may refuse: a command, then the long name and the value of an option. */
    private static final Pattern REFUSED = Pattern.compile("\\S+ encoding=text|pin/ls type=indirect|pin/add (offline|local)=T?"
            + "|(add|pin/add|pin/update) fast-provide-(dag|wait)=|add (to-files=.*|empty-dirs=False|fscache=|mode=420|mtime.*)");
    /** These also get the options that all commands share. */
    private static final Set<String> WITH_GLOBAL_OPTIONS = Set.of("add", "pin/add", "pin/ls", "block/put");

    private SoftAssertions softly;
    private final List<AutoCloseable> processes = new ArrayList<>();
    private final Map<String, Request> requests = new TreeMap<>();
    private KuboRpcClient kubo;
    private KuboRpcClient proxy;
    private KuboRpcClient behindProxy;
    private JsonNode listing;
    private String recursive;
    private String direct;
    private String unpinned;
    private Map<String, String> baseline = Map.of();

    private record Request(String query, List<byte[]> parts) {}

    private record Outcome(boolean isOk, List<String> lines, Map<String, String> pins) {}

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Kubo reference = new Kubo(Files.createDirectories(folder.resolve("reference")));
        processes.add(reference);
        Kubo daemon = new Kubo(Files.createDirectories(folder.resolve("daemon")));
        processes.add(daemon);
        String address = "/ip4/127.0.0.1/tcp/" + Ports.free();
        Path data = Files.createDirectories(folder.resolve("node"));
        Files.writeString(data.resolve("service.json"), """
                {"cluster":{},"api":{"restapi":{},"ipfsproxy":{"listen_multiaddress":"%s","node_multiaddress":"%2$s"}},
                "ipfs_connector":{"ipfshttp":{"node_multiaddress":"%2$s"}}}""".formatted(address, daemon.multiaddress()));
        RunningNode node = Distribution.get().start(data, Map.of());
        processes.add(0, node);
        kubo = new KuboRpcClient(reference.multiaddress());
        proxy = new KuboRpcClient(address);
        behindProxy = new KuboRpcClient(daemon.multiaddress());
        listing = kubo.call("commands?flags=true").get(0);
        storeContent();
        baseline = Map.of(recursive, "recursive first", direct, "direct second");
        defineRequests();
    }

    @BeforeEach
    void prepare() throws Exception {
        softly = new SoftAssertions();
        // another test may have collected garbage
        storeContent();
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable process : processes) {
            process.close();
        }
    }

    private void storeContent() throws Exception {
        recursive = store("first");
        direct = store("second");
        unpinned = store("third");
    }

    private String store(String content) throws Exception {
        behindProxy.call("add?pin=false", bytes(content));
        return kubo.call("add?pin=false", bytes(content)).get(0).get("Hash").asText();
    }

    private void defineRequests() throws Exception {
        byte[] large = new byte[600_000];
        new Random(1).nextBytes(large);
        requests.put("add", new Request("", List.of(large, bytes("small"))));
        requests.put("pin/add", new Request("arg=" + unpinned, List.of()));
        requests.put("pin/rm", new Request("arg=" + direct + "&arg=" + recursive, List.of()));
        requests.put("pin/update", new Request("arg=" + recursive + "&arg=" + unpinned, List.of()));
        requests.put("pin/ls", new Request("", List.of()));
        requests.put("repo/stat", new Request("", List.of()));
        requests.put("block/put", new Request("pin=true", List.of(bytes("one"), bytes("two"))));
        requests.put("dag/put", new Request("pin=true", List.of(bytes("{\"a\":1}"))));
        requests.put("dag/import", new Request("", List.of(kubo.post("dag/export?arg=" + unpinned).body())));
    }

    @Test
    void eachOptionWorksAsInKuboOrIsRefusedByName() throws Exception {
        for (String command : requests.keySet()) {
            List<JsonNode> options = new ArrayList<>();
            find(command).get("Options").forEach(options::add);
            if (WITH_GLOBAL_OPTIONS.contains(command)) {
                listing.get("Options").forEach(options::add);
            }
            for (JsonNode option : options) {
                tryOption(command, option.get("Names"));
            }
        }
        softly.assertAll();
    }

    private void tryOption(String command, JsonNode names) throws Exception {
        String longName = names.get(0).asText();
        Request request = requests.get(command);
        String query = request.query().equals(longName + "=true") ? "" : request.query();
        for (JsonNode name : names) {
            for (String value : VALUES.getOrDefault(longName, name == names.get(0) ? FLAG_VALUES : List.of("T"))) {
                String target = command + "?" + query + "&" + name.asText() + (value.isEmpty() ? "" : "=" + value);
                compare(target, REFUSED.matcher(command + " " + longName + "=" + value).matches() ? longName : "",
                        request.parts().toArray(byte[][]::new));
            }
        }
    }

    @Test
    void argumentsComeFromThePathTheQueryAndTheBody() throws Exception {
        compare("pin/add/" + unpinned, "");
        compare("pin%2F%61dd?arg=" + unpinned, "");
        compare("pin/add", "", bytes(unpinned + "\n" + direct));
        compare("pin/add?arg=" + unpinned, "", bytes("/ipfs/" + direct + "\r\n"));
        compare("pin/rm?arg=" + recursive, "", bytes(direct + "\n"));
        compare("pin/rm?arg=" + recursive + "&arg=" + unpinned + "&arg=" + direct, "");
        compare("pin/add?r=false&arg=" + recursive, "");
        compare("pin/add?recursive=maybe&arg=" + unpinned, "");
        compare("pin/add?name=a&name=b&arg=" + unpinned, "");
        compare("pin/add", "");
        compare("pin/ls?name=none&arg=" + recursive + "&arg=" + direct, "");
        compare("pin/ls?type=recursive&arg=" + direct, "");
        compare("add?pin=false&pin-name=x", "", bytes("x"));
        compare("add/?n", "", bytes("x"));
        compare("block/put/?pin", "", bytes("x"));
        softly.assertAll();
    }

    @Test
    void eachCommandWithAnOptionToPinIsCompared() {
        Set<String> commands = new TreeSet<>();
        collectPinning(listing, "", commands);
        assertThat(commands).isNotEmpty().isSubsetOf(requests.keySet());
    }

    private static void collectPinning(JsonNode parent, String path, Set<String> found) {
        for (JsonNode command : parent.get("Subcommands")) {
            String name = path + command.get("Name").asText();
            for (JsonNode option : command.get("Options")) {
                if (option.get("Names").get(0).asText().matches("pin|pin-.*")) {
                    found.add(name);
                }
            }
            collectPinning(command, name + "/", found);
        }
    }

    @Test
    void garbageCollectionReportsAsKuboDoes() throws Exception {
        List<String> flags = new ArrayList<>();
        find("repo/gc").get("Options").forEach(option -> option.get("Names").forEach(name -> flags.add(name.asText())));
        assertThat(flags).contains("silent");
        for (String flag : flags) {
            String garbage = kubo.call("block/put", bytes(flag)).get(0).get("Key").asText();
            behindProxy.call("block/put", bytes(flag));
            assertThat(proxy.call("repo/gc?" + flag).toString().contains(garbage)).as(flag)
                    .isEqualTo(kubo.call("repo/gc?" + flag).toString().contains(garbage));
            assertThat(behindProxy.post("block/stat?arg=" + garbage).statusCode()).as(flag).isEqualTo(500);
        }
    }

    private JsonNode find(String path) {
        JsonNode command = listing;
        for (String name : path.split("/")) {
            for (JsonNode sub : command.get("Subcommands")) {
                command = sub.get("Name").asText().equals(name) ? sub : command;
            }
        }
        return command;
    }

    /** @param option the option that the proxy may refuse; empty if it may refuse none */
    private void compare(String target, String option, byte[]... parts) throws Exception {
        reset(proxy);
        HttpResponse<byte[]> answer = proxy.post(target, parts);
        String text = new String(answer.body(), StandardCharsets.UTF_8);
        if (answer.statusCode() == 400 && !option.isEmpty() && text.contains("\"Message\":\"" + option + ": found ")) {
            softly.assertThat(pins(proxy)).as("the pins after the refusal of %s", target).isEqualTo(baseline);
            return;
        }
        reset(kubo);
        softly.assertThat(outcome(proxy, answer)).as("%s, answered with %s", target, text)
                .isEqualTo(outcome(kubo, kubo.post(target, parts)));
    }

    private void reset(KuboRpcClient api) throws Exception {
        Map<String, String> pins = pins(api);
        for (String cid : pins.keySet()) {
            if (!pins.get(cid).equals(baseline.get(cid))) {
                api.call("pin/rm?arg=" + cid);
            }
        }
        if (!baseline.get(recursive).equals(pins.get(recursive))) {
            api.call("pin/add?name=first&arg=" + recursive);
        }
        if (!baseline.get(direct).equals(pins.get(direct))) {
            api.call("pin/add?name=second&recursive=false&arg=" + direct);
        }
        eventually("the pins are reset", Duration.ofMinutes(1), () -> pins(api).equals(baseline));
    }

    /** The type and name of each pin, without the indirect ones. */
    private static Map<String, String> pins(KuboRpcClient api) throws Exception {
        Map<String, String> pins = new TreeMap<>();
        for (String type : List.of("recursive", "direct")) {
            for (JsonNode pin : api.call("pin/ls?stream=true&names=true&type=" + type)) {
                pins.put(pin.get("Cid").asText(), type + " " + pin.path("Name").asText());
            }
        }
        return pins;
    }

    private static Outcome outcome(KuboRpcClient api, HttpResponse<byte[]> answer) throws Exception {
        boolean isOk = answer.statusCode() < 300;
        List<String> lines = new ArrayList<>();
        for (JsonNode document : isOk ? KuboRpcClient.documents(answer.body()) : List.<JsonNode>of()) {
            describe((ObjectNode) document, lines);
        }
        return new Outcome(isOk, lines.stream().sorted().toList(), pins(api));
    }

    /** Leaves out progress, which depends on time, and the sizes of repositories. An empty name equals none. */
    private static void describe(ObjectNode document, List<String> lines) {
        if (document.has("RepoSize")) {
            document.fieldNames().forEachRemaining(lines::add);
        } else if (document.has("Keys")) {
            document.get("Keys").properties().forEach(pin -> describe(((ObjectNode) pin.getValue()).put("Cid", pin.getKey()), lines));
        } else if (!document.isEmpty() && !document.has("Progress") && (document.has("Hash") || !document.has("Bytes"))) {
            Map<String, JsonNode> fields = new TreeMap<>();
            document.properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
            fields.values().removeIf(value -> value.isTextual() && value.asText().isEmpty());
            lines.add(fields.toString());
        }
    }
}
