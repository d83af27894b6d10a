package io.holdfast.console.internal;

import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.Checkpoint;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What it takes to have this node again, as a folder: a checkpoint of the State in {@code state/}, and in {@code node/} the files of the
 * operator, listed in the same way. The folder has its name when all of it is there and durable, and not before.
 */
final class Backup {
    /** What {@code node/} is. */
    static final String KIND = "holdfast-node/1";
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final List<String> FILES = List.of("service.json", "identity.json", "peerstore");

    private final Part<State> state;
    private final Parts parts;
    private final Path data;

    Backup(Parts parts, Path data) {
        this.parts = parts;
        this.data = data;
        state = parts.part(State.class);
    }

    /**
     * Writes a backup.
     *
     * @param folder     absent or empty; its parent is created
     * @param isPortable whether the checkpoint has the form that every State reads, instead of the quicker form of its own database
     */
    Checkpoint write(Path folder, boolean isPortable) throws IOException {
        // one at a time, or a backup would mistake another backup's folder for a leftover
        synchronized (Backup.class) {
            Waiting.checkCancelled();
            if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS) && !isEmptyFolder(folder)) {
                throw new CommandException("backup: found " + folder + ", expected a folder that is empty or not there yet");
            }
            if (!Files.isDirectory(folder.getParent())) {
                Files.createDirectories(folder.getParent());
            }
            String prefix = folder.getFileName() + ".holdfast-";
            removeLeftovers(folder.getParent(), prefix);
            return write(folder.resolveSibling(prefix + UUID.randomUUID() + ".part"), folder, isPortable);
        }
    }

    /** Removes the unfinished backups that a killed node left for the same target. */
    private static void removeLeftovers(Path parent, String prefix) throws IOException {
        String names = Pattern.quote(prefix) + "[0-9a-f-]{36}\\.part";
        if (!Files.isReadable(parent)) {
            return;
        }
        try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(parent, p -> p.getFileName().toString().matches(names))) {
            for (Path leftover : leftovers) {
                Folders.delete(leftover);
            }
        }
    }

    private Checkpoint write(Path part, Path folder, boolean isPortable) throws IOException {
        Files.createDirectory(part, ownerOnly());
        boolean whole = false;
        try {
            Checkpoint made = state.get(s -> s.checkpoint(part.resolve("state"), isPortable));
            files(part.resolve("node"));
            force(part);
            Waiting.checkCancelled();
            Files.move(part, folder, StandardCopyOption.ATOMIC_MOVE);
            Folders.force(folder.toAbsolutePath().getParent());
            whole = true;
            return made;
        } finally {
            if (!whole) {
                Folders.delete(part);
            }
        }
    }

    private static boolean isEmptyFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.findAny().isEmpty();
        }
    }

    private static FileAttribute<?>[] ownerOnly() {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))}
                : new FileAttribute<?>[0];
    }

    private void files(Path to) throws IOException {
        Files.createDirectories(Checkpoint.files(to));
        for (String name : FILES) {
            if (Files.exists(data.resolve(name))) {
                Files.copy(data.resolve(name), Checkpoint.files(to).resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Checkpoint.seal(to, KIND, 0, 0);
    }

    /**
     * Makes the State of this node, which must be empty, what a backup holds; the backup stays as it is. The operator's files must be in
     * place: they are only compared.
     */
    Checkpoint restore(Path folder) throws IOException {
        Checkpoint node = Checkpoint.read(folder.resolve("node"));
        if (!node.kind().equals(KIND)) {
            throw new CommandException("restore: found " + folder.resolve("node") + " of kind " + node.kind() + ", expected " + KIND);
        }
        for (Checkpoint.Entry file : node.files()) {
            compare(file, data.resolve(file.name()));
        }
        Checkpoint wanted = Checkpoint.read(folder.resolve("state"));
        Path copy = data.resolve("cache").resolve("restore");
        copy(folder.resolve("state"), wanted, copy);
        if (!wanted.kind().equals(Checkpoint.PORTABLE)) {
            String variant = wanted.kind().substring(0, Math.max(0, wanted.kind().indexOf('/')));
            new Waiting(PATIENCE).of(parts.use("state", variant));
        }
        state.get(s -> {
            if (s.position() != 0 || s.count() != 0) {
                throw new CommandException("restore: found " + s.count() + " pins in the state, expected none");
            }
            s.stage(copy);
            s.install(() -> { });
            return null;
        });
        Folders.delete(copy);
        return wanted;
    }

    private static void copy(Path from, Checkpoint list, Path to) throws IOException {
        Folders.delete(to);
        Files.createDirectories(Checkpoint.files(to));
        for (Checkpoint.Entry file : list.files()) {
            Path copy = Files.copy(Checkpoint.files(from).resolve(file.name()), Checkpoint.files(to).resolve(file.name()));
            compare(file, copy);
        }
        list.write(to);
        force(to);
    }

    private static void compare(Checkpoint.Entry expected, Path file) throws IOException {
        long length = Files.size(file);
        int sum = Checkpoint.sum(file);
        if (length != expected.length() || sum != expected.crc()) {
            throw new CommandException(String.format("restore: found %d bytes with checksum %08x in %s, expected %d with %08x: the backup is damaged",
                    length, sum, file.getFileName(), expected.length(), expected.crc()));
        }
    }

    /** Makes all that is in this folder durable. */
    private static void force(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : (Iterable<Path>) all::iterator) {
                if (Files.isDirectory(path)) {
                    Folders.force(path);
                } else {
                    try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
                        file.force(true);
                    }
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
