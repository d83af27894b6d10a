package io.holdfast.consensus.raft.internal.snapshot;

import io.holdfast.spi.state.Checkpoint;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.Folders;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checkpoints that this peer gives to others: made when somebody needs one, shared, kept while somebody reads them and a while longer,
 * so that who was cut off can go on. Never more than so many.
 */
final class Checkpoints implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);
    private static final int TRIES = 5;

    private final Path folder;
    private final State state;
    private final SnapshotLog log;
    private final SnapshotSettings settings;
    private final LongSupplier nanoTime;
    private final List<Held> held = new ArrayList<>();
    // one at a time: making one reads all of the State
    private final Object making = new Object();
    private int number;
    private boolean closed;

    private static final class Held {
        private final Path folder;
        private final SnapshotRecord record;
        private final Checkpoint checkpoint;
        private int readers;
        private boolean damaged;
        private long idleSince;

        Held(Path folder, SnapshotRecord record, Checkpoint checkpoint) {
            this.folder = folder;
            this.record = record;
            this.checkpoint = checkpoint;
        }
    }

    /** @param folder nobody else's, and empty */
    Checkpoints(Path folder, State state, SnapshotLog log, SnapshotSettings settings, LongSupplier nanoTime) {
        this.folder = folder;
        this.state = state;
        this.log = log;
        this.settings = settings;
        this.nanoTime = nanoTime;
    }

    /** One that is kept as long as this is not closed. */
    final class Lease implements Closeable {
        private final Held one;
        private boolean ended;

        private Lease(Held one) {
            this.one = one;
        }

        SnapshotRecord record() {
            return one.record;
        }

        Checkpoint checkpoint() {
            return one.checkpoint;
        }

        Path file(Checkpoint.Entry entry) {
            return Checkpoint.files(one.folder).resolve(entry.name());
        }

        @Override
        public void close() {
            synchronized (held) {
                if (!ended) {
                    ended = true;
                    one.readers--;
                    one.idleSince = nanoTime.getAsLong();
                }
            }
        }
    }

    /**
     * A checkpoint for this peer: the one that it has a part of, else one that serves, else a new one, which takes as long as it takes.
     *
     * @throws IOException when there are too many, or there can be none now; says why
     */
    Lease lease(Wire.Hello wish) throws IOException {
        synchronized (making) {
            refuseIfSuspended();
            Lease there = find(wish);
            if (there != null) {
                return there;
            }
            makeRoom();
            Held made = make(wish);
            synchronized (held) {
                if (closed) {
                    Folders.delete(made.folder);
                    throw new IOException("the consensus is stopped");
                }
                held.add(made);
                return take(made);
            }
        }
    }

    private void refuseIfSuspended() throws IOException {
        String why = log.suspension();
        if (why != null) {
            throw new IOException(why);
        }
    }

    /** Stops handing out the present checkpoints. Waits for one that is being made. */
    void withdraw() {
        synchronized (making) {
            synchronized (held) {
                held.forEach(h -> h.damaged = true);
            }
        }
    }

    private Lease find(Wire.Hello wish) {
        synchronized (held) {
            held.stream().filter(h -> h.checkpoint.id().equals(wish.not())).forEach(h -> h.damaged = true);
            Predicate<Held> serves = h -> !h.damaged && h.record.index() >= wish.minimum() && wish.accepts(h.checkpoint.kind());
            return held.stream().filter(serves)
                    .max(Comparator.comparing((Held h) -> h.checkpoint.id().equals(wish.have())).thenComparing(h -> h.record.index()))
                    .map(this::take).orElse(null);
        }
    }

    private Lease take(Held one) {
        one.readers++;
        return new Lease(one);
    }

    private void makeRoom() throws IOException {
        synchronized (held) {
            if (held.size() < settings.most()) {
                return;
            }
            Held oldest = held.stream().filter(h -> h.readers == 0).min(Comparator.comparing(h -> h.idleSince))
                    .orElseThrow(() -> new IOException("all of " + settings.most() + " checkpoints are being read"));
            remove(oldest);
        }
    }

    private Held make(Wire.Hello wish) throws IOException {
        for (int i = 0; i < TRIES; i++) {
            Path place = folder.resolve("out-" + ++number);
            Checkpoint made = state.checkpoint(place, !state.kind().equals(wish.kind()));
            SnapshotRecord record = log.describe(made.position());
            // another State may have begun to serve in between
            if (record != null && wish.accepts(made.kind())) {
                LOG.info("made a checkpoint up to entry {} with {} pins, {} bytes", made.position(), made.count(), made.length());
                return new Held(place, record, made);
            }
            Folders.delete(place);
        }
        throw new IOException("it is not known who the members were, or nothing has been applied yet");
    }

    /** The lowest position of those there are: somebody may go on from there, and need the entries behind it. */
    long lowest() {
        synchronized (held) {
            return held.stream().mapToLong(h -> h.record.index()).min().orElse(Long.MAX_VALUE);
        }
    }

    int count() {
        synchronized (held) {
            return held.size();
        }
    }

    /** Removes those that nobody has read for a while. */
    void tidy() {
        Duration linger = settings.linger();
        synchronized (held) {
            for (Held h : List.copyOf(held)) {
                if (h.readers == 0 && nanoTime.getAsLong() - h.idleSince > linger.toNanos()) {
                    removeQuietly(h);
                }
            }
        }
    }

    private void remove(Held one) throws IOException {
        held.remove(one);
        Folders.delete(one.folder);
    }

    private void removeQuietly(Held one) {
        try {
            remove(one);
        } catch (IOException e) {
            LOG.warn("the checkpoint in {} could not be removed; the next start will: {}", one.folder, e.toString());
        }
    }

    /** Removes all of them; who reads one fails. */
    @Override
    public void close() {
        synchronized (held) {
            closed = true;
            List.copyOf(held).forEach(this::removeQuietly);
        }
    }
}
