package io.holdfast.consensus.raft.internal;

import io.holdfast.consensus.raft.internal.log.RaftLog;
import io.holdfast.consensus.raft.internal.net.ClusterId;
import io.holdfast.consensus.raft.internal.snapshot.SnapshotRecord;
import io.holdfast.consensus.raft.internal.snapshot.Snapshots;
import io.holdfast.model.PeerId;
import io.holdfast.model.json.Json;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.Folders;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log's folder: who founded, which cluster it is, and whether the log and the State belong together.
 *
 * <p>A State may be behind the log: then the log is applied. One that is ahead, or has changed since raft was stopped, was written by
 * another consensus. Only a peer that is alone may go on from that: its State is then all there is, and becomes the first snapshot. Who
 * joins begins with none: what it had is put aside.
 */
final class RaftFolder {
    /** The founders; nobody: this peer joins, or was removed. */
    private static final String MEMBERS = "members";
    private static final String CLUSTER = "cluster";
    /** Where the State stood when raft was stopped. */
    private static final String POSITION = "position";
    /** The pins that were put aside, as IPFS Cluster exports a state. */
    private static final String PINSET = "pinset.json";
    private static final String SNAPSHOTS = "snapshots";
    private static final Duration WAIT = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(RaftFolder.class);

    private final Path folder;
    private final int backups;
    // null while no raft is at work here
    private FolderLock lock;

    RaftFolder(Path folder, int backups) {
        this.folder = folder;
        this.backups = backups;
    }

    /** Whether raft creates files of this name. {@code data_folder} may name a folder that holds others. */
    static boolean isOwnFile(String name) {
        return RaftLog.isOwnFile(name) || name.equals(PINSET) || name.equals(FolderLock.FILE)
                || Stream.of(MEMBERS, PeersFile.NAME, CLUSTER, POSITION, StateBinding.FILE)
                        .anyMatch(own -> name.equals(own) || name.equals(own + ".new"));
    }

    /** Whether raft was never started here. */
    boolean isNew() {
        return !Files.exists(folder.resolve(MEMBERS));
    }

    /**
     * The members that a new log begins with; none: it waits to join.
     *
     * @param configured counts at the first start only, as with IPFS Cluster
     */
    List<String> members(Set<String> configured) throws IOException {
        if (isNew()) {
            requireFreeNames();
            begin(configured);
        }
        List<String> members = Files.readAllLines(folder.resolve(MEMBERS)).stream().filter(l -> !l.isBlank()).toList();
        if (!members.isEmpty() && !Set.copyOf(members).equals(configured)) {
            LOG.info("init_peerset counts at the first start only, which was with {}", members);
        }
        return members;
    }

    /** In a folder that raft has never locked, a file with one of its names belongs to somebody else. */
    private void requireFreeNames() throws IOException {
        for (String name : List.of(PeersFile.NAME, CLUSTER, POSITION, PINSET, StateBinding.FILE)) {
            if (isNew() && Files.notExists(folder.resolve(FolderLock.FILE)) && Files.exists(folder.resolve(name))) {
                throw new IOException("data_folder: found " + folder.resolve(name) + ", expected no such file in a new raft folder");
            }
        }
    }

    private void begin(Collection<String> members) throws IOException {
        Files.createDirectories(folder);
        write(folder.resolve(MEMBERS), members.isEmpty() ? "" : String.join("\n", new TreeSet<>(members)) + "\n");
    }

    /** Which cluster the log belongs to, as was written down; one that has entries, and may have forgotten the first. */
    ClusterId cluster() throws IOException {
        Path file = folder.resolve(CLUSTER);
        return Files.exists(file) ? ClusterId.parse(Files.readString(file).trim()) : ClusterId.NONE;
    }

    void cluster(ClusterId id) throws IOException {
        write(folder.resolve(CLUSTER), id + "\n");
    }

    /** A new writer for the list of members. Use it only while the log is open. */
    PeersFile peersFile() {
        return new PeersFile(folder);
    }

    /** Lists the members of a cluster's log that has no such list yet. */
    void addPeersFile() throws IOException {
        if (peersFile().exists() || !Files.exists(folder.resolve(CLUSTER))) {
            return;
        }
        take();
        try (RaftLog log = RaftLog.open(folder)) {
            peersFile().update(MemberRaft.membersIn(log).current().peers());
        } finally {
            release();
        }
    }

    private synchronized void take() throws IOException {
        lock = FolderLock.take(folder, WAIT);
    }

    /** Lets the next raft begin here; idempotent. The log must be closed. */
    synchronized void release() {
        try {
            if (lock != null) {
                lock.close();
            }
        } catch (IOException e) {
            LOG.warn("{} could not be let go: {}", folder, e.toString());
        }
        lock = null;
    }

    /**
     * Opens the log, so that it fits the State. {@link #release()} must follow when the log was closed. Waits 10 s at most for a raft that has
     * been stopped and not ended yet.
     *
     * @param members that it begins with when it is new
     * @throws IllegalStateException when the State was changed by another consensus and this peer is not alone
     */
    RaftLog open(PeerId self, List<String> members, State state) throws IOException {
        take();
        try {
            return openLog(self, members, state);
        } catch (IOException | RuntimeException e) {
            release();
            throw e;
        }
    }

    private RaftLog openLog(PeerId self, List<String> members, State state) throws IOException {
        RaftLog log = RaftLog.open(folder);
        try {
            if (log.lastAppended() > 0) {
                binding(log).check(state);
            }
            long position = state.position();
            long left = left();
            if (position > log.lastAppended() || left >= 0 && position != left) {
                if (!isAlone(self, members, log)) {
                    // this peer has split off already, so the consensus that changed its pinset may go on
                    peersFile().update(List.of());
                    throw new IllegalStateException("the pinset stands at change " + position + ", but " + log + (left < 0 ? ""
                            : ", and raft left it at " + left) + ": it was changed without raft. Let a peer whose init_peerset is empty begin"
                            + " with its pinset; any other must begin with none (remove its state and its raft folder)");
                }
                log = restart(log, List.of(self.toString()), state);
            }
            binding(log).bind(state);
            if (Files.deleteIfExists(folder.resolve(POSITION))) {
                // the State moves on from now, and after a power cut the record must not be back
                Folders.force(folder);
            }
            return log;
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
    }

    /** Says which State this open log belongs to. */
    StateBinding binding(RaftLog log) {
        return new StateBinding(folder, log.incarnation());
    }

    /** By the log, and by who founds when it is empty: others may have come since. */
    private static boolean isAlone(PeerId self, List<String> founders, RaftLog log) {
        List<String> members = MemberRaft.membersIn(log).current().peers();
        return (members.isEmpty() ? founders : members).equals(List.of(self.toString()));
    }

    /** Whether the log is empty. */
    boolean isEmpty() throws IOException {
        take();
        try {
            RaftLog log = RaftLog.open(folder);
            try {
                return log.lastAppended() == 0;
            } finally {
                log.close();
            }
        } finally {
            release();
        }
    }

    /** Begins with an empty log, as one that is to join. The old one is kept; so is the State, until there is a cluster to replace it. */
    void beginAnew() throws IOException {
        Snapshots.removeRuns(snapshots());
        Backups.putAside(folder, backups);
        begin(List.of());
    }

    /** As {@link #beginAnew}, with an empty State too: its pins are kept with the old log. */
    void beginAnew(State state) throws IOException {
        requireFreeNames();
        long count = state.count();
        if (count > 0) {
            Files.createDirectories(folder);
            // marks the export as ours, in case of a crash
            folder.resolve(FolderLock.FILE).toFile().createNewFile();
            export(state);
        }
        beginAnew();
        // after the pins are safe: after a crash here all of this is done once more
        if (count > 0 || state.position() > 0) {
            state.clear();
        }
        if (count > 0) {
            LOG.warn("the {} pins that this peer had are in {}, and no more in its pinset: that is now the one of the cluster that it joins",
                    count, latest().resolve(PINSET));
        }
    }

    /** What was put aside last. */
    Path latest() throws IOException {
        return Backups.latest(folder);
    }

    private void export(State state) throws IOException {
        Path file = folder.resolve(PINSET);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel)); State.Pins pins = state.list(null)) {
            while (pins.next()) {
                out.write(Json.toBytes(pins.pin()));
                out.write('\n');
            }
            out.flush();
            channel.force(true);
        }
    }

    /** The bytes on the disk. */
    long bytes() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.mapToLong(f -> f.toFile().length()).sum();
        } catch (IOException | UncheckedIOException e) {
            // it is being put aside
            return 0;
        }
    }

    private long left() throws IOException {
        Path file = folder.resolve(POSITION);
        return Files.exists(file) ? Long.parseLong(Files.readString(file).trim()) : -1;
    }

    private RaftLog restart(RaftLog old, List<String> members, State state) throws IOException {
        RaftLog log = old;
        if (old.lastAppended() > 0) {
            old.close();
            Snapshots.removeRuns(snapshots());
            // the lock goes with the folder, which Windows does not rename while it is held
            release();
            Backups.putAside(folder, backups);
            begin(members);
            take();
            log = RaftLog.open(folder);
        }
        LOG.info("the raft log begins with the {} pins that there are", state.count());
        SnapshotRecord first = new SnapshotRecord(state.sync(), Math.max(1, log.currentTerm()), members);
        log.install(ByteBuffer.wrap(first.encode()), first.index(), first.term());
        return log;
    }

    /** Where States lie that go to other peers or come from them; nothing there outlives a run. */
    Path snapshots() {
        return folder.resolve(SNAPSHOTS);
    }

    /**
     * Notes where raft has left the State, when it was stopped in order. If the State stands elsewhere at the next start, something else has
     * changed it.
     *
     * @param position durable in the State: it must not be found at an earlier one
     */
    void left(long position) throws IOException {
        write(folder.resolve(POSITION), position + "\n");
    }

    /** Whole or not at all, and durable. */
    static void write(Path file, String text) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try (FileChannel out = FileChannel.open(fresh, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.force(true);
        }
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Folders.force(file.getParent());
    }
}
