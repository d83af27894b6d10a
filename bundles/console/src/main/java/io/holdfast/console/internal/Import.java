package io.holdfast.console.internal;

import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.json.PinsetText;
import io.holdfast.spi.cluster.Cluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * {@code import}: pins from a file, in any form that {@link PinsetText} reads. What is not ready is tried again; a record that is wrong is
 * told, and does not stop the others.
 */
final class Import {
    private static final int BATCH = 1024;
    private static final int BATCH_BYTES = 512 << 10;
    private static final int MOST_BATCHES = 4;
    private static final int BUFFER = 1 << 16;
    private static final int MOST_BYTES = 1 << 20;
    private static final int TRIES = 30;
    private static final long PAUSE_MILLIS = 1000;

    private final Cluster cluster;
    private final Waiting waiting;
    private final PrintStream out;
    private final Changes changes;
    private final Queue<Batch> underWay = new ArrayDeque<>();
    private List<Line> read = new ArrayList<>();
    // how many pins need so many peers, of those that need more than one
    private final NavigableMap<Integer, Long> wanted = new TreeMap<>();
    private long readBytes;
    private long imported;
    private long failed;

    /**
     * What every pin gets, whatever its line says.
     *
     * @param min         0 = as the line says
     * @param max         0 = as the line says
     * @param allocations null = as the line says
     */
    record Changes(int min, int max, List<PeerId> allocations) {
        Pin apply(Pin pin) {
            PinOptions o = pin.options();
            Pin changed = pin.withOptions(o.withReplication(min > 0 ? min : o.replicationMin(), max > 0 ? max : o.replicationMax()));
            return allocations == null ? changed : changed.withAllocations(allocations);
        }
    }

    private record Line(long number, Pin pin) {
    }

    private record Batch(List<Line> lines, CompletionStage<List<Optional<ClusterException>>> outcomes) {
    }

    Import(Cluster cluster, Waiting waiting, PrintStream out, Changes changes) {
        this.cluster = cluster;
        this.waiting = waiting;
        this.out = out;
        this.changes = changes;
    }

    void run(Path file, Progress progress) {
        try (InputStream in = Files.newInputStream(file)) {
            long size = Math.max(1, Files.size(file));
            long count = 0;
            PinsetText text = new PinsetText(MOST_BYTES);
            byte[] buffer = new byte[BUFFER];
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                Waiting.checkCancelled();
                count += n;
                text.feed(buffer, n);
                while (text.next(this::read)) {
                    if (read.size() >= BATCH || readBytes >= BATCH_BYTES) {
                        submit();
                        progress.at(imported, (double) count / size);
                    }
                }
            }
            text.end(this::read);
            submit();
            while (!underWay.isEmpty()) {
                finish(underWay.remove());
                progress.at(imported, 1);
            }
            progress.end(imported, 1);
        } catch (IOException e) {
            throw new CommandException("import: cannot read " + file + ": " + e);
        }
        out.println(imported + " pins imported");
        warnOfFewPeers();
        if (failed > 0) {
            throw new CommandException("import: " + failed + " lines were not imported");
        }
    }

    private void read(long number, byte[] bytes, int from, int length) {
        if (bytes == null) {
            failed(number, "the line is longer than " + MOST_BYTES + " bytes");
            return;
        }
        try {
            Pin pin = PinsetText.pin(bytes, from, length);
            if (pin != null) {
                read.add(new Line(number, changes.apply(pin)));
                readBytes += length;
            }
        } catch (IllegalArgumentException e) {
            failed(number, e.getMessage());
        }
    }

    /** Such pins are kept: the other peers may join later. */
    private void warnOfFewPeers() {
        if (wanted.isEmpty()) {
            return;
        }
        List<PeerId> peers = waiting.of(cluster.id()).clusterPeers();
        int members = Math.max(1, peers == null ? 0 : peers.size());
        long few = wanted.tailMap(members, false).values().stream().mapToLong(n -> n).sum();
        if (few > 0) {
            out.println(few + " of them need more peers than the " + members + " of this cluster: they have fewer copies than they ask for");
        }
    }

    private void failed(long number, String why) {
        failed++;
        out.println("line " + number + ": " + Texts.printable(why, 500));
    }

    private void submit() {
        Waiting.checkCancelled();
        List<Line> batch = read;
        readBytes = 0;
        read = new ArrayList<>();
        if (!batch.isEmpty()) {
            underWay.add(new Batch(batch, cluster.pinAll(batch.stream().map(Line::pin).toList())));
        }
        if (underWay.size() == MOST_BATCHES) {
            finish(underWay.remove());
        }
    }

    private void finish(Batch batch) {
        Batch now = batch;
        for (int i = 1; !now.lines.isEmpty(); i++) {
            List<Line> again = settle(now, i == TRIES);
            if (!again.isEmpty()) {
                pause();
            }
            now = new Batch(again, again.isEmpty() ? null : cluster.pinAll(again.stream().map(Line::pin).toList()));
        }
    }

    /** Counts what is decided; gives what is to be tried again. */
    private List<Line> settle(Batch batch, boolean last) {
        List<Optional<ClusterException>> outcomes = waiting.of(batch.outcomes);
        List<Line> again = new ArrayList<>();
        for (int i = 0; i < outcomes.size(); i++) {
            Line line = batch.lines.get(i);
            ClusterException failure = outcomes.get(i).orElse(null);
            if (failure == null) {
                imported++;
                if (line.pin.options().replicationMin() > 1) {
                    wanted.merge(line.pin.options().replicationMin(), 1L, Long::sum);
                }
            } else if (last || !isPassing(failure)) {
                failed(line.number, line.pin.cid() + ": " + failure.getMessage());
            } else {
                again.add(line);
            }
        }
        return again;
    }

    private static boolean isPassing(ClusterException failure) {
        return switch (failure.kind()) {
            case NOT_READY, INDETERMINATE -> true;
            case NOT_FOUND, INVALID, REFUSED, INTERNAL -> false;
        };
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException("import: interrupted; what was imported stays");
        }
    }
}
