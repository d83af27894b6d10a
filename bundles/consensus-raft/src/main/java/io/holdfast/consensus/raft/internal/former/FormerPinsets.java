package io.holdfast.consensus.raft.internal.former;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.consensus.FormerPins;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the pinsets that refetches have replaced, each in a folder {@code former-pinsets/<time>}, and protects the content that only they
 * name. The majority can be wrong too, so that content stays until an operator confirms the new pinset or brings the pins back.
 *
 * <p>Thread-safe. {@link #reasonToKeep} and {@link #summaries} never wait for the other methods, and cost nothing without a refetch.
 */
@NullMarked
public final class FormerPinsets {
    /** The command {@code state refetch} writes here, too. */
    private static final String FOLDER = "former-pinsets";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);
    private static final String TIME_PATTERN = "\\d{8}T\\d{6}\\.\\d{3}Z";
    private static final long MIN_PAUSE = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE_AFTER_FAILURE = Duration.ofMinutes(1).toNanos();
    /** Looking for pins that are back takes at most one second in this many seconds. */
    private static final int TIME_SHARE = 50;
    private static final Logger LOG = LoggerFactory.getLogger(FormerPinsets.class);

    private final Path root;
    private final PeerId self;
    private final int backups;
    /** Those that are not released, the oldest first. */
    private final List<FormerPinset> holding = new CopyOnWriteArrayList<>();
    private volatile boolean closed;
    private boolean loaded;
    private long comparedAt = -1;
    private long due = System.nanoTime();

    /** @param backups how many folders stay after they were released */
    public FormerPinsets(Path data, PeerId self, int backups) {
        root = data.resolve(FOLDER);
        this.self = self;
        this.backups = backups;
    }

    /** Finds the folders. Until {@link #load} has read them, they protect every CID. */
    public synchronized void open() throws IOException {
        for (Path folder : folders()) {
            FormerPinset pinset = new FormerPinset(folder, this::checkOpen);
            if (!pinset.isReleased()) {
                holding.add(pinset);
            }
        }
    }

    private List<Path> folders() throws IOException {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(root)) {
            return entries.filter(entry -> entry.getFileName().toString().matches(TIME_PATTERN))
                    .filter(entry -> Files.exists(entry.resolve(FormerPinset.PINSET))).sorted().toList();
        }
    }

    private void checkOpen() {
        if (closed) {
            throw new ClusterException.NotReady("the consensus is stopped", Duration.ofSeconds(1));
        }
    }

    public Optional<String> reasonToKeep(Cid cid) {
        for (FormerPinset pinset : holding) {
            if (pinset.holds(cid)) {
                return Optional.of(pinset.isKnown() ? "this peer's former pinset names it: see holdfast:unpins"
                        : "this peer has not compared its former pinset with the new one yet");
            }
        }
        return Optional.empty();
    }

    public List<FormerPins> summaries() {
        return holding.stream().flatMap(pinset -> pinset.summary().stream()).toList();
    }

    /** Reads, once, which pins an earlier run held. {@link #update} makes up for a failure. */
    public synchronized void load() {
        if (!loaded) {
            loaded = true;
            try {
                for (FormerPinset pinset : holding) {
                    pinset.load();
                }
            } catch (IOException e) {
                warn(e);
            }
        }
    }

    /** Saves this State's pins durably. Every CID is protected from then until {@link #compareWith}. */
    public synchronized void save(State state) throws IOException {
        checkOpen();
        Path folder = newFolder();
        try (State.Pins pins = state.list(null)) {
            PinListFile.write(folder.resolve(FormerPinset.PINSET), sink -> {
                while (pins.next()) {
                    checkOpen();
                    sink.accept(readable(pins));
                }
            });
        } catch (IOException | RuntimeException e) {
            Folders.delete(folder);
            throw e;
        }
        holding.add(new FormerPinset(folder, this::checkOpen));
        Folders.force(root);
        Folders.force(root.resolve(".."));
        LOG.info("saved this peer's pinset in {}", folder.resolve(FormerPinset.PINSET));
    }

    private Path newFolder() throws IOException {
        Instant time = Instant.now();
        while (Files.exists(root.resolve(TIME.format(time)))) {
            time = time.plusMillis(1);
        }
        return Files.createDirectories(root.resolve(TIME.format(time)));
    }

    /** A damaged pin must not stop the refetch that repairs it. Its CID still protects the content. */
    private static Pin readable(State.Pins pins) {
        try {
            return pins.pin();
        } catch (IllegalArgumentException e) {
            LOG.warn("saving a pin without its options: {}", e.getMessage());
            return Pin.of(pins.cid(), PinOptions.DEFAULT.withReplication(-1, -1));
        }
    }

    /** Calls {@link #compareWith} if the State has changed, at a limited rate. */
    public synchronized void update(State state) {
        if (!holding.isEmpty() && System.nanoTime() - due >= 0
                && (state.position() != comparedAt || !holding.stream().allMatch(FormerPinset::isKnown))) {
            compareWith(state);
        }
    }

    private void warn(Exception failure) {
        if (!closed) {
            LOG.warn("cannot tell which pins of a former pinset are missing, so their content stays: {}", failure.getMessage());
        }
    }

    /**
     * From now on protects only the pins that this State lacks, has made direct, or no longer allocates to this peer. After a failure,
     * the protection stays as it is, and {@link #update} tries again.
     *
     * @param state the cluster's present pinset
     */
    public synchronized void compareWith(State state) {
        long begun = System.nanoTime();
        try {
            checkOpen();
            long position = state.position();
            for (FormerPinset pinset : holding) {
                boolean wasKnown = pinset.isKnown();
                pinset.keepOnly(old -> state.get(old.cid()).map(now -> asksForLess(now, old)).orElse(true));
                pinset.summary().filter(pins -> !wasKnown).ifPresent(pins -> LOG.warn("{}", pins));
            }
            comparedAt = position;
            tidy();
            due = System.nanoTime() + Math.max(MIN_PAUSE, (System.nanoTime() - begun) * TIME_SHARE);
        } catch (IOException | RuntimeException e) {
            comparedAt = -1;
            due = System.nanoTime() + PAUSE_AFTER_FAILURE;
            warn(e);
        }
    }

    private boolean asksForLess(Pin now, Pin old) {
        return !old.remoteFor(self) && (now.remoteFor(self) || (now.maxDepth() == 0 && old.maxDepth() != 0));
    }

    /** Releases the pins that {@link #summaries} reports. */
    public synchronized void release() throws IOException {
        checkOpen();
        for (FormerPinset pinset : holding) {
            if (pinset.isKnown()) {
                pinset.release();
            }
        }
        tidy();
    }

    private void tidy() throws IOException {
        if (holding.removeIf(FormerPinset::isReleased)) {
            List<Path> released = new ArrayList<>(folders());
            holding.forEach(pinset -> released.remove(pinset.folder()));
            for (Path folder : released.subList(0, Math.max(0, released.size() - backups))) {
                // first, because a crash must not leave it without the empty list of held pins
                Files.delete(folder.resolve(FormerPinset.PINSET));
                Folders.delete(folder);
            }
        }
    }

    /** Running work ends at its next pin. Does not wait for that. */
    public void close() {
        closed = true;
        for (FormerPinset pinset : holding) {
            try {
                pinset.close();
            } catch (IOException e) {
                LOG.debug("{} did not close", pinset.folder(), e);
            }
        }
    }
}
