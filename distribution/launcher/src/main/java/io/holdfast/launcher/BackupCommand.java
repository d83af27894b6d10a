package io.holdfast.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code backup} and {@code restore}. */
final class BackupCommand {
    private BackupCommand() {
    }

    static int backup(Home home, CommandLine line) throws UsageException, StartException, IOException {
        if (line.rest().size() != 1 || line.rest().get(0).startsWith("-")) {
            throw new UsageException("backup: found " + line.rest() + ", expected a folder");
        }
        return Offline.run(home, line, "backup " + ConsoleText.path(Path.of(line.rest().get(0))), System.out, System.err);
    }

    static int restore(Home home, CommandLine line) throws UsageException, StartException, IOException {
        List<String> words = new ArrayList<>(line.rest());
        boolean force = words.removeAll(List.of("-f", "--force"));
        if (words.size() != 1 || words.get(0).startsWith("-")) {
            throw new UsageException("restore: found " + words + ", expected a folder");
        }
        Path backup = Path.of(words.get(0)).toAbsolutePath().normalize();
        if (!Files.isDirectory(backup.resolve("state")) || !Files.isDirectory(backup.resolve("node"))) {
            throw new StartException("restore: " + backup + " is no backup: expected the folders state and node in it");
        }
        try (DataFolder data = DataFolder.open(line.data())) {
            return restore(home, line, data, backup, force);
        }
    }

    private static int restore(Home home, CommandLine line, DataFolder data, Path backup, boolean force) throws StartException, IOException {
        Restoration restoration = new Restoration(data.root());
        List<String> there = restoration.there();
        if (!there.isEmpty() && !force) {
            throw new StartException("restore: " + data.root() + " has " + String.join(", ", there) + " already; --force puts that aside");
        }
        int status = 1;
        try {
            Path staged = restoration.begin(backup.resolve("node").resolve("files"));
            try (DataFolder fresh = DataFolder.open(staged)) {
                status = Offline.alone(home, fresh, line.logLevel(), "restore " + ConsoleText.path(backup), System.out, System.err);
            }
        } finally {
            if (status != 0) {
                restoration.giveUp();
            }
        }
        if (status != 0) {
            return status;
        }
        Optional<Path> oldLog = data.customRaftFolder().filter(Files::exists);
        Path aside = restoration.commit();
        System.out.println("restored into " + data.root() + (there.isEmpty() ? "" : "; what was there is in " + aside + ", and may be removed"));
        oldLog.ifPresent(log -> System.err.println("holdfast: the old raft log is still in " + log + ": move it away before you start the node"));
        return 0;
    }
}
