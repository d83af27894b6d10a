package io.holdfast.consensus.raft.internal.snapshot;

import io.holdfast.model.PeerId;
import io.holdfast.spi.host.Host;
import io.holdfast.spi.host.ProtocolHandler;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots of this peer: lets entries go that the State has made durable, gives its State to peers that are too far behind, and
 * fetches one when this peer is. Nothing of it runs on threads of raft's, but the moment in which a fetched State takes over.
 */
public final class Snapshots {
    /** What {@link #handler} speaks. */
    public static final String PROTOCOL = Wire.PROTOCOL;

    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);
    private static final long TIDY_SECONDS = 5;
    private static final long STOP_SECONDS = 5;

    private final Path folder;
    private final Path mine;
    private final State state;
    private final SnapshotLog log;
    private final SnapshotSettings settings;
    private final ExecutorService threads = Executors.newCachedThreadPool(Snapshots::thread);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Snapshots::thread);
    private final Checkpoints checkpoints;
    private final SnapshotServer server;
    private final CatchUp catchUp;
    private long last;

    private static final AtomicInteger THREADS = new AtomicInteger();

    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "holdfast-snapshot-" + THREADS.incrementAndGet());
        thread.setDaemon(true);
        return thread;
    }

    /**
     * @param folder  holds a subfolder for each run; the start removes those of earlier runs
     * @param mayRead who gets a State: members, and who is to become one; must not block
     */
    public Snapshots(Path folder, State state, SnapshotLog log, Host host, SnapshotSettings settings, Predicate<PeerId> mayRead) {
        this(folder, state, log, host, settings, mayRead, System::nanoTime);
    }

    Snapshots(Path folder, State state, SnapshotLog log, Host host, SnapshotSettings settings, Predicate<PeerId> mayRead,
            LongSupplier nanoTime) {
        this.folder = folder;
        // of an earlier run that has not ended yet, nothing must get in here
        mine = folder.resolve(UUID.randomUUID().toString());
        this.state = state;
        this.log = log;
        this.settings = settings;
        checkpoints = new Checkpoints(mine, state, log, settings, nanoTime);
        server = new SnapshotServer(checkpoints, mayRead, settings.patience(), threads);
        catchUp = new CatchUp(mine, state, log, host, settings, threads, nanoTime);
    }

    /** Removes what an earlier run has left behind, and begins. */
    public void start() throws IOException {
        removeRuns(folder);
        Files.createDirectories(mine);
        timer.scheduleWithFixedDelay(() -> quietly(this::compactIfDue), settings.interval().toNanos(), settings.interval().toNanos(),
                TimeUnit.NANOSECONDS);
        timer.scheduleWithFixedDelay(() -> quietly(this::tidy), TIDY_SECONDS, TIDY_SECONDS, TimeUnit.SECONDS);
    }

    private static void quietly(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            // again the next time
            LOG.warn("snapshots: {}", e.getMessage());
        }
    }

    void tidy() {
        checkpoints.tidy();
        catchUp.tidy();
    }

    private void compactIfDue() {
        if (log.commitIndex() - last >= settings.threshold()) {
            compact();
        }
    }

    /**
     * Lets go of entries that neither this peer nor one that reads its State needs.
     *
     * @return whether it could: not while a change of the members is under way
     */
    public synchronized boolean compact() {
        long durable = state.sync();
        // one that begins to be read from now on is not older than what is durable
        long keep = Math.min(durable - settings.trailing() + 1, checkpoints.lowest());
        if (!log.compact(durable, keep)) {
            return false;
        }
        last = durable;
        return true;
    }

    /** Answers {@link #PROTOCOL}. */
    public ProtocolHandler handler() {
        return server;
    }

    /** The leader has no entries below this one, which this peer needs. Does not block. */
    public void offered(PeerId leader, long first) {
        catchUp.offered(leader, first);
    }

    /** Replaces the State of this suspended peer with that member's. Blocks for the transfer. */
    public void replace(PeerId source) throws IOException {
        try {
            catchUp.replace(source).join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        }
    }

    /** Ends the transfers to other peers and drops their checkpoints, because this peer has been suspended. */
    public void withdraw() {
        server.abort();
        checkpoints.withdraw();
    }

    /** How many checkpoints there are for others. */
    public int checkpoints() {
        return checkpoints.count();
    }

    /** Ends what is under way as soon as it can be ended; does not block. */
    public void takeNoMore() {
        timer.shutdown();
        server.stop();
        catchUp.stop();
        // not interrupted: that would close files of a store
        threads.shutdown();
    }

    /** The same, and waits for it, so long; removes what is left. Idempotent. */
    public void stop() {
        takeNoMore();
        try {
            if (!timer.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS) || !threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("a snapshot is still being written or taken over; its threads end by themselves");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        checkpoints.close();
        remove(mine);
    }

    /** Removes the subfolders of all runs, and the folder itself if it holds nothing else. */
    public static void removeRuns(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> entries = Files.list(folder)) {
            entries.filter(p -> p.getFileName().toString().matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")).forEach(Snapshots::remove);
        }
        if (!Files.isSymbolicLink(folder) && !folder.toFile().delete()) {
            LOG.debug("{} stays, because it holds other files", folder);
        }
    }

    private static void remove(Path what) {
        try {
            Folders.delete(what);
        } catch (IOException e) {
            // perhaps an earlier run has not ended yet
            LOG.warn("what is left in {} could not be removed; the next start will: {}", what, e.toString());
        }
    }
}
