package io.holdfast.consensus.raft.internal.snapshot;

import io.holdfast.model.PeerId;
import io.holdfast.spi.host.Host;
import io.holdfast.spi.host.Stream;
import io.holdfast.spi.state.Checkpoint;
import io.holdfast.spi.state.State;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches a State when this peer is too far behind. The leader says so again and again; each time one go is made, unless one is under
 * way, and the next go continues where the last one broke: with the same checkpoint, from whom it came, be that the leader or not.
 */
final class CatchUp {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    private final Path folder;
    private final State state;
    private final SnapshotLog log;
    private final Host host;
    private final SnapshotSettings settings;
    private final Executor thread;
    private final LongSupplier nanoTime;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile Stream stream;
    private volatile boolean stopped;
    // by who is busy
    private Download download;
    private String damaged = "";
    private Duration pause = Duration.ZERO;
    private long lastTry;
    private int number;

    CatchUp(Path folder, State state, SnapshotLog log, Host host, SnapshotSettings settings, Executor thread, LongSupplier nanoTime) {
        this.folder = folder;
        this.state = state;
        this.log = log;
        this.host = host;
        this.settings = settings;
        this.thread = thread;
        this.nanoTime = nanoTime;
    }

    /** The leader has no entries below this one. Does not block. */
    void offered(PeerId leader, long first) {
        whenIdle(() -> {
            if (nanoTime.getAsLong() - lastTry >= pause.toNanos()) {
                go(leader, first);
                lastTry = nanoTime.getAsLong();
            }
        });
    }

    /** Fetches this member's State for a suspended peer. Makes one attempt; the next one resumes its download. */
    CompletableFuture<Void> replace(PeerId source) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        if (!whenIdle(() -> replace(source, done))) {
            done.completeExceptionally(new IOException(stopped ? "the consensus is stopped" : "another snapshot is being fetched"));
        }
        return done;
    }

    private void replace(PeerId source, CompletableFuture<Void> done) {
        try {
            if (!from(source, Math.max(log.commitIndex(), state.position()), log::replace)) {
                throw new IOException("this peer still leads, or is being stopped");
            }
            done.complete(null);
        } catch (IOException | RuntimeException e) {
            forgetWhatIsDamaged();
            done.completeExceptionally(e);
        } finally {
            lastTry = nanoTime.getAsLong();
        }
    }

    /** Removes parts that nobody has continued with for a while. */
    void tidy() {
        whenIdle(() -> {
            if (download != null && nanoTime.getAsLong() - lastTry > settings.linger().plus(pause).toNanos()) {
                forget();
            }
        });
    }

    /** @return whether the work will run */
    private boolean whenIdle(Runnable work) {
        if (!stopped && busy.compareAndSet(false, true)) {
            try {
                thread.execute(() -> {
                    try {
                        work.run();
                    } finally {
                        busy.set(false);
                    }
                });
                return true;
            } catch (RejectedExecutionException e) {
                // it has just been stopped
                busy.set(false);
            }
        }
        return false;
    }

    private void go(PeerId leader, long first) {
        Set<PeerId> sources = new LinkedHashSet<>();
        if (download != null && download.record().index() >= first) {
            sources.add(download.source());
        }
        sources.add(leader);
        for (PeerId source : sources) {
            long before = download == null ? 0 : download.received();
            try {
                from(source, first, log::install);
                pause = Duration.ZERO;
                return;
            } catch (IOException | RuntimeException e) {
                boolean progress = download != null && download.received() > before;
                pause = progress || pause.isZero() ? FIRST_PAUSE : shorter(pause.multipliedBy(2), LONGEST_PAUSE);
                LOG.warn("a snapshot from {} has not come whole, {} bytes so far: {}", source, download == null ? 0 : download.received(),
                        e.getMessage());
                forgetWhatIsDamaged();
            }
        }
    }

    /** Another one is needed then. */
    private void forgetWhatIsDamaged() {
        if (download != null && download.isDamaged()) {
            damaged = download.id();
            forget();
        }
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    /** @return whether {@code takeOver} has made the fetched State this peer's */
    private boolean from(PeerId source, long first, Predicate<SnapshotRecord> takeOver) throws IOException {
        Stream opened = Talk.await(host.open(source, List.of(Wire.PROTOCOL), settings.patience()), settings.patience(), "reaching " + source);
        stream = opened;
        try (Talk talk = new Talk(opened, settings.patience())) {
            if (stopped) {
                throw new IOException("the consensus is stopped");
            }
            Wire.Hello wish = new Wire.Hello(state.kind(), first, download == null ? "" : download.id(), damaged);
            talk.frame(wish.encode());
            begin(wish, Wire.Answer.decode(talk.frame(Wire.MOST_ANSWER)));
            download.fetch(talk, source);
            // the conversation stays open meanwhile: so long the leader keeps the entries behind the checkpoint
            boolean used = use(takeOver);
            talk.end();
            return used;
        } finally {
            stream = null;
        }
    }

    private void begin(Wire.Hello wish, Wire.Answer answer) throws IOException {
        if (answer.refusal() != null) {
            throw new IOException("it has none to give: " + answer.refusal());
        }
        if (answer.record().index() < wish.minimum() || answer.record().index() != answer.checkpoint().position()) {
            throw new IOException("it gives position " + answer.checkpoint().position() + " with a record of entry "
                    + answer.record().index() + ", expected the same, and at least " + wish.minimum());
        }
        if (!wish.accepts(answer.checkpoint().kind())) {
            throw new IOException("it gives a checkpoint of kind " + answer.checkpoint().kind() + ", expected " + wish.kind() + " or "
                    + Checkpoint.PORTABLE);
        }
        if (download == null || !download.id().equals(answer.checkpoint().id())) {
            forget();
            download = new Download(folder.resolve("in-" + ++number), answer);
        }
    }

    private boolean use(Predicate<SnapshotRecord> takeOver) {
        Download whole = download;
        try {
            state.stage(whole.folder());
            boolean used = takeOver.test(whole.record());
            if (!used) {
                state.discard();
            }
            return used;
        } finally {
            // also when it cannot be used: then another one is needed
            forget();
        }
    }

    private void forget() {
        if (download != null) {
            try {
                download.forget();
            } catch (IOException e) {
                LOG.warn("{} could not be removed; the next start will: {}", download.folder(), e.toString());
            }
            download = null;
        }
    }

    /** Ends what is under way, soon. */
    void stop() {
        stopped = true;
        Stream open = stream;
        if (open != null) {
            open.reset(Stream.NO_ERROR);
        }
    }
}
