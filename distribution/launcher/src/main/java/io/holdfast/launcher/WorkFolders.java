package io.holdfast.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Recognizes and removes the folders that the launcher works in. */
@NullMarked
final class WorkFolders {
    private WorkFolders() {}

    /** Whether this is a folder, not a link, and each of its entries has one of these names. */
    static boolean holdsOnly(Path folder, Pattern names) throws IOException {
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.allMatch(entry -> names.matcher(entry.getFileName().toString()).matches());
        }
    }

    static boolean isEmpty(Path folder) throws IOException {
        return holdsOnly(folder, Pattern.compile(""));
    }

    /** Removes a folder and its content, if it exists. Follows no links. */
    static void delete(Path folder) throws IOException {
        if (Files.notExists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
