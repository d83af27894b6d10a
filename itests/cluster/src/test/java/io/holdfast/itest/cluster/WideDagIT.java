package io.holdfast.itest.cluster;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Member;
import io.holdfast.model.Cid;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with the default heap handle 80 chained dag-cbor blocks with 125,000 links each. */
class WideDagIT {
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final int LINKS = 125_000;
    /** These links of each block lead to a stored leaf, so a walk needs a scratch file. The others have an identity hash. */
    private static final int LEAF_LINKS = 1000;
    private static final byte[] LEAF = {1};

    private record Car(Cid root, byte[] bytes) {}

    @Test
    void isPinnedCollectedFetchedAndExported(@TempDir Path folder) throws Exception {
        Car car = chain();
        try (Member first = member(folder.resolve("first")); Member second = member(folder.resolve("second"))) {
            first.start();
            first.sees(first);
            HttpResponse<String> added = first.node().upload("format=car", car.bytes(), BOUND);
            assertThat(added.body()).contains(car.root().toString());
            first.node().kill9();
            first.start();
            awaitPinned(first, car.root());

            first.node().upload("no-pin=true&raw-leaves=true", new byte[] {2});
            String garbage = Cid.ofRaw(new byte[] {2}).toString();
            eventually("garbage is removed", BOUND, () -> first.node().post("/ipfs/gc?local=true").body(), body -> body.contains(garbage));

            second.start("--bootstrap", first.address());
            awaitPinned(second, car.root());
            HttpRequest export = HttpRequest.newBuilder(URI.create(second.node().gateway() + "/ipfs/" + car.root() + "?format=car"))
                    .header("Cache-Control", "only-if-cached").build();
            byte[] exported = HttpClient.newHttpClient().send(export, HttpResponse.BodyHandlers.ofByteArray()).body();
            assertThat(Arrays.mismatch(exported, car.bytes())).isEqualTo(-1);
        }
    }

    private static Member member(Path data) throws IOException {
        Member member = new Member(data);
        Files.writeString(data.resolve("service.json"), """
                {"cluster":{},"api":{"restapi":{}},"consensus":{"raft":{}},"holdfast":{"ipfs_embedded":{"gc_grace":"0s"}}}
                """);
        return member;
    }

    private static void awaitPinned(Member member, Cid root) {
        eventually(root + " is pinned", BOUND, () -> member.node().get("/pins/" + root + "?local=true").body(),
                status -> status.contains("\"status\":\"pinned\""));
    }

    /** The first link of each block leads to the next block, so all other links are pending at the end of the chain. */
    private static Car chain() {
        Cid root = Cid.ofRaw(LEAF);
        byte[] toLeaf = link(root);
        byte[] inline = link(Cid.parse("bafkqaaa"));
        Deque<byte[]> sections = new ArrayDeque<>(List.of(section(root.toBytes(), LEAF)));
        for (int i = 0; i < 80; i++) {
            ByteBuffer block = ByteBuffer.allocate(5 + (1 + LEAF_LINKS) * toLeaf.length + (LINKS - 1 - LEAF_LINKS) * inline.length);
            block.put((byte) 0x9a).putInt(LINKS).put(link(root));
            IntStream.range(1, LINKS).forEach(n -> block.put(n <= LEAF_LINKS ? toLeaf : inline));
            root = Cid.ofRaw(block.array()).withCodec(Cid.DAG_CBOR);
            sections.push(section(root.toBytes(), block.array()));
        }
        // {"roots": [root], "version": 1}
        sections.push(section(HexFormat.of().parseHex("a265726f6f747381"), link(root), HexFormat.of().parseHex("6776657273696f6e01")));
        ByteBuffer car = ByteBuffer.allocate(sections.stream().mapToInt(section -> section.length).sum());
        sections.forEach(car::put);
        return new Car(root, car.array());
    }

    private static byte[] link(Cid cid) {
        int length = cid.size() + 1;
        String head = length < 24 ? "%02x".formatted(0x40 + length) : "58%02x".formatted(length);
        return HexFormat.of().parseHex("d82a" + head + "00" + HexFormat.of().formatHex(cid.toBytes()));
    }

    private static byte[] section(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int rest = Stream.of(parts).mapToInt(part -> part.length).sum(); rest > 0; rest >>= 7) {
            out.write(rest > 0x7f ? rest | 0x80 : rest);
        }
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
