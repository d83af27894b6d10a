package io.holdfast.launcher;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;

/**
 * {@code state refetch}: lets a member of a raft cluster begin without a pinset, and get it from the other members. For a peer whose own is
 * damaged.
 *
 * <p>The next start joins the cluster again at the addresses in the file {@value #FILE}, which is then removed. Joining gives the peer a
 * new log, because one that has lost its pinset may have lost votes and entries, too.
 */
final class Refetch {
    private static final String FILE = "rejoin";
    private static final List<String> LOST = List.of("raft", "state");
    /** Raft protects the content that a pinset in this folder names and the fetched one lacks. */
    private static final String FORMER = "former-pinsets";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    private Refetch() {}

    /** Writes the pinset of a locked data folder, as {@code state export} does. */
    interface Exporter {
        /** @return the exit status */
        int export(DataFolder data, PrintStream out) throws StartException, IOException;
    }

    static int run(Path root, List<String> addresses, Exporter exporter) throws StartException, IOException {
        try (DataFolder data = DataFolder.open(root)) {
            Path folder = data.root();
            boolean begun = Files.exists(folder.resolve(FILE));
            Optional<Path> custom = data.customRaftFolder();
            if (custom.isPresent() && Files.exists(custom.get().resolve("members"))) {
                throw new StartException("state refetch: found a raft log in " + custom.get()
                        + ", expected none in a custom data_folder: move it away and run this command again");
            }
            if (!begun && custom.isEmpty() && !Files.isDirectory(folder.resolve("raft"))) {
                throw new StartException("state refetch: " + folder + " has no folder raft, so this peer has no other members to ask:"
                        + " restore a backup, or import an exported pinset");
            }
            List<String> members = addresses.isEmpty() ? known(folder) : addresses;
            if (members.isEmpty()) {
                throw new StartException("state refetch: the file peerstore names no other member: add an address of one, such as"
                        + " /ip4/10.0.0.2/tcp/9096/p2p/12D3Koo…");
            }
            saveFormerPinset(data, exporter);
            // before the log goes, so that no start founds a cluster of its own after a crash
            join(folder, members);
            Path aside = Restoration.aside(folder, LOST);
            System.out.println("The pinset and the raft log are in " + aside + ". Start the node: it gets both from the other members.");
            return 0;
        }
    }

    /** A pinset that cannot be read leaves an empty file. Even that keeps the node from unpinning before it has caught up. */
    private static void saveFormerPinset(DataFolder data, Exporter exporter) throws IOException {
        Path folder = Files.createDirectories(data.root().resolve(FORMER).resolve(TIME.format(Instant.now())));
        Path file = folder.resolve("pinset.json");
        if (!Files.exists(data.root().resolve("state")) || !export(data, exporter, file)) {
            System.out.println("The old pinset cannot be read, so the node cannot tell which pins only that one names.");
            Files.createFile(file);
        }
        for (Path made : List.of(folder, data.root().resolve(FORMER), data.root())) {
            Restoration.force(made);
        }
    }

    private static boolean export(DataFolder data, Exporter exporter, Path file) throws IOException {
        try (ExportFile export = new ExportFile(file)) {
            int status = exporter.export(data, export.out());
            // after a failed write this throws: a full disk must not pass for a damaged pinset
            if (status == 0 || export.out().checkError()) {
                export.commit();
            }
            return status == 0;
        } catch (StartException e) {
            System.err.println("holdfast: " + e.getMessage());
            return false;
        }
    }

    /** Has the next start join the cluster at these addresses. */
    static void join(Path folder, List<String> addresses) throws IOException {
        Files.write(folder.resolve(FILE), addresses, StandardCharsets.UTF_8);
    }

    /** The members that a start is to join, separated by commas; empty = none. */
    static String members(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        return Files.exists(file) ? String.join(",", lines(file)) : "";
    }

    private static List<String> known(Path folder) throws IOException {
        Path file = folder.resolve("peerstore");
        return Files.exists(file) ? lines(file).stream().filter(l -> l.contains("/p2p/")).toList() : List.of();
    }

    private static List<String> lines(Path file) throws IOException {
        return Files.readAllLines(file, StandardCharsets.UTF_8).stream().map(String::strip).filter(l -> !l.isEmpty()).toList();
    }
}
