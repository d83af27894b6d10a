package io.holdfast.launcher;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The target of {@code state export}. It appears only when it is complete, and replaces only an empty file or an earlier export. */
@NullMarked
final class ExportFile implements AutoCloseable {
    /** How each exported pin begins. */
    private static final byte[] START = "{\"replication_factor_min\":".getBytes(StandardCharsets.US_ASCII);

    private final Path file;
    private final Path part;
    private final FileChannel channel;
    private final PrintStream out;

    ExportFile(Path target) throws IOException {
        requireReplaceable(target);
        file = Files.exists(target) ? target.toRealPath() : target;
        if (!Files.isDirectory(file.getParent()) || !Files.isWritable(file.getParent())) {
            throw new IOException("state export: found " + file + ", expected a file in a folder that exists and is writable");
        }
        part = file.resolveSibling(".holdfast-" + UUID.randomUUID() + ".part");
        // for Ctrl-C
        part.toFile().deleteOnExit();
        channel = FileChannel.open(part, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        out = new PrintStream(new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16), false, StandardCharsets.UTF_8);
    }

    PrintStream out() {
        return out;
    }

    /** Renames the temporary file to the target. */
    void commit() throws IOException {
        if (out.checkError()) {
            throw new IOException(file + " cannot be written");
        }
        channel.force(true);
        requireReplaceable(file);
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private static void requireReplaceable(Path file) throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !(Files.isRegularFile(file) && isExport(file))) {
            throw new IOException("state export: found " + file + ", which is not an export, expected a new file or an earlier export");
        }
    }

    private static boolean isExport(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] start = in.readNBytes(START.length);
            return start.length == 0 || Arrays.equals(start, START);
        }
    }

    @Override
    public void close() throws IOException {
        out.close();
        Files.deleteIfExists(part);
    }
}
