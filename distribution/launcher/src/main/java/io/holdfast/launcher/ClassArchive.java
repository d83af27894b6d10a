package io.holdfast.launcher;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The class archive (AppCDS) of this distribution and JDK. It lies beside those of others in a folder that the start script has chosen. The
 * file {@code .key} beside it says what it was made from; an archive without one is not used.
 */
final class ClassArchive {
    /** The names that the start script gives to an archive, its key, and the folder in which it is made. */
    private static final Pattern NAMES = Pattern.compile("classes-\\d+\\.\\d+\\.\\d+.*-\\d.*\\.jsa(\\.key|\\.\\d+)?");
    private static final String KEY = ".key";

    private final Path file;
    private final Home home;

    ClassArchive(Path file, Home home) {
        this.file = file;
        this.home = home;
    }

    Path file() {
        return file;
    }

    /** Whether the archive is whole and fits this distribution and this JVM. */
    boolean isCurrent() throws IOException {
        Path key = key(file);
        return Files.exists(file) && Files.exists(key) && Files.readString(key).equals(Files.size(file) + wanted());
    }

    /** Takes the right to make an archive, which one process of this user has at a time; null when another has it. */
    FileChannel tryLock() throws IOException {
        FileChannel channel = FileChannel.open(file.resolveSibling("making.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock();
        if (lock == null) {
            channel.close();
            return null;
        }
        return channel;
    }

    /** Lets later starts use an archive that was just made. */
    void publish() throws IOException {
        // a JVM that is given a cut-off archive crashes, so a power failure must not leave one
        try (FileChannel channel = FileChannel.open(file)) {
            channel.force(true);
        }
        // its size comes first: the start script reads it
        Files.writeString(key(file), Files.size(file) + wanted());
    }

    /** What an archive depends on: a line each, behind its size. */
    private String wanted() throws IOException {
        StringBuilder key = new StringBuilder("\n").append(home.root()).append('\n').append(Home.VERSION).append('\n')
                .append(Runtime.version()).append('\n');
        List<Path> files = new ArrayList<>(bundles());
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            files.add(Path.of(entry));
        }
        for (Path path : files) {
            key.append(path.getFileName()).append(' ').append(Files.size(path)).append(' ')
                    .append(Files.getLastModifiedTime(path).toMillis()).append('\n');
        }
        return key.toString();
    }

    private List<Path> bundles() throws IOException {
        try {
            return home.bundles();
        } catch (StartException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Removes the archives that this one replaces: of distributions that are gone, of older versions, and of older JDKs at the same place.
     * Also removes what is left of a run if all its processes were killed. Only for the owner of the lock.
     */
    void removeReplaced() throws IOException {
        String name = file.getFileName().toString();
        String place = name.substring(name.lastIndexOf('-'));
        for (Path other : archives(file.getParent())) {
            boolean own = other.equals(file) || other.equals(key(file));
            if (!own && (Files.isDirectory(other) || other.toString().contains(place) || isReplaced(other))) {
                WorkFolders.delete(other);
            }
        }
    }

    private boolean isReplaced(Path other) throws IOException {
        Path key = other.toString().endsWith(KEY) ? other : key(other);
        List<String> lines = Files.exists(key) ? Files.readAllLines(key) : List.of();
        return lines.size() < 3 || Files.notExists(Path.of(lines.get(1))) || isOlder(lines.get(2));
    }

    private static boolean isOlder(String version) {
        try {
            return Version.parse(version).compareTo(Version.parse(Home.VERSION)) < 0;
        } catch (IllegalArgumentException e) {
            return true;
        }
    }

    /** Removes the archives that earlier versions kept in the cache of each data folder. */
    void removeOthersFrom(Path cache) throws IOException {
        for (Path old : archives(cache)) {
            if (!old.equals(file) && !old.equals(key(file))) {
                WorkFolders.delete(old);
            }
        }
        if (Files.exists(cache.resolve("training/cluster.lock"))) {
            WorkFolders.delete(cache.resolve("training"));
        }
    }

    private static List<Path> archives(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(f -> NAMES.matcher(f.getFileName().toString()).matches()).toList();
        }
    }

    private static Path key(Path archive) {
        return archive.resolveSibling(archive.getFileName() + KEY);
    }
}
