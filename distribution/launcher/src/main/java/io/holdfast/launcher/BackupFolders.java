package io.holdfast.launcher;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the backup that {@code restore} reads. docs/formats.md describes the folders. */
@NullMarked
final class BackupFolders {
    private static final String MARKER = "holdfast-backup";
    private static final String FORMAT_PREFIX = "holdfast backup ";

    private BackupFolders() {}

    /** Returns the newest backup in a folder of {@code backup --content}, or else the folder itself. */
    static Path choose(Path folder) throws StartException, IOException {
        Path backup = Files.isRegularFile(folder.resolve(MARKER)) ? newest(folder) : folder;
        if (!Files.isDirectory(backup.resolve("state")) || !Files.isDirectory(backup.resolve("node"))) {
            throw new StartException("restore: " + backup + " is no backup: expected the folders state and node in it");
        }
        if (hasContent(backup)) {
            checkFormat(backup.toRealPath().resolveSibling(MARKER));
        }
        return backup;
    }

    /** Goes by the name too, so that a lost list of CAR files does not turn a backup into one without content. */
    static boolean hasContent(Path backup) {
        return Files.isRegularFile(backup.resolve("content")) || (isNumbered(backup) && Files.exists(backup.resolveSibling(MARKER)));
    }

    private static boolean isNumbered(Path backup) {
        return String.valueOf(backup.getFileName()).matches("\\d{6,9}-\\d{8}T\\d{6}Z");
    }

    private static Path newest(Path folder) throws StartException, IOException {
        checkFormat(folder.resolve(MARKER));
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(BackupFolders::isNumbered).max(Comparator.naturalOrder())
                    .orElseThrow(() -> new StartException("restore: found no finished backup in " + folder + ", expected at least one"));
        }
    }

    /** A missing or damaged marker does not stop a restore, because every other file has its own checksum. */
    private static void checkFormat(Path marker) throws StartException, IOException {
        String found =
                Files.isRegularFile(marker) ? Files.readString(marker, StandardCharsets.ISO_8859_1).lines().findFirst().orElse("") : "";
        if (found.matches(FORMAT_PREFIX + "\\d+") && !found.equals(FORMAT_PREFIX + 1)) {
            throw new StartException("restore: " + marker + " has format " + found.substring(FORMAT_PREFIX.length())
                    + ", this version of Holdfast reads 1: use the version that wrote it");
        }
    }
}
