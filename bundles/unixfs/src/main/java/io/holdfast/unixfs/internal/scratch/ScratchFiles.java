package io.holdfast.unixfs.internal.scratch;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.NullMarked;

/** Opens temporary files in the folder that the system property {@code holdfast.scratch} names, or else in {@code java.io.tmpdir}. */
@NullMarked
public final class ScratchFiles {
    private ScratchFiles() {}

    public static Path folder() {
        return Path.of(System.getProperty("holdfast.scratch", System.getProperty("java.io.tmpdir")));
    }

    /** Opens an empty file. On Unix, the JDK unlinks it at once, so a killed process leaves nothing behind. */
    public static FileChannel open() throws IOException {
        return FileChannel.open(Files.createTempFile(existingFolder(), "holdfast-scratch-", null), StandardOpenOption.READ,
                StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }

    static long freeBytes() throws IOException {
        return existingFolder().toFile().getUsableSpace();
    }

    /** An operator may delete the cache at any time. */
    private static Path existingFolder() throws IOException {
        Path folder = folder();
        return Files.isDirectory(folder) ? folder : Files.createDirectories(folder);
    }
}
