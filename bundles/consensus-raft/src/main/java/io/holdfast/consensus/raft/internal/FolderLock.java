package io.holdfast.consensus.raft.internal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a folder to one raft at a time. A raft that was stopped may still be ending in the background when the next one begins. The lock
 * is the system's, so it holds also when the bundle was updated in between.
 */
@NullMarked
final class FolderLock implements AutoCloseable {
    static final String FILE = "lock";
    private static final long LOOK_MILLIS = 25;

    private final FileChannel channel;

    private FolderLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Takes this folder, which is made if it is not there.
     *
     * @param wait for the one that has it
     * @throws IOException if it still has it then
     */
    static FolderLock take(Path folder, Duration wait) throws IOException {
        Path file = Files.createDirectories(folder).resolve(FILE);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            long begun = System.nanoTime();
            while (tryLock(channel) == null) {
                if (System.nanoTime() - begun > wait.toNanos()) {
                    throw new IOException("the last raft in " + folder + " has not ended within " + wait.toSeconds() + " s");
                }
                Thread.sleep(LOOK_MILLIS);
            }
            return new FolderLock(channel);
        } catch (InterruptedException e) {
            channel.close();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the last raft in " + folder + " to end", e);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            // within this process
            return null;
        }
    }

    /** Lets it go; idempotent. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}
