package io.holdfast.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** {@code state export|import|cleanup|refetch}. */
final class StateCommand {
    private static final String PROMPT = "holdfast.prompt";

    private final Home home;
    private final CommandLine line;
    private final Deque<String> words;

    private StateCommand(Home home, CommandLine line) {
        this.home = home;
        this.line = line;
        words = new ArrayDeque<>(line.rest());
    }

    static int run(Home home, CommandLine line) throws UsageException, StartException, IOException {
        StateCommand command = new StateCommand(home, line);
        String what = command.words.isEmpty() ? "" : command.words.remove();
        return switch (what) {
            case "export" -> command.export();
            case "import" -> command.imported();
            case "cleanup" -> command.cleanup();
            case "refetch" -> command.refetch();
            default -> throw new UsageException("state: found " + (what.isEmpty() ? "nothing" : what)
                    + ", expected export, import, cleanup or refetch");
        };
    }

    private int export() throws UsageException, StartException, IOException {
        Path file = null;
        while (!words.isEmpty()) {
            String word = words.remove();
            file = switch (word) {
                case "-f", "--file" -> Path.of(value(word)).toAbsolutePath();
                default -> throw unknown("export", word);
            };
        }
        String command = "export" + Offline.progress();
        return file == null ? Offline.run(home, line, command, System.out, System.err) : toFile(command, file);
    }

    /** All of it or nothing: a file that is cut off would import as a smaller pinset. */
    private int toFile(String command, Path file) throws StartException, IOException {
        try (ExportFile export = new ExportFile(file)) {
            int status = Offline.run(home, line, command, export.out(), System.err);
            if (status == 0) {
                export.commit();
            }
            return status;
        }
    }

    private int imported() throws UsageException, StartException, IOException {
        StringBuilder options = new StringBuilder(Offline.progress());
        Path file = null;
        while (!words.isEmpty()) {
            String word = words.remove();
            switch (word) {
                // as IPFS Cluster's, which asks before it replaces what there is; nothing is replaced here
                case "-f", "--force" -> { }
                case "-rmin", "--rmin", "-rmax", "--rmax" ->
                    options.append(' ').append(word.replace("--", "-")).append(' ').append(numberOrPeers(value(word)));
                case "-allocs", "--allocs", "--allocations" -> options.append(" --allocs ").append(numberOrPeers(value(word)));
                default -> {
                    if (file != null || word.startsWith("-")) {
                        throw unknown("import", word);
                    }
                    file = Path.of(word).toAbsolutePath();
                }
            }
        }
        return file == null ? fromInput(options.toString()) : fromFile(file, options.toString());
    }

    private int fromFile(Path file, String options) throws StartException, IOException {
        if (!Files.isRegularFile(file)) {
            throw new StartException("state import: there is no file " + file);
        }
        return Offline.run(home, line, "import " + ConsoleText.path(file) + options, System.out, System.err);
    }

    /** The node reads files: what comes through a pipe becomes one first. */
    private int fromInput(String options) throws StartException, IOException {
        if (!Files.isDirectory(line.data())) {
            throw new StartException("there is no data folder " + line.data());
        }
        Path folder = Files.createDirectories(line.data().resolve("cache"));
        Path spooled = Files.createTempFile(folder, "import", ".ndjson");
        // for Ctrl-C
        spooled.toFile().deleteOnExit();
        try {
            Files.copy(System.in, spooled, StandardCopyOption.REPLACE_EXISTING);
            return fromFile(spooled, options);
        } finally {
            Files.deleteIfExists(spooled);
        }
    }

    private int cleanup() throws UsageException, StartException, IOException {
        boolean force = false;
        while (!words.isEmpty()) {
            String word = words.remove();
            if (!List.of("-f", "--force").contains(word)) {
                throw unknown("cleanup", word);
            }
            force = true;
        }
        return force || confirmed() ? Offline.run(home, line, "cleanup --force" + Offline.progress(), System.out, System.err) : 1;
    }

    private int refetch() throws UsageException, StartException, IOException {
        for (String word : words) {
            if (!word.startsWith("/") || !word.contains("/p2p/")) {
                throw new UsageException("state refetch: found " + word + ", expected an address with /p2p/ of another member");
            }
        }
        return Refetch.run(line.data(), List.copyOf(words),
                (data, out) -> Offline.alone(home, data, Node.Scope.PINSET, line.logLevel(), "export" + Offline.progress(), out,
                        System.err));
    }

    private static boolean confirmed() throws UsageException {
        if (!Boolean.getBoolean(PROMPT)) {
            throw new UsageException("state cleanup: this unpins everything; say --force if that is meant");
        }
        String answer = System.console().readLine("This unpins everything. Go on? [y/N] ");
        return answer != null && List.of("y", "yes").contains(answer.strip().toLowerCase(java.util.Locale.ROOT));
    }

    private String value(String option) throws UsageException {
        if (words.isEmpty()) {
            throw new UsageException("a value is missing after " + option);
        }
        return words.remove();
    }

    private static String numberOrPeers(String value) throws UsageException {
        if (!value.matches("[A-Za-z0-9,]+")) {
            throw new UsageException("state import: found " + value + ", expected a number or peer IDs");
        }
        return ConsoleText.word(value);
    }

    private static UsageException unknown(String what, String word) {
        return new UsageException("state " + what + ": unexpected word: " + word);
    }
}
