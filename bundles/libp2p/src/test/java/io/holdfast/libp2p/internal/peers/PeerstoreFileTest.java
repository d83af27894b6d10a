package io.holdfast.libp2p.internal.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Multiaddr;
import io.holdfast.testkit.node.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerstoreFileTest {
    private static final String LINE = "/dns4/cluster1/tcp/9096/p2p/" + TestNode.PEER;

    @TempDir
    Path folder;

    private Path path;
    private PeerstoreFile file;

    @BeforeEach
    void open() {
        path = folder.resolve("peerstore");
        file = new PeerstoreFile(path);
    }

    @Test
    void goesAndComesAsGoHasIt() throws IOException {
        assertThat(file.read()).isEmpty();
        List<Multiaddr> addresses = List.of(Multiaddr.parse(LINE), Multiaddr.parse("/ip4/192.0.2.1/tcp/9096/p2p/" + TestNode.PEER));
        file.write(addresses.stream().map(a -> new StoredAddress(a, 720)).toList());
        assertThat(path).hasContent("# kept for 720 hours\n" + LINE + "\n/ip4/192.0.2.1/tcp/9096/p2p/" + TestNode.PEER + "\n");
        assertThat(file.read()).extracting(StoredAddress::address).isEqualTo(addresses);
        try (Stream<Path> there = Files.list(folder)) {
            assertThat(there).as("nothing beside it").containsExactly(path);
        }
    }

    @Test
    void commentsBadLinesAndForeignBytesAreLeftOut() throws IOException {
        byte[] latin = ("# d\u00e9j\u00e0 vu\n/ip4/\u00e9/tcp/1\n").getBytes(StandardCharsets.ISO_8859_1);
        Files.write(path, latin);
        Files.writeString(path, Files.readString(path, StandardCharsets.ISO_8859_1) + "\r\n" + LINE + " \r\n/ip4/192.0.2.1/tcp/9096\n/nonsense\n\n",
                StandardCharsets.ISO_8859_1);
        assertThat(file.read()).containsExactly(new StoredAddress(Multiaddr.parse(LINE), Long.MAX_VALUE));
    }

    @Test
    void hoursAreOfTheAddressesBelowThem() throws IOException {
        StoredAddress first = new StoredAddress(Multiaddr.parse(LINE), 720);
        StoredAddress second = new StoredAddress(Multiaddr.parse("/ip4/192.0.2.1/tcp/1/p2p/" + TestNode.PEER), 3);
        file.write(List.of(first, second));
        assertThat(Files.readAllLines(path)).containsExactly("# kept for 720 hours", LINE, "# kept for 3 hours", second.address().toString());
        assertThat(file.read()).containsExactly(first, second);
        Files.writeString(path, "# kept for ever hours\n" + LINE);
        assertThat(file.read()).containsExactly(new StoredAddress(Multiaddr.parse(LINE), Long.MAX_VALUE));
    }

    @Test
    void intoTheStore() throws IOException {
        Files.writeString(path, LINE);
        LivePeerStore store = new LivePeerStore(Clock.systemUTC(), 10);
        file.into(store);
        assertThat(store.lines()).extracting(StoredAddress::address).containsExactly(Multiaddr.parse(LINE));
    }

    @Test
    void whatCannotBeReplacedStays() throws IOException {
        Path notes = Files.writeString(folder.resolve("notes"), "mine");
        assertThatThrownBy(() -> new PeerstoreFile(notes).write(List.of())).hasMessageContaining("expected peer addresses");
        assertThat(notes).hasContent("mine");
    }
}
