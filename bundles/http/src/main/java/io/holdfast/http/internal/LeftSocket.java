package io.holdfast.http.internal;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The file of a Unix socket outlives a process that was killed, and then nobody could listen there. */
@NullMarked
final class LeftSocket {
    /** {@code S_IFMT} and {@code S_IFSOCK} of inode(7). */
    private static final int TYPE_MASK = 0170000;
    private static final int TYPE_SOCKET = 0140000;

    private LeftSocket() {}

    /** @throws BindException if a process listens there, or if the file is not a socket */
    static void remove(Path path) throws IOException {
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (((int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS) & TYPE_MASK) != TYPE_SOCKET) {
            throw new BindException("found " + path + ", which is not a socket, expected a free path");
        }
        try (SocketChannel other = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            other.connect(UnixDomainSocketAddress.of(path));
        } catch (ConnectException e) {
            Files.delete(path);
            return;
        }
        throw new BindException("Address already in use");
    }
}
