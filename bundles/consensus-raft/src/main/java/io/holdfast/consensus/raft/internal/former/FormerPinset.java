package io.holdfast.consensus.raft.internal.former;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.spi.consensus.FormerPins;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A pinset that a refetch has replaced, as a folder.
 *
 * <p>{@value #PINSET} has all of its pins. {@value #HELD} has those whose content must stay: it is missing until the new pinset is there,
 * and empty when nothing is held any more. {@value #INDEX} is made from it at each start.
 *
 * <p>Any thread may call {@link #holds} and {@link #summary}; one at a time calls the other methods.
 */
@NullMarked
final class FormerPinset {
    static final String PINSET = "pinset.json";
    private static final String HELD = "held.json";
    private static final String INDEX = "held.index";

    private final Path folder;
    private final Path held;
    private final Runnable checkOpen;
    private final Instant since;
    private volatile @Nullable CidIndex index;
    private volatile boolean released;

    /** @param checkOpen called for each pin; throws to end the work */
    FormerPinset(Path folder, Runnable checkOpen) throws IOException {
        this.folder = folder;
        this.checkOpen = checkOpen;
        held = folder.resolve(HELD);
        since = Files.getLastModifiedTime(folder.resolve(PINSET)).toInstant().truncatedTo(ChronoUnit.SECONDS);
        released = Files.exists(held) && Files.size(held) == 0;
    }

    Path folder() {
        return folder;
    }

    boolean isReleased() {
        return released;
    }

    /** Whether it is known which pins are held. Until then, all are. */
    boolean isKnown() {
        return released || index != null;
    }

    boolean holds(Cid cid) {
        CidIndex now = index;
        try {
            return !released && (now == null || now.contains(cid));
        } catch (IOException e) {
            // also while the index is being replaced; the node asks again
            return true;
        }
    }

    Optional<FormerPins> summary() {
        CidIndex now = index;
        return released || now == null ? Optional.empty() : Optional.of(new FormerPins(now.size(), since, held));
    }

    /** Indexes the pins that an earlier run has found. */
    void load() throws IOException {
        if (!isKnown() && Files.exists(held)) {
            index();
        }
    }

    /** Stops holding the pins that are not lost. */
    void keepOnly(Predicate<Pin> isLost) throws IOException {
        boolean isFirst = Files.notExists(held);
        Path source = isFirst ? folder.resolve(PINSET) : held;
        if (isFirst || !isKnown() || !allMatch(isLost)) {
            PinListFile.write(held, sink -> read(source, pin -> {
                if (isLost.test(pin)) {
                    sink.accept(pin);
                }
            }));
            index();
        }
    }

    private boolean allMatch(Predicate<Pin> isLost) throws IOException {
        boolean[] all = {true};
        read(held, pin -> all[0] = all[0] && isLost.test(pin));
        return all[0];
    }

    void release() throws IOException {
        PinListFile.write(held, sink -> {});
        index();
    }

    private void index() throws IOException {
        Path file = folder.resolve(INDEX);
        if (Files.size(held) == 0) {
            released = true;
            close();
            Files.deleteIfExists(file);
            return;
        }
        Path next = folder.resolve(INDEX + ".new");
        try (OutputStream out = new BufferedOutputStream(new FileOutputStream(next.toFile()))) {
            read(held, pin -> out.write(CidIndex.entry(pin.cid())));
        }
        close();
        index = new CidIndex(Files.move(next, file, StandardCopyOption.REPLACE_EXISTING));
    }

    private void read(Path file, PinListFile.PinSink sink) throws IOException {
        PinListFile.read(file, pin -> {
            checkOpen.run();
            sink.accept(pin);
        });
    }

    void close() throws IOException {
        CidIndex open = index;
        if (open != null) {
            open.close();
        }
    }
}
