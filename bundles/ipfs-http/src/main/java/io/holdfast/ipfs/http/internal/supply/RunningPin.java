package io.holdfast.ipfs.http.internal.supply;

import io.holdfast.model.Pin;
import io.holdfast.spi.ipfs.PinProgress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/** A pin that the daemon works on. Thread-safe. */
@NullMarked
public final class RunningPin {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofSeconds(30);

    private final Pin pin;
    private final Clock clock;
    private final LongConsumer progress;
    private final CompletableFuture<Void> whole = new CompletableFuture<>();
    private volatile Instant helpAt;
    private long pinned;
    private long walked;
    private long again;
    private long given;

    RunningPin(Pin pin, Clock clock, LongConsumer progress) {
        this.pin = pin;
        this.clock = clock;
        this.progress = progress;
        this.helpAt = clock.instant().plus(PATIENCE);
    }

    Pin pin() {
        return pin;
    }

    /** The daemon has pinned so many blocks of it. */
    public void pinned(long blocks) {
        Instant later = clock.instant().plus(PATIENCE);
        helpAt = later.isAfter(helpAt) ? later : helpAt;
        synchronized (this) {
            pinned = blocks;
            progress.accept(pinned + walked + again);
        }
    }

    /** A second call, made after the daemon was given all blocks, has pinned this many of them. */
    public synchronized void pinnedAgain(long blocks) {
        again = blocks;
        progress.accept(pinned + walked + again);
    }

    /** A walk has come to so many blocks. Only what no walk before has come to is progress, else a pin without hope would never end. */
    synchronized void walked(long blocks) {
        if (blocks > walked) {
            walked = blocks;
            progress.accept(pinned + walked + again);
        }
    }

    /** The daemon was given a block of so many bytes. */
    synchronized void given(int bytes) {
        given += bytes;
    }

    synchronized PinProgress progress() {
        return new PinProgress(pin.cid(), Math.max(pinned, walked), given);
    }

    /** Whether it has made no progress for a while. */
    boolean isStuck() {
        return !whole.isDone() && !clock.instant().isBefore(helpAt);
    }

    /** Some of it was nowhere to be found. */
    void pause() {
        helpAt = clock.instant().plus(PAUSE);
    }

    /** Completes when the daemon was given all that it lacked; fails when it has no room for that. */
    public CompletableFuture<Void> whole() {
        return whole;
    }
}
