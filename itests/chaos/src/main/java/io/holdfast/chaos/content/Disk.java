package io.holdfast.chaos.content;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** An ext4 file system in an image file, which can fill up and lose power. */
final class Disk {
    private static final String SIZE = "400M";
    /** {@code EXT4_IOC_SHUTDOWN} with {@code EXT4_GOING_FLAGS_NOLOGFLUSH}: ext4 stops at once, and writes neither data nor journal. */
    private static final String SHUTDOWN = "open(my $d, '<', $ARGV[0]) or die $!; my $flags = pack('L', 2); "
            + "ioctl($d, 0x8004587d, $flags) or die $!";
    private static final long LAST_BYTES = 4 << 20;

    final Path folder;
    private final Path image;

    /** Creates and mounts an empty file system at this folder. Its image lies beside the folder. */
    Disk(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        image = folder.resolveSibling(folder.getFileName() + ".img");
        Commands.run("truncate", "-s", SIZE, image);
        Commands.run("mkfs.ext4", "-q", "-m", "0", "-b", "4096", "-O", "^resize_inode", image);
        mount();
    }

    /** Makes all writes so far durable. */
    void sync() {
        Commands.run("sync", "-f", folder);
    }

    /** Drops all writes that are neither synced nor written back. Until {@link #remount}, each access fails. */
    void cutPower() {
        Commands.run("perl", "-e", SHUTDOWN, folder);
    }

    /** Replays the journal, as a boot does. No process may use the disk. */
    void remount() {
        unmount();
        mount();
    }

    /** Takes all free space. */
    void fill() throws IOException {
        Commands.run("fallocate", "-l", Math.max(1, Files.getFileStore(folder).getUsableSpace() - LAST_BYTES), filler());
        try (OutputStream out = Files.newOutputStream(filler(), StandardOpenOption.APPEND)) {
            while (true) {
                out.write(new byte[4096]);
            }
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).contains("No space left")) {
                throw e;
            }
        }
    }

    void free() throws IOException {
        Files.delete(filler());
        // ext4 reuses freed blocks only after a commit of its journal
        sync();
    }

    /** Unmounts the disk and deletes its image. */
    void discard() throws IOException {
        unmount();
        Files.delete(image);
        Files.delete(folder);
    }

    private Path filler() {
        return folder.resolve("filler");
    }

    private void mount() {
        Commands.run("mount", "-o", "loop", image, folder);
    }

    private void unmount() {
        Commands.run("umount", folder);
    }
}
