package io.holdfast.http.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeftSocketTest {
    @TempDir
    Path folder;

    @Test
    void removesASocketOnlyIfNobodyListens() throws IOException {
        Path path = folder.resolve("s");
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(path));
            assertThatThrownBy(() -> LeftSocket.remove(path)).hasMessageContaining("in use");
        }
        LeftSocket.remove(path);
        assertThat(path).doesNotExist();
    }

    @Test
    void keepsFilesFoldersAndLinks() throws IOException {
        for (Path path : List.of(Files.createFile(folder.resolve("file")), Files.createDirectory(folder.resolve("folder")),
                Files.createSymbolicLink(folder.resolve("link"), Path.of("none")))) {
            assertThatThrownBy(() -> LeftSocket.remove(path)).hasMessageContaining("not a socket");
            assertThat(path).existsNoFollowLinks();
        }
    }
}
