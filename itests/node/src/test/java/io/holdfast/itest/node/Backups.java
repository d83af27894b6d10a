package io.holdfast.itest.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ledger;
import io.holdfast.itest.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Backups and restores that are killed, and what must have become of them. */
final class Backups {
    /** A restore takes about that long. */
    private static final int RESTORE_MILLIS = 3000;
    private static final long LOOK_NANOS = 100_000;
    /** What a restore makes on its way; it is killed when one of them is there, or at any time. */
    private static final List<String> MILESTONES = List.of("restore.new", "restore.new/state", "restore.ready", "restore.ready/plan");

    private final Path folder;
    private final Path data;
    private final Ledger ledger;
    private int number;
    private Set<String> there;
    private Set<String> gone;
    private Path missing;
    private boolean begun;
    private boolean ended;

    Backups(Path folder, Path data, Ledger ledger) {
        this.folder = folder;
        this.data = data;
        this.ledger = ledger;
    }

    /** Makes a new one. */
    void write(Shell shell) throws IOException {
        number++;
        there = ledger.mustBeThere(Instant.EPOCH);
        gone = ledger.mustBeGone();
        shell.run("backup '" + backup().toUri() + "'");
    }

    private Path backup() {
        return folder.resolve("backup" + number);
    }

    /** Makes the one that was cut off, in the same place. */
    void again(Shell shell) throws IOException {
        if (missing != null) {
            shell.run("backup '" + missing.toUri() + "'");
            assertThat(missing).isDirectory();
            assertThat(part(missing)).doesNotExist();
            missing = null;
        }
    }

    /** The folder of the unfinished backup, or an absent one. */
    private static Path part(Path backup) throws IOException {
        String prefix = backup.getFileName() + ".holdfast-";
        try (Stream<Path> siblings = Files.list(backup.getParent())) {
            return siblings.filter(p -> p.getFileName().toString().startsWith(prefix)).findAny().orElse(backup.resolveSibling(prefix));
        }
    }

    /** The node was killed while it made one: it is whole, or it is none and says so. */
    String judge() throws IOException {
        if (Files.exists(backup())) {
            assertThat(part(backup())).doesNotExist();
            isWhole();
            return "whole";
        }
        missing = backup();
        assertThat(run(folder.resolve("none" + number), "restore", part(backup()).toString()).status()).as("restoring what is no backup").isNotZero();
        return "none";
    }

    private void isWhole() throws IOException {
        Path other = folder.resolve("other" + number);
        Path lines = folder.resolve("lines" + number);
        good(other, "restore", backup().toString());
        good(other, "state", "export", "--file", lines.toString());
        Set<String> pinset = Ledger.cids(Files.readString(lines));
        Set<String> still = ledger.mustBeThere(Instant.now());
        assertThat(there.stream().filter(still::contains)).as("pinned before the backup and ever since").allMatch(pinset::contains);
        assertThat(gone).as("removed before the backup").noneMatch(pinset::contains);
    }

    /** Restores the last one into the folder of the stopped node, and kills that; in half of the cases does it again, to the end. */
    void restoreAndKill(Random random) throws IOException, InterruptedException {
        Path output = folder.resolve("restore" + number);
        Process restore = Distribution.get().begin(data, output, "restore", "--force", backup().toString());
        await(restore, random);
        restore.destroyForcibly().waitFor();
        ended = restore.exitValue() == 0;
        assertThat(restore.exitValue()).as(Files.readString(output)).isIn(0, 128 + 9);
        if (random.nextBoolean()) {
            good(data, "restore", "--force", backup().toString());
            ended = true;
        }
        begun = true;
    }

    private void await(Process restore, Random random) {
        int which = random.nextInt(MILESTONES.size() * 2);
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(RESTORE_MILLIS));
        while (restore.isAlive() && (which < MILESTONES.size() ? Files.notExists(data.resolve(MILESTONES.get(which))) : System.nanoTime() < end)) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
        LockSupport.parkNanos(random.nextInt(5_000_000));
    }

    /** Whether this is the pinset from before the restore or the restored one, which the ledger is told then. Empty = there was no restore. */
    String decide(Set<String> pinset) {
        if (!begun) {
            return "";
        }
        begun = false;
        assertThat(data.resolve("restore.new")).as("what a restore left").doesNotExist();
        if (!ended && ledger.faults(pinset).isEmpty()) {
            return "the old pinset";
        }
        ledger.is(there);
        return ended ? "the backup's, by a whole restore" : "the backup's, by one that was cut off";
    }

    private static void good(Path data, String... args) {
        Distribution.Result result = run(data, args);
        assertThat(result.status()).as(String.join(" ", args) + ": " + result.output()).isZero();
    }

    private static Distribution.Result run(Path data, String... args) {
        return Distribution.get().run(data, Map.of(), args);
    }
}
