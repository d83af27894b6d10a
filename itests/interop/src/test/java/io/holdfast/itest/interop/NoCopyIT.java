package io.holdfast.itest.interop;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real kubo keeps references to added files, and only those through which it reads the right bytes. */
class NoCopyIT {
    private static final String SECTIONS = "{\"cluster\":{},\"api\":{\"restapi\":{}},\"ipfs_connector\":{\"ipfshttp\":{}}";
    private static final String CHUNKER = "chunker=size-1000";

    @Test
    void kuboRefersOnlyToTheUploadedFile(@TempDir Path folder) throws Exception {
        byte[] content = new byte[200_500];
        new Random(1).nextBytes(content);
        Path file = folder.resolve("a b+c");
        Path data = Files.createDirectories(folder.resolve("node"));
        Files.writeString(data.resolve("service.json"), SECTIONS + "}");
        try (Kubo kubo = new Kubo(Files.createDirectories(folder.resolve("kubo")));
                RunningNode node = Distribution.get().start(data, Map.of("CLUSTER_IPFSHTTP_NODEMULTIADDRESS", kubo.multiaddress()))) {
            assertThat(add(node, file.toString(), content)).startsWith("400").contains("allow_nocopy");
            Files.writeString(data.resolve("service.json"), SECTIONS + ",\"holdfast\":{\"ipfs_http\":{\"allow_nocopy\":true}}}");
            eventually("only kubo is in the way", Duration.ofMinutes(1), () -> add(node, file.toString(), content),
                    answer -> answer.startsWith("400") && answer.contains("FilestoreEnabled"));
            kubo.ipfs("config", "--json", "Experimental.FilestoreEnabled", "true");
            kubo.kill();
            kubo.start();
            eventually("the node reaches kubo", Duration.ofMinutes(1), () -> add(node, "", content).contains("abspath"));
            assertThat(add(node, folder + "2/a", content)).startsWith("400").contains("outside");
            assertThat(add(node, file.toString(), content)).startsWith("400").contains("finds no file");
            Files.write(file, new byte[content.length]);
            assertThat(add(node, file.toString(), content)).startsWith("400").contains("reads other bytes");
            assertThat(kubo.ipfs("filestore", "ls").text()).isBlank();
            assertThat(node.get("/allocations").body()).doesNotContain("cid");

            Files.write(file, content);
            String answer = add(node, file.toString(), content);
            assertThat(kubo.ipfs("filestore", "verify").text().lines()).hasSize(201).allMatch(line -> line.startsWith("ok"));
            assertThat(kubo.ipfs("filestore", "dups").text()).isBlank();
            String root = kubo.ipfs("add", "-Q", "--nocopy", "--pin=false", "--" + CHUNKER, file.toString()).text().strip();
            assertThat(answer).startsWith("200").contains(root);
            assertThat(node.get("/allocations/" + root).statusCode()).isEqualTo(200);
        }
    }

    /** Returns the status and the body. */
    private static String add(RunningNode node, String location, byte[] content) throws IOException, InterruptedException {
        String head = "--edge\r\nContent-Disposition: form-data; name=\"file\"; filename=\"f\"\r\nAbspath: " + location + "\r\n\r\n";
        var body = BodyPublishers.concat(BodyPublishers.ofString(head), BodyPublishers.ofByteArray(content),
                BodyPublishers.ofString("\r\n--edge--\r\n"));
        var answer = node.request("POST", "/add?nocopy=true&stream-channels=false&" + CHUNKER, body,
                "Content-Type", "multipart/form-data; boundary=edge");
        return answer.statusCode() + " " + answer.body();
    }
}
