package io.holdfast.transfer.internal.backup;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.store.Folders;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A folder of backups with content, locked for one writer. The writer only adds files, and deletes only its own temporary ones.
 *
 * <pre>
 * holdfast-backup             the format
 * lock
 * blocks/000001-&lt;random&gt;.car  shared by all backups, each with a .index
 * 000001-&lt;time&gt;/              one backup: state/, node/, and the list of CAR files in content
 * unfinished-&lt;random&gt;…        temporary
 * </pre>
 */
final class BackupFolder implements AutoCloseable {
    static final String CAR_LIST = "content";
    private static final String MARKER = "holdfast-backup";
    private static final String FORMAT_PREFIX = "holdfast backup ";
    private static final String FORMAT = FORMAT_PREFIX + "1";
    private static final String BLOCKS = "blocks";
    private static final String UUID_TEXT = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final Pattern TEMPORARY = Pattern.compile("unfinished-" + UUID_TEXT + "(\\.holdfast-" + UUID_TEXT + "\\.part)?");
    private static final Pattern BACKUP = Pattern.compile("\\d{6,9}-\\d{8}T\\d{6}Z");
    private static final Pattern CAR_OR_INDEX = Pattern.compile("\\d{6,9}-[0-9a-f]{8}\\.(car|index)");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    /** Closing any channel of a file drops the process's lock on it, so this process must not open a locked file again. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private final Path root;
    private final FileChannel lock;
    private long lastCar;

    private BackupFolder(Path root, FileChannel lock) {
        this.root = root;
        this.lock = lock;
    }

    /** Creates the folder if it is absent or empty. */
    static BackupFolder lock(Path folder) throws IOException {
        Path root = create(folder).toRealPath();
        if (!LOCKED.add(root)) {
            throw inUse(root);
        }
        BackupFolder locked = null;
        try {
            locked = new BackupFolder(root, lockFile(root));
        } finally {
            if (locked == null) {
                LOCKED.remove(root);
            }
        }
        return locked;
    }

    private static FileChannel lockFile(Path root) throws IOException {
        FileChannel file = FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean isLocked = false;
        try {
            isLocked = file.tryLock() != null;
        } catch (OverlappingFileLockException expected) {
            // an earlier version of this bundle still writes
        } finally {
            if (!isLocked) {
                file.close();
            }
        }
        if (!isLocked) {
            throw inUse(root);
        }
        return file;
    }

    private static ClusterException inUse(Path root) {
        return new ClusterException.Refused("another backup is writing into " + root);
    }

    private static Path create(Path root) throws IOException {
        if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectories(root.getParent());
            createPrivate(root);
        }
        Path marker = root.resolve(MARKER);
        // a full disk or a crash may have left an empty marker
        if (!Files.isRegularFile(marker) || Files.size(marker) == 0) {
            if (!Files.isDirectory(root) || !names(root, Pattern.compile("(?s)(?!(lost\\+found|" + MARKER + ")$).*")).isEmpty()) {
                throw new ClusterException.Invalid(
                        "found " + root + ", expected a folder that is empty, absent, or written by backup --content");
            }
            Files.writeString(marker, FORMAT + "\n", StandardOpenOption.CREATE, StandardOpenOption.SYNC);
            Folders.force(root.getParent());
        }
        String format = readFormat(root);
        if (!format.equals(FORMAT)) {
            throw new ClusterException.Invalid("found '" + format + "' in " + marker + ", expected '" + FORMAT + "'");
        }
        return root;
    }

    private static void createPrivate(Path folder) throws IOException {
        if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectory(folder);
        }
    }

    /** Returns the first line of the marker, or "" if there is none. Refuses a newer format. */
    private static String readFormat(Path root) throws IOException {
        Path marker = root.resolve(MARKER);
        if (!Files.isRegularFile(marker)) {
            return "";
        }
        try (FileChannel file = FileChannel.open(marker)) {
            String found = StandardCharsets.ISO_8859_1.decode(CarIndex.readAt(file, 0, 40)).toString().lines().findFirst().orElse("");
            if (found.matches(FORMAT_PREFIX + "\\d+") && !found.equals(FORMAT)) {
                throw new ClusterException.Invalid(marker + " has format " + found.substring(FORMAT_PREFIX.length())
                        + ", this version of Holdfast reads 1: use the version that wrote it");
            }
            return found;
        }
    }

    /** Returns the newest backup in this folder, or the folder itself if it is one backup. Tolerates a damaged marker. */
    static Path find(Path folder) throws IOException {
        if (Files.isRegularFile(folder.resolve(CAR_LIST)) || BACKUP.matcher(String.valueOf(folder.getFileName())).matches()) {
            Path backup = folder.toRealPath();
            readFormat(rootOf(backup));
            return backup;
        }
        if (!Files.isRegularFile(folder.resolve(MARKER))) {
            throw new ClusterException.Invalid("found no content in " + folder + ", expected a folder that backup --content has written");
        }
        readFormat(folder);
        List<String> backups = names(folder, BACKUP);
        if (backups.isEmpty()) {
            throw new ClusterException.Invalid("found no finished backup in " + folder + ", expected at least one");
        }
        return folder.resolve(backups.get(backups.size() - 1));
    }

    static Path rootOf(Path backup) {
        return Objects.requireNonNullElse(backup.getParent(), backup);
    }

    /** The CAR files, oldest first. Includes missing ones whose index remains. */
    static List<Path> cars(Path root) throws IOException {
        Path blocks = root.resolve(BLOCKS);
        return !Files.isDirectory(blocks) ? List.of()
                : names(blocks, CAR_OR_INDEX).stream().map(name -> name.replace(".index", ".car")).distinct().map(blocks::resolve).toList();
    }

    static Path indexOf(Path car) {
        return car.resolveSibling(car.getFileName().toString().replace(".car", ".index"));
    }

    /** The CAR files that existed when this backup was finished. */
    static List<Path> listedCars(Path backup) throws IOException {
        if (!Files.isRegularFile(backup.resolve(CAR_LIST))) {
            return List.of();
        }
        try (Stream<String> lines = Files.lines(backup.resolve(CAR_LIST), StandardCharsets.ISO_8859_1)) {
            return lines.filter(CAR_OR_INDEX.asMatchPredicate()).map(backup.resolveSibling(BLOCKS)::resolve).toList();
        }
    }

    private static List<String> names(Path folder, Pattern pattern) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).filter(pattern.asMatchPredicate()).sorted().toList();
        }
    }

    private static long lastNumber(Path folder, Pattern pattern) throws IOException {
        return names(folder, pattern).stream().mapToLong(name -> Long.parseLong(name.substring(0, name.indexOf('-')))).max().orElse(0);
    }

    Path root() {
        return root;
    }

    /** Removes what a killed backup has left, and creates the folder of the blocks. */
    void prepare() throws IOException {
        deleteTemporary();
        if (!Files.isDirectory(root.resolve(BLOCKS))) {
            createPrivate(root.resolve(BLOCKS));
        }
        Folders.force(root);
        lastCar = lastNumber(root.resolve(BLOCKS), CAR_OR_INDEX);
    }

    /** A new name for a file or folder that {@link #close} deletes. */
    Path temporary() {
        return root.resolve("unfinished-" + UUID.randomUUID());
    }

    /** The random part keeps a new file from taking the name of a lost one. */
    Path newCar() {
        return root.resolve(BLOCKS).resolve(String.format(Locale.ROOT, "%06d-%.8s.car", ++lastCar, UUID.randomUUID()));
    }

    /** Makes this temporary folder the newest backup, and returns its path. */
    Path commit(Path unfinished, Instant time) throws IOException {
        List<String> cars = cars(root).stream().filter(Files::exists).map(car -> car.getFileName().toString()).toList();
        Files.writeString(unfinished.resolve(CAR_LIST), String.join("\n", cars) + "\n", StandardOpenOption.CREATE_NEW,
                StandardOpenOption.SYNC);
        Folders.force(unfinished);
        Path backup = root.resolve(String.format(Locale.ROOT, "%06d-%s", lastNumber(root, BACKUP) + 1, TIME.format(time)));
        Files.move(unfinished, backup);
        Folders.force(root);
        return backup;
    }

    private void deleteTemporary() throws IOException {
        for (String name : names(root, TEMPORARY)) {
            Folders.delete(root.resolve(name));
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            deleteTemporary();
        } finally {
            LOCKED.remove(root);
        }
    }
}
