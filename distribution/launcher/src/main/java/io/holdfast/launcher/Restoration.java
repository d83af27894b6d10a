package io.holdfast.launcher;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Other contents for a data folder, put together beside the present ones. When they are complete one rename decides; what follows is
 * done again from its beginning if a crash cuts it off, before anybody uses the folder. So there are the old contents or the new ones.
 *
 * <pre>
 * restore.new ── commit ──► restore.ready      old pieces ──► replaced-&lt;time&gt;, then the new ones from restore.ready
 * </pre>
 */
final class Restoration {
    /** Names the backup whose content is still to be restored. The bundle {@code transfer} removes it. */
    static final String CONTENT_SOURCE = "restore.content";
    /** What a data folder's contents are; the rest can be made again, or is the daemon's. */
    static final List<String> PIECES = List.of("service.json", "identity.json", "peerstore", "state", "tracker", "copies", "raft",
            DataFolder.RAFT_LOCATION,
            CONTENT_SOURCE);
    static final String NEW = "restore.new";
    static final String READY = "restore.ready";
    /** In what is ready: the folder for what was there, then what that is, a line each. */
    static final String PLAN = "plan";
    /** The entries that a restore and its node create in {@link #NEW}. A folder with other entries is not ours. */
    private static final Pattern STAGED = Pattern.compile(String.join("|", PIECES)
            + "|plan|blocks|cache|deploy|former-pinsets|transfers|cluster\\.lock|console\\.(sock|path)"
            + "|identity\\.json\\.new|\\.holdfast-.*");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    private final Path data;

    Restoration(Path data) {
        this.data = data;
    }

    /** What the folder has that would be replaced. */
    List<String> there() {
        return PIECES.stream().filter(p -> exists(data.resolve(p))).toList();
    }

    /** Begins with these files of the operator's. @return the folder to go on in */
    Path begin(Path files) throws IOException {
        Path folder = data.resolve(NEW);
        for (Path needed : List.of(folder, data.resolve(READY))) {
            if (exists(needed)) {
                throw new IOException("restore: found " + needed + ", which no restore created, expected nothing there: move it away");
            }
        }
        Files.createDirectory(folder);
        for (String piece : PIECES) {
            if (Files.isRegularFile(files.resolve(piece))) {
                Path copy = Files.copy(files.resolve(piece), folder.resolve(piece), StandardCopyOption.COPY_ATTRIBUTES);
                try (FileChannel c = FileChannel.open(copy, StandardOpenOption.READ)) {
                    c.force(true);
                }
            }
        }
        return folder;
    }

    /** Records, as a part of the new contents, that the content of this backup must follow. */
    void expectContent(Path backup) throws IOException {
        Files.writeString(data.resolve(NEW).resolve(CONTENT_SOURCE), backup.toUri().toASCIIString(), StandardOpenOption.CREATE_NEW,
                StandardOpenOption.SYNC);
    }

    /** Whether a restore of this backup has been committed, and has not finished its content. */
    boolean lacksContentOf(Path backup) throws IOException {
        Path source = data.resolve(CONTENT_SOURCE);
        return Files.isRegularFile(source) && Files.readString(source).equals(backup.toUri().toASCIIString());
    }

    void giveUp() throws IOException {
        discardStaged(data);
    }

    /** From now on these are the contents. @return where the old ones are */
    Path commit() throws IOException {
        Path fresh = data.resolve(NEW);
        try (Stream<Path> made = Files.list(fresh)) {
            for (Path path : made.toList()) {
                if (!PIECES.contains(path.getFileName().toString())) {
                    WorkFolders.delete(path);
                }
            }
        }
        String aside = asideName();
        String plan = aside + "\n" + String.join("\n", there()) + "\n";
        Files.writeString(fresh.resolve(PLAN), plan);
        try (FileChannel c = FileChannel.open(fresh.resolve(PLAN), StandardOpenOption.READ)) {
            c.force(true);
        }
        force(fresh);
        rename(fresh, data.resolve(READY));
        finish(data);
        return data.resolve(aside);
    }

    /** Puts these pieces of a data folder aside, as far as they are there; durable on return. @return where they are */
    static Path aside(Path data, List<String> pieces) throws IOException {
        Path aside = Files.createDirectories(data.resolve(asideName()));
        for (String piece : pieces) {
            if (exists(data.resolve(piece))) {
                rename(data.resolve(piece), aside.resolve(piece));
            }
        }
        return aside;
    }

    private static String asideName() {
        return "replaced-" + TIME.format(Instant.now());
    }

    /** Does what has been decided and not been done, and removes what has not been decided. */
    static void finish(Path data) throws IOException {
        // it may be as large as the pinset, and has the private key
        discardStaged(data);
        Path ready = data.resolve(READY);
        if (!exists(ready)) {
            return;
        }
        if (isPlan(ready.resolve(PLAN))) {
            List<String> plan = Files.readAllLines(ready.resolve(PLAN), StandardCharsets.UTF_8);
            Path aside = data.resolve(plan.get(0));
            for (String piece : plan.subList(1, plan.size())) {
                // once one is aside, what has its name is the new one
                if (!piece.isEmpty() && !exists(aside.resolve(piece))) {
                    Files.createDirectories(aside);
                    rename(data.resolve(piece), aside.resolve(piece));
                }
            }
            for (String piece : PIECES) {
                if (exists(ready.resolve(piece))) {
                    rename(ready.resolve(piece), data.resolve(piece));
                }
            }
            Files.delete(ready.resolve(PLAN));
        }
        if (WorkFolders.isEmpty(ready)) {
            Files.delete(ready);
        }
        force(data);
    }

    private static boolean isPlan(Path file) throws IOException {
        return Files.isRegularFile(file) && Files.readString(file, StandardCharsets.ISO_8859_1).startsWith("replaced-");
    }

    private static void discardStaged(Path data) throws IOException {
        if (WorkFolders.holdsOnly(data.resolve(NEW), STAGED)) {
            WorkFolders.delete(data.resolve(NEW));
        }
    }

    /** A broken link counts too, because a rename would replace it. */
    private static boolean exists(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    /** Durable on return. */
    private static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        force(to.getParent());
        force(from.getParent());
    }

    static void force(Path folder) throws IOException {
        try (FileChannel c = FileChannel.open(folder, StandardOpenOption.READ)) {
            c.force(true);
        }
    }
}
