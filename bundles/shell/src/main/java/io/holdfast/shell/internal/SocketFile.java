package io.holdfast.shell.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.NullMarked;

/**
 * The place of the console's socket: {@code console.sock} in the data folder. If that path is too long or holds another file, the socket is
 * in a temporary folder, and {@code console.path} points to it.
 */
@NullMarked
final class SocketFile {
    private static final String NAME = "console.sock";
    /** {@code sockaddr_un.sun_path} is 108 bytes on Linux and 104 elsewhere. */
    private static final int MAX_PATH = 100;
    /** {@code S_IFMT} and {@code S_IFSOCK} of inode(7). */
    private static final int TYPE_MASK = 0170000;
    private static final int TYPE_SOCKET = 0140000;

    private final Path usual;
    private final Path pointer;
    private Path socket;

    SocketFile(Path data) {
        usual = data.resolve(NAME).toAbsolutePath();
        pointer = data.resolve("console.path");
        socket = usual;
    }

    /** Removes the files of a killed node, and returns a path that is free to bind. */
    Path prepare() throws IOException {
        remove();
        if (usual.toString().getBytes(StandardCharsets.UTF_8).length > MAX_PATH || Files.exists(usual, LinkOption.NOFOLLOW_LINKS)) {
            socket = Files.createTempDirectory("holdfast-").resolve(NAME);
            Files.writeString(pointer, socket.toString(), StandardOpenOption.CREATE_NEW);
        }
        return socket;
    }

    /** Removes the socket and the pointer, but no other file that has one of their names. */
    void remove() throws IOException {
        if (Files.exists(socket) && ((int) Files.getAttribute(socket, "unix:mode", LinkOption.NOFOLLOW_LINKS) & TYPE_MASK) == TYPE_SOCKET) {
            Files.delete(socket);
        }
        if (Files.isRegularFile(pointer, LinkOption.NOFOLLOW_LINKS) && isPointer(Files.readString(pointer, StandardCharsets.ISO_8859_1))) {
            Files.delete(pointer);
        }
        if (!socket.equals(usual)) {
            Files.deleteIfExists(socket.getParent());
        }
    }

    /** A crash can leave the pointer empty. */
    private static boolean isPointer(String content) {
        return content.isEmpty() || content.endsWith("/" + NAME);
    }

    @Override
    public String toString() {
        return socket.toString();
    }
}
