package io.holdfast.itest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A folder where nodes keep their class archives, so that none writes into the home of who runs the tests. */
public final class ClassArchives {
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static ClassArchives made;

    private final Path caches;

    /** @param caches what {@code XDG_CACHE_HOME} will be */
    public ClassArchives(Path caches) {
        this.caches = caches;
    }

    /** Returns a cache that holds an archive. All nodes of this JVM share it, and it is removed when the JVM exits. */
    public static synchronized ClassArchives made() {
        if (made == null) {
            try {
                Path folder = Distribution.temporary("holdfast-caches");
                ClassArchives archives = new ClassArchives(folder);
                try (RunningNode node = Distribution.get().start(folder.resolve("data"), archives.with(Map.of()))) {
                    archives.await();
                    node.stop();
                }
                made = archives;
            } catch (IOException e) {
                throw new AssertionError("cannot make a folder for class archives", e);
            }
        }
        return made;
    }

    /** This environment for a node that uses the archive, and makes it at once when there is none, however busy the machine is. */
    public Map<String, String> with(Map<String, String> env) {
        Map<String, String> all = new HashMap<>(env);
        all.put("HOLDFAST_CDS", "auto");
        all.put("XDG_CACHE_HOME", caches.toString());
        all.put("HOLDFAST_JAVA_OPTS",
                "-Dholdfast.archive.pause=1 -Dholdfast.archive.busy=1000 -Dholdfast.archive.nice=0 -Dholdfast.archive.limit=" + limit());
        return all;
    }

    /** Seconds. With 2 the first archive is given up, and the next attempt has more time. */
    private static int limit() {
        return Integer.getInteger("holdfast.archive.limit", 600);
    }

    /** Waits until a node has made the archive. */
    public void await() {
        Eventually.eventually("a class archive in " + caches, PATIENCE,
                () -> files().stream().anyMatch(f -> f.toString().endsWith(".jsa.key")));
    }

    /** The archive that a node has made. */
    Path archive() {
        try {
            return files().stream().filter(f -> f.toString().endsWith(".jsa")).findFirst().orElseThrow();
        } catch (IOException e) {
            throw new AssertionError("cannot list " + caches, e);
        }
    }

    /** What there is, archives and others. */
    public List<Path> files() throws IOException {
        Path folder = caches.resolve("holdfast");
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }
}
