package io.holdfast.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code backup} and {@code restore}. */
final class BackupCommand {
    private static final String CONTENT = "--content";
    private static final String CONTENT_ONLY = "--content-only";

    private BackupCommand() {
    }

    static int backup(Home home, CommandLine line) throws UsageException, StartException, IOException {
        List<String> words = new ArrayList<>(line.rest());
        String options = words.removeAll(List.of(CONTENT)) ? CONTENT + Offline.progress() + " " : "";
        return Offline.run(home, line, "backup " + options + ConsoleText.path(folder("backup", words)), System.out, System.err);
    }

    static int restore(Home home, CommandLine line) throws UsageException, StartException, IOException {
        List<String> words = new ArrayList<>(line.rest());
        boolean force = words.removeAll(List.of("-f", "--force"));
        boolean needsContent = words.removeAll(List.of(CONTENT));
        boolean isContentOnly = words.removeAll(List.of(CONTENT_ONLY));
        Path backup = BackupFolders.choose(folder("restore", words));
        if ((needsContent || isContentOnly) && !BackupFolders.hasContent(backup)) {
            throw new StartException("restore: found no content in " + backup + ", expected a folder that backup --content has written");
        }
        if (isContentOnly) {
            return Offline.run(home, line, Node.Scope.PINSET_AND_CONTENT, contentCommand(backup), System.out, System.err);
        }
        try (DataFolder data = DataFolder.open(line.data())) {
            boolean resumes = !force && new Restoration(data.root()).lacksContentOf(backup);
            int status = resumes ? 0 : restorePinset(home, line, data, backup, force);
            return status == 0 && BackupFolders.hasContent(backup) ? restoreContent(home, line, data, backup) : status;
        }
    }

    private static Path folder(String command, List<String> words) throws UsageException {
        if (words.size() != 1 || words.get(0).startsWith("-")) {
            throw new UsageException(command + ": found " + words + ", expected a folder");
        }
        return Path.of(words.get(0)).toAbsolutePath().normalize();
    }

    private static String contentCommand(Path backup) {
        return "restore " + CONTENT_ONLY + Offline.progress() + " " + ConsoleText.path(backup);
    }

    private static int restoreContent(Home home, CommandLine line, DataFolder data, Path backup) throws StartException, IOException {
        int status = Offline.alone(home, data, Node.Scope.PINSET_AND_CONTENT, line.logLevel(), contentCommand(backup), System.out,
                System.err);
        if (status != 0) {
            System.err.println("holdfast: the pinset is restored, but not all of its content. To retry, type: holdfast --config "
                    + data.root() + " restore " + CONTENT_ONLY + " " + backup);
        }
        return status;
    }

    private static int restorePinset(Home home, CommandLine line, DataFolder data, Path backup, boolean force)
            throws StartException, IOException {
        Restoration restoration = new Restoration(data.root());
        List<String> there = restoration.there();
        if (!there.isEmpty() && !force) {
            throw new StartException("restore: " + data.root() + " has " + String.join(", ", there) + " already; --force puts that aside");
        }
        int status = 1;
        try {
            Path staged = restoration.begin(backup.resolve("node").resolve("files"));
            if (BackupFolders.hasContent(backup)) {
                restoration.expectContent(backup);
            }
            try (DataFolder fresh = DataFolder.open(staged)) {
                status = Offline.alone(home, fresh, Node.Scope.PINSET, line.logLevel(), "restore " + ConsoleText.path(backup), System.out,
                        System.err);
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
