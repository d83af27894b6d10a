package io.holdfast.itest.interop;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ports;
import io.holdfast.itest.RunningNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Kubo's own command line does a day's work through the IPFS proxy of a packed node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProxyIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final String HELLO = "QmZULkCELmmk5XNfCgTnCyFgAVxBRBXyDHGGMVoLFLiXEN";

    private Path folder;
    private Kubo kubo;
    private RunningNode node;
    private String proxy;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        kubo = Kubo.online(Files.createDirectories(folder.resolve("kubo")));
        proxy = "/ip4/127.0.0.1/tcp/" + Ports.free();
        Path data = Files.createDirectories(folder.resolve("node"));
        Files.writeString(data.resolve("service.json"),
                "{\"cluster\":{},\"api\":{\"restapi\":{},\"ipfsproxy\":{\"listen_multiaddress\":\"" + proxy + "\",\"node_multiaddress\":\""
                        + kubo.multiaddress() + "\"}},\"ipfs_connector\":{\"ipfshttp\":{\"node_multiaddress\":\""
                        + kubo.multiaddress() + "\"}}}");
        node = Distribution.get().start(data, Map.of());
    }

    @AfterAll
    void stop() throws Exception {
        node.close();
        kubo.close();
    }

    /** The output of a command that succeeds. */
    private String ipfs(String... words) throws Exception {
        Peers.Output output = tryIpfs(words);
        assertThat(output.status()).as(output.text()).isZero();
        return output.text();
    }

    private Peers.Output tryIpfs(String... words) throws Exception {
        String[] command = new String[words.length + 2];
        command[0] = "--api";
        command[1] = proxy;
        System.arraycopy(words, 0, command, 2, words.length);
        return Peers.run(Map.of("IPFS_PATH", folder.resolve("none").toString()), "ipfs", command);
    }

    @Test
    void whatIsAddedIsPinnedInTheCluster() throws Exception {
        Path file = Files.writeString(folder.resolve("hello"), "hello\n");
        assertThat(ipfs("add", file.toString())).contains("added " + HELLO + " hello");
        assertThat(node.get("/allocations/" + HELLO).statusCode()).isEqualTo(200);
        assertThat(ipfs("cat", HELLO)).isEqualTo("hello\n");
        assertThat(ipfs("pin", "ls", "--type=recursive")).contains(HELLO + " recursive");
        assertThat(ipfs("pin", "ls", "--type=recursive", "--quiet", HELLO).strip()).isEqualTo(HELLO);
        assertThat(ipfs("pin", "rm", HELLO)).contains("unpinned " + HELLO);
        assertThat(node.get("/allocations/" + HELLO).statusCode()).isEqualTo(404);
        assertThat(ipfs("pin", "add", "--name=greeting", HELLO)).contains("pinned " + HELLO);
        assertThat(ipfs("pin", "ls", "--names", "--type=recursive")).contains("greeting");
    }

    @Test
    void aFolderGoesInAndComesOut() throws Exception {
        Path tree = Files.createDirectories(folder.resolve("tree/below"));
        Files.writeString(tree.resolve("a file.txt"), "a".repeat(500_000));
        String root = ipfs("add", "-r", "-Q", folder.resolve("tree").toString()).strip();
        assertThat(ipfs("ls", root)).contains("below/");
        ipfs("get", "-o", folder.resolve("again").toString(), root);
        assertThat(folder.resolve("again/below/a file.txt")).hasContent("a".repeat(500_000));
        String kept = ipfs("add", "-r", "-Q", "--preserve-mode", "--preserve-mtime", folder.resolve("tree").toString()).strip();
        assertThat(kept).as("as kubo itself adds it")
                .isEqualTo(kubo.ipfs("add", "-r", "-Q", "--preserve-mode", "--preserve-mtime", folder.resolve("tree").toString()).text()
                        .strip())
                .isNotEqualTo(root);
        String other = ipfs("add", "-Q", "--pin=false", Files.writeString(folder.resolve("other"), "other").toString()).strip();
        assertThat(ipfs("pin", "update", root, other)).contains(root, other);
        assertThat(node.get("/allocations/" + root).statusCode()).isEqualTo(404);
    }

    @Test
    void theClientPinsAListFromItsInputAndImportsACar() throws Exception {
        List<String> cids = new ArrayList<>();
        for (String name : List.of("one", "two", "three", "four")) {
            cids.add(kubo.ipfs("add", "-Q", "--pin=false", Files.writeString(folder.resolve(name), name).toString()).text().strip());
        }
        Path list = Files.writeString(folder.resolve("cids.txt"), "\uFEFF" + String.join("\r\n", cids.subList(0, 3)) + "\r\n\r\n");
        String script = "\"$0\" --api \"$1\" pin add < \"$2\" && \"$0\" --api \"$1\" dag export \"$3\" > \"$2.car\"";
        Peers.Output output = Peers.run(Map.of("IPFS_PATH", folder.resolve("none").toString()), BOUND,
                List.of("sh", "-c", script, Peers.program("ipfs"), proxy, list.toString(), cids.get(3)));
        assertThat(output.status()).as(output.text()).isZero();
        assertThat(ipfs("dag", "import", list + ".car")).contains("Pinned root", cids.get(3));
        for (String cid : cids) {
            assertThat(node.get("/allocations/" + cid).statusCode()).as(cid).isEqualTo(200);
        }
    }

    @Test
    void kuboEndsACallWhoseClientHasLeft() throws Exception {
        // nobody has it, so kubo looks for it without a word
        String missing = "QmYwAPJzv5CZsnA625s3Xf2nemtYgPpHdWEz79ojWnPbdG";
        Process client = new ProcessBuilder(Peers.program("ipfs"), "--api", proxy, "cat", missing).redirectErrorStream(true)
                .redirectOutput(folder.resolve("cat").toFile()).start();
        try {
            eventually("kubo looks for it", BOUND, () -> isRunning(missing));
        } finally {
            client.destroyForcibly();
        }
        eventually("kubo has given up", BOUND, () -> !isRunning(missing));
    }

    /** Whether kubo is busy with a command that has this argument. */
    private boolean isRunning(String argument) throws Exception {
        return kubo.ipfs("diag", "cmds", "--verbose").text().lines().anyMatch(l -> l.contains(argument) && l.matches(".*]\\s+true\\s.*"));
    }

    @Test
    void theRestIsKubos() throws Exception {
        assertThat(ipfs("id")).contains("\"ID\": \"" + kubo.id());
        assertThat(ipfs("version")).contains("ipfs version");
        String block = ipfs("block", "put", Files.writeString(folder.resolve("block"), "block").toString()).strip();
        assertThat(ipfs("block", "get", block)).isEqualTo("block");
        ipfs("files", "write", "--create", "/f", Files.writeString(folder.resolve("mfs"), "in a folder").toString());
        assertThat(ipfs("files", "read", "/f")).isEqualTo("in a folder");
        String node = ipfs("dag", "put", "--pin", Files.writeString(folder.resolve("node.json"), "{\"a\":1}").toString()).strip();
        assertThat(ipfs("dag", "get", node).strip()).isEqualTo("{\"a\":1}");
        assertThat(this.node.get("/allocations/" + node).statusCode()).as("pinned in the cluster").isEqualTo(200);
        assertThat(ipfs("repo", "stat")).contains("RepoSize");
        assertThat(tryIpfs("cat", "no-cid").text()).contains("Error");
        assertThat(tryIpfs("pin", "rm", HELLO.replace('Z', 'Y')).status()).isNotZero();
    }
}
