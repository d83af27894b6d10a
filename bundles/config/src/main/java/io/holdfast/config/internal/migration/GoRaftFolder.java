package io.holdfast.config.internal.migration;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinProto;
import io.holdfast.model.msgpack.Msgpack;
import io.holdfast.model.msgpack.MsgpackReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The pinset in the folder {@code raft} of an ipfs-cluster-service: the latest snapshot, and the changes after it in {@code raft.db}.
 * Those may include some that nobody was told to be done. Source: hashicorp/raft 1.7, file_snapshot.go and log.go; ipfs-cluster 1.1.6,
 * log_op.go.
 */
@NullMarked
public final class GoRaftFolder {
    private static final String SNAPSHOTS = "snapshots";
    private static final String LOG = "raft.db";
    private static final long COMMAND = 0;
    private static final long PIN = 1;

    private final Path folder;

    public GoRaftFolder(Path folder) {
        this.folder = folder;
    }

    /** A snapshot: the change that it ends with, its file, length and checksum. */
    private record Snapshot(long index, long term, Path file, long size, long checksum) {}

    /** The last change. */
    public record Last(long term, long index) {
        @Override
        public String toString() {
            return "term " + term + ", change " + index;
        }
    }

    /** Whether it has a log or a snapshot. After {@code state import}, it has only a snapshot. */
    public boolean isThere() throws IOException {
        return Files.exists(folder.resolve(LOG)) || latest() != null;
    }

    /**
     * Fails if this folder has a backup. Call it if the folder has no pins: a peer that leaves its cluster moves them to the backup.
     * Source: ipfs-cluster 1.1.6, raft.go, CleanupRaft.
     */
    public void requireNoBackup() throws IOException {
        Path backup = folder.resolveSibling(folder.getFileName() + ".old.0");
        if (Files.isDirectory(backup)) {
            throw new IOException(folder + ": found no pins, but there is a backup in " + backup
                    + ". A peer moves its pins there when it leaves its cluster. To migrate them, rename the backup to "
                    + folder.getFileName() + ". To get the pins from a migrated peer, use --join."
                    + " To start without pins, move the backup away");
        }
    }

    /** Gives all pins, each once, in no order. */
    public Last read(Consumer<Pin> to) throws IOException {
        Snapshot snapshot = latest();
        long[] last = snapshot == null ? new long[2] : new long[] {snapshot.term, snapshot.index};
        Map<Cid, Optional<Pin>> changed = new LinkedHashMap<>();
        if (Files.exists(folder.resolve(LOG))) {
            readLog(last, changed);
        }
        if (snapshot != null) {
            long checksum = SnapshotPins.read(snapshot.file, pin -> {
                if (!changed.containsKey(pin.cid())) {
                    to.accept(pin);
                }
            });
            if (checksum != snapshot.checksum) {
                throw new IOException(snapshot.file + ": found checksum " + Long.toHexString(checksum) + ", expected "
                        + Long.toHexString(snapshot.checksum));
            }
        }
        changed.values().forEach(pin -> pin.ifPresent(to));
        return new Last(last[0], last[1]);
    }

    /** @param last the term and index to continue after; gets those of the last entry */
    private void readLog(long[] last, Map<Cid, Optional<Pin>> changed) throws IOException {
        try (BoltFile log = new BoltFile(folder.resolve(LOG))) {
            log.read("logs", (key, value) -> {
                long index = ByteBuffer.wrap(key).getLong();
                if (index > last[1]) {
                    if (index != last[1] + 1) {
                        throw new IOException(folder.resolve(LOG) + ": found change " + index + ", expected change " + (last[1] + 1));
                    }
                    last[0] = entry(index, value, changed);
                    last[1] = index;
                }
            });
        }
    }

    /** Notes what this entry changes, and gives its term. */
    private long entry(long index, byte[] value, Map<Cid, Optional<Pin>> changed) throws IOException {
        try {
            MsgpackReader in = new MsgpackReader(value);
            Map<String, Long> numbers = new HashMap<>();
            byte[] data = new byte[0];
            for (int n = in.map(); n > 0; n--) {
                String key = in.text();
                switch (key) {
                    case "Term", "Type" -> numbers.put(key, in.signed());
                    case "Data" -> data = in.nil() ? data : in.raw();
                    default -> in.skip();
                }
            }
            if (numbers.getOrDefault("Type", COMMAND) == COMMAND) {
                change(data, changed);
            }
            return numbers.getOrDefault("Term", 0L);
        } catch (IllegalArgumentException e) {
            throw new IOException(folder.resolve(LOG) + ": change " + index + ": " + e.getMessage(), e);
        }
    }

    private static void change(byte[] data, Map<Cid, Optional<Pin>> changed) {
        MsgpackReader in = new MsgpackReader(data);
        Pin pin = null;
        long kind = 0;
        for (int n = in.map(); n > 0; n--) {
            switch (in.text()) {
                case "c" -> pin = Msgpack.PIN.read(in);
                case "p" -> kind = in.signed();
                default -> in.skip();
            }
        }
        if (pin == null || pin.cid() == null) {
            throw new IllegalArgumentException("found no CID, expected a pin");
        }
        // as it would have been stored, where the depth says the mode
        changed.put(pin.cid(), kind == PIN ? Optional.of(PinProto.decode(PinProto.encode(pin), pin.cid())) : Optional.empty());
    }

    private @Nullable Snapshot latest() throws IOException {
        Path all = folder.resolve(SNAPSHOTS);
        if (!Files.isDirectory(all)) {
            return null;
        }
        Snapshot latest = null;
        try (Stream<Path> folders = Files.list(all)) {
            // one that was being written when the peer was killed
            for (Path each : folders.filter(f -> !f.toString().endsWith(".tmp") && Files.exists(f.resolve("meta.json"))).toList()) {
                Snapshot next = snapshot(each);
                latest = latest == null || next.index > latest.index ? next : latest;
            }
        }
        if (latest != null && Files.size(latest.file) != latest.size) {
            throw new IOException(latest.file + ": found " + Files.size(latest.file) + " bytes, expected " + latest.size);
        }
        return latest;
    }

    private static Snapshot snapshot(Path at) throws IOException {
        Map<String, Long> numbers = new HashMap<>();
        byte[] checksum = new byte[Long.BYTES];
        try (JsonParser in = new JsonFactory().createParser(at.resolve("meta.json").toFile())) {
            in.nextToken();
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String key = in.currentName();
                JsonToken value = in.nextToken();
                if (key.equals("CRC") && value == JsonToken.VALUE_STRING) {
                    checksum = in.getBinaryValue();
                } else if (value == JsonToken.VALUE_NUMBER_INT) {
                    numbers.put(key, in.getLongValue());
                } else {
                    in.skipChildren();
                }
            }
        }
        for (String key : List.of("Index", "Term", "Size")) {
            if (!numbers.containsKey(key)) {
                throw new IOException(at.resolve("meta.json") + ": found no " + key + ", expected a number");
            }
        }
        return new Snapshot(numbers.getOrDefault("Index", 0L), numbers.getOrDefault("Term", 0L), at.resolve("state.bin"),
                numbers.getOrDefault("Size", 0L), ByteBuffer.wrap(checksum).getLong());
    }
}
