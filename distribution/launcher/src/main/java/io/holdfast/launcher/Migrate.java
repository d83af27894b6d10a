package io.holdfast.launcher;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** {@code migrate}: a new data folder with what an ipfs-cluster-service has in its own. */
final class Migrate {
    private static final String COMMAND = "io.holdfast.config.MigrateCommand";

    private final Home home;
    private final CommandLine line;
    private boolean plans;
    private String join = "";
    private Path old;

    private Migrate(Home home, CommandLine line) {
        this.home = home;
        this.line = line;
    }

    static int run(Home home, CommandLine line) throws UsageException, StartException, IOException {
        Migrate migrate = new Migrate(home, line);
        migrate.options();
        if (Files.isDirectory(line.data()) && Files.isSameFile(migrate.old, line.data())) {
            throw new UsageException(
                    "migrate: found the old folder as the new one, " + line.data() + ", expected another: name it with --config");
        }
        try (Bundles bundles = Bundles.of(home)) {
            return migrate.run(bundles);
        }
    }

    private void options() throws UsageException {
        Deque<String> words = new ArrayDeque<>(line.rest());
        while (!words.isEmpty()) {
            String word = words.remove();
            switch (word) {
                case "--dry-run", "-n" -> plans = true;
                case "--join" -> join = words.isEmpty() ? "" : words.remove();
                default -> {
                    if (old != null || word.startsWith("-")) {
                        throw new UsageException("migrate: unexpected word: " + word);
                    }
                    old = Path.of(word).toAbsolutePath().normalize();
                }
            }
            if (word.equals("--join") && !join.contains("/p2p/")) {
                throw new UsageException("migrate: --join: found " + (join.isEmpty() ? "nothing" : join)
                        + ", expected the address of a peer that was migrated before, with /p2p/ at its end");
            }
        }
        if (old == null) {
            throw new UsageException("migrate: found no folder, expected the data folder of an ipfs-cluster-service");
        }
    }

    private int run(Bundles bundles) throws StartException, IOException {
        try {
            Class<?> type = bundles.load(COMMAND);
            Object command = type.getConstructor(Path.class, Path.class, Map.class, PrintStream.class, PrintStream.class)
                    .newInstance(old, line.data(), System.getenv(), System.out, System.err);
            if (plans) {
                return status(type.getMethod("prepare", boolean.class, boolean.class).invoke(command, !join.isEmpty(), true));
            }
            try (DataFolder data = DataFolder.open(line.data())) {
                boolean done = (boolean) type.getMethod("prepare", boolean.class, boolean.class).invoke(command, !join.isEmpty(), false)
                        && imported(data, type, command);
                if (done && !join.isEmpty()) {
                    Refetch.join(data.root(), List.of(join.split(",")));
                }
                return status(done && (boolean) type.getMethod("finish").invoke(command));
            }
        } catch (InvocationTargetException e) {
            throw new StartException("migrate failed: " + e.getCause(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new StartException("this distribution has no " + COMMAND + ": " + e.getMessage(), e);
        }
    }

    private boolean imported(DataFolder data, Class<?> type, Object command)
            throws StartException, IOException, ReflectiveOperationException {
        Path pins = (Path) type.getMethod("pins").invoke(command);
        if (!Files.exists(pins)) {
            return true;
        }
        Path exported = pins.resolveSibling("exported.json");
        try (PrintStream to = new PrintStream(exported.toFile(), StandardCharsets.UTF_8)) {
            if (Offline.alone(home, data, Node.Scope.PINSET, line.logLevel(), "import " + ConsoleText.path(pins) + "; export", to,
                    System.err) != 0) {
                return false;
            }
        }
        boolean same = (boolean) type.getMethod("compare", Path.class).invoke(command, exported);
        Files.delete(exported);
        return same;
    }

    private static int status(Object done) {
        return Boolean.TRUE.equals(done) ? 0 : 1;
    }
}
