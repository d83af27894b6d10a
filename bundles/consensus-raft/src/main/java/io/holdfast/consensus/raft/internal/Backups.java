package io.holdfast.consensus.raft.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Puts the data of a peer that is no member any more aside, so that it can begin with nothing: {@code raft} becomes {@code raft.old.0},
 * that becomes {@code raft.old.1}, and so on, so many at most. Source: IPFS Cluster 1.1.6, consensus/raft/data_helper.go. Differs: what has
 * no snapshot is kept, too; of the data that goes nothing is shared with what stays.
 *
 * <p>Files that raft did not create stay where they are. The rotation skips a number whose folder holds such a file.
 */
final class Backups {
    private Backups() {
    }

    /**
     * Puts this folder aside, when it is there. When it fails on the way the folder is as it was, and it can be tried again.
     *
     * @param folder closed: nobody has files of it open
     * @param most   how many are kept, this one included; 0 = it is removed
     */
    static void putAside(Path folder, int most) throws IOException {
        if (Files.isSymbolicLink(folder)) {
            // the link stays, so the next log is on the same disk
            Path target = folder.toRealPath();
            putAside(target, most);
            Files.createDirectories(target);
            return;
        }
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (most <= 0) {
            remove(folder);
            return;
        }
        List<Path> slots = slots(folder).limit(most).toList();
        remove(slots.get(most - 1));
        // from the oldest on, so that none is in the way of another; a gap from an earlier attempt does not matter
        for (int i = most - 2; i >= 0; i--) {
            if (Files.exists(slots.get(i), LinkOption.NOFOLLOW_LINKS)) {
                Files.move(slots.get(i), slots.get(i + 1), StandardCopyOption.ATOMIC_MOVE);
            }
        }
        // the whole folder moves, because a crash must not leave half a log
        Files.move(folder, slots.get(0), StandardCopyOption.ATOMIC_MOVE);
        returnOtherFiles(slots.get(0), folder);
    }

    /** What was put aside last. */
    static Path latest(Path folder) throws IOException {
        return slots(Files.isSymbolicLink(folder) ? folder.toRealPath() : folder).findFirst().orElseThrow();
    }

    private static Stream<Path> slots(Path folder) {
        return Stream.iterate(0, n -> n + 1).map(n -> folder.resolveSibling(folder.getFileName() + ".old." + n)).filter(Backups::isUsable);
    }

    private static boolean isUsable(Path slot) {
        if (!Files.isDirectory(slot, LinkOption.NOFOLLOW_LINKS)) {
            return !Files.exists(slot, LinkOption.NOFOLLOW_LINKS);
        }
        try {
            return entries(slot).stream().allMatch(Backups::isOwn);
        } catch (IOException e) {
            // raft can read its own folders
            return false;
        }
    }

    private static void returnOtherFiles(Path aside, Path folder) throws IOException {
        List<Path> others = entries(aside).stream().filter(entry -> !isOwn(entry)).toList();
        if (!others.isEmpty()) {
            // creates an empty folder with the same permissions
            Files.copy(aside, folder, StandardCopyOption.COPY_ATTRIBUTES);
        }
        for (Path other : others) {
            Files.move(other, folder.resolve(other.getFileName()));
        }
    }

    private static void remove(Path folder) throws IOException {
        if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        for (Path entry : entries(folder)) {
            if (isOwn(entry)) {
                Files.delete(entry);
            }
        }
        if (entries(folder).isEmpty()) {
            Files.delete(folder);
        }
    }

    private static boolean isOwn(Path entry) {
        return !Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && RaftFolder.isOwnFile(entry.getFileName().toString());
    }

    private static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted(Comparator.reverseOrder()).toList();
        }
    }
}
