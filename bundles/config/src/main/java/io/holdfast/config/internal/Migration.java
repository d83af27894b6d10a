package io.holdfast.config.internal;

import io.holdfast.config.internal.migration.GoRaftFolder;
import io.holdfast.model.Pin;
import io.holdfast.model.json.Json;
import io.holdfast.model.json.PinsetText;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Takes a new data folder's contents from that of an ipfs-cluster-service: configuration, identity, peers, and the pinset that raft left
 * there. Nothing changes in the old folder. {@code service.json} comes last: only a folder that has all pins looks whole.
 */
@NullMarked
public final class Migration {
    private static final String PREPARED = "cache/migration";
    private static final String PINS = "pins.json";
    private static final int SAMPLE = 1000;

    private final Path old;
    private final Path folder;
    private final Map<String, String> env;
    private final PrintStream out;
    private long found;

    public Migration(Path old, Path folder, Map<String, String> env, PrintStream out) {
        this.old = old;
        this.folder = folder;
        this.env = env;
        this.out = out;
    }

    /** Where the pins are that are to be imported. */
    public static Path pins(Path folder) {
        return folder.resolve(PREPARED).resolve(PINS);
    }

    /**
     * Says what there is and what becomes of it, and prepares that.
     *
     * @param joins whether this peer gets its pinset from another one that was migrated before
     * @param plans only say it
     */
    public void prepare(boolean joins, boolean plans) throws IOException {
        if (!Files.exists(old.resolve(ConfigFiles.SERVICE))) {
            throw new ConfigException(old + ": found no service.json, expected the data folder of an ipfs-cluster-service");
        }
        if (Files.exists(folder.resolve(ConfigFiles.SERVICE))) {
            throw new ConfigException(folder + ": found a service.json, expected a new data folder: name one with --config");
        }
        try (FileChannel lock = stopped()) {
            Settings settings = ConfigFiles.settings(old, env);
            Identity identity = Identity.read(old, settings, env)
                    .orElseThrow(() -> new ConfigException(old.resolve(Identity.FILE) + ": found none, expected the peer's identity"));
            out.println("from " + old + ": peer " + identity.id() + (lock == null ? ", read-only" : ""));
            boolean isRaft = settings.said().contains(Schema.RAFT);
            if (isRaft && io.holdfast.config.internal.Json.value(file(), Schema.SOURCE) instanceof String url && !url.isEmpty()) {
                throw new ConfigException(old.resolve(ConfigFiles.SERVICE) + ": source: found " + url
                        + ", expected the configuration itself, because its members change: save it in that file first");
            }
            if (joins && !isRaft) {
                throw new ConfigException(old.resolve(ConfigFiles.SERVICE) + ": found no section consensus.raft, expected one for --join");
            }
            if (!plans) {
                write(identity, files(settings));
            }
            if (isRaft) {
                raft(settings, joins, plans);
            } else {
                out.println(
                        "  its pinset lies in a datastore that only ipfs-cluster-service reads. Take it along with these two commands:\n"
                                + "    ipfs-cluster-service --config " + old + " state export --file pins.json\n"
                                + "    holdfast --config " + folder + " state import pins.json");
            }
            out.println("to " + folder + ": service.json, identity.json" + (Files.exists(peerstore(settings)) ? ", peerstore" : ""));
        }
    }

    private void write(Identity identity, Map<Path, String> files) throws IOException {
        for (Map.Entry<Path, String> file : files.entrySet()) {
            PrivateFiles.requireFreeOrSame(file.getKey(), file.getValue());
        }
        Files.createDirectories(folder.resolve(PREPARED));
        identity.write(folder.resolve(Identity.FILE));
        // the pins of an earlier attempt must not be imported
        Files.deleteIfExists(pins(folder));
        for (Map.Entry<Path, String> file : files.entrySet()) {
            if (Files.notExists(file.getKey())) {
                Files.createDirectories(Objects.requireNonNull(file.getKey().getParent()));
                PrivateFiles.write(file.getKey(), file.getValue());
            }
        }
        PrivateFiles.write(folder.resolve(PREPARED).resolve(ConfigFiles.SERVICE), service());
    }

    /** Locks the old folder, so that no ipfs-cluster-service writes there meanwhile; null = it can only be read. */
    private @Nullable FileChannel stopped() throws IOException {
        Path file = old.resolve("cluster.lock");
        if (!Files.exists(file)) {
            return null;
        }
        FileChannel channel;
        try {
            channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
        } catch (AccessDeniedException e) {
            return null;
        }
        FileLock lock = channel.tryLock();
        if (lock == null) {
            channel.close();
            throw new ConfigException(old + ": found a peer at work there, expected one that is stopped");
        }
        return channel;
    }

    private void raft(Settings settings, boolean joins, boolean plans) throws IOException {
        String name = Objects.requireNonNullElse(settings.text(Schema.RAFT, "data_folder"), "");
        GoRaftFolder raft = new GoRaftFolder(old.resolve(name.isEmpty() ? "raft" : name));
        if (raft.isThere()) {
            copyPins(raft, joins, plans);
        } else {
            out.println("  it has no raft log, so there is no pinset to take along");
        }
        if (found == 0 && !joins) {
            raft.requireNoBackup();
        }
    }

    private void copyPins(GoRaftFolder raft, boolean joins, boolean plans) throws IOException {
        try (OutputStream pins =
                joins || plans ? OutputStream.nullOutputStream() : new BufferedOutputStream(Files.newOutputStream(pins(folder)))) {
            GoRaftFolder.Last last = raft.read(pin -> {
                write(pins, pin);
                found++;
            });
            out.println("  " + found + " pins, up to " + last);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        if (joins) {
            out.println("  they stay there: this peer gets the pinset of the cluster that it joins");
        }
    }

    private static void write(OutputStream to, Pin pin) {
        try {
            to.write(Json.toBytes(pin));
            to.write('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path peerstore(Settings settings) {
        return old.resolve(PeerFiles.peerstore(settings));
    }

    /** Reads the peerstore, certificates and keys that the configuration names. Maps each new path to its content. */
    private Map<Path, String> files(Settings settings) throws IOException {
        Map<Path, String> files = new LinkedHashMap<>();
        if (Files.exists(peerstore(settings))) {
            files.put(folder.resolve(PeerFiles.PEERSTORE), Files.readString(peerstore(settings)));
        }
        for (Map<String, Object> section : settings.values().values()) {
            for (String key : List.of("ssl_cert_file", "ssl_key_file")) {
                if (section.get(key) instanceof String name && !name.isEmpty() && !Path.of(name).isAbsolute()
                        && Files.exists(old.resolve(name))) {
                    Path copy = folder.resolve(name).normalize();
                    if (!copy.startsWith(folder)) {
                        throw new ConfigException(
                                key + ": found " + name + ", expected a file within the data folder, or an absolute path");
                    }
                    files.put(copy, Files.readString(old.resolve(name), StandardCharsets.ISO_8859_1));
                }
            }
        }
        return files;
    }

    /** The same file, but for what would lead back to the old folder, or to members that are not there yet. */
    private String service() throws IOException {
        Map<String, Object> tree = file();
        boolean changed = remove(io.holdfast.config.internal.Json.value(tree, Schema.CLUSTER), "peerstore_file");
        if (io.holdfast.config.internal.Json.value(tree, "consensus") instanceof Map<?, ?> consensus) {
            changed |= remove(consensus.get("raft"), "data_folder", "init_peerset");
        }
        return changed ? JsonText.indented(tree, 2) + "\n" : Files.readString(old.resolve(ConfigFiles.SERVICE));
    }

    private Map<String, Object> file() throws IOException {
        return io.holdfast.config.internal.Json.read(old.resolve(ConfigFiles.SERVICE));
    }

    /** In any letter case, as they count. @return whether there was one of them */
    private static boolean remove(@Nullable Object section, String... keys) {
        return section instanceof Map<?, ?> map
                && map.keySet().removeIf(name -> Arrays.stream(keys).anyMatch(key -> key.equalsIgnoreCase((String) name)));
    }

    /** Compares the pins that were to be imported with those that are there now: their number, and a sample of them. */
    public void compare(Path exported) throws IOException {
        Map<String, Pin> sample = sample(Math.max(1, found / SAMPLE));
        int checked = sample.size();
        long imported = 0;
        try (BufferedReader in = Files.newBufferedReader(exported)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                Pin pin = line.startsWith("{") ? pin(line) : null;
                imported += pin == null ? 0 : 1;
                Pin before = pin == null ? null : sample.remove(pin.cid().toString());
                if (pin != null && before != null && !isSame(before, pin)) {
                    throw new ConfigException("found " + line + ", expected " + Json.toText(before));
                }
            }
        }
        if (imported != found || !sample.isEmpty()) {
            throw new ConfigException("found " + imported + " pins in the new pinset, without " + sample.keySet() + ", expected " + found);
        }
        out.println("checked: " + imported + " pins, " + checked + " of them in detail");
    }

    private Map<String, Pin> sample(long each) throws IOException {
        Map<String, Pin> sample = new HashMap<>();
        try (BufferedReader in = Files.newBufferedReader(pins(folder))) {
            long number = 0;
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (number++ % each == 0) {
                    Pin pin = pin(line);
                    sample.put(pin.cid().toString(), pin);
                }
            }
        }
        return sample;
    }

    private static Pin pin(String line) {
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        return Objects.requireNonNull(PinsetText.pin(bytes, 0, bytes.length));
    }

    private static boolean isSame(Pin a, Pin b) {
        return a.type() == b.type() && a.maxDepth() == b.maxDepth() && a.options().name().equals(b.options().name())
                && a.options().replicationMin() == b.options().replicationMin()
                && a.options().replicationMax() == b.options().replicationMax()
                && Objects.requireNonNullElse(a.options().metadata(), Map.of())
                        .equals(Objects.requireNonNullElse(b.options().metadata(), Map.of()));
    }

    /** Makes the folder one that a node can start with. */
    public void finish() throws IOException {
        Path prepared = folder.resolve(PREPARED);
        Files.move(prepared.resolve(ConfigFiles.SERVICE), folder.resolve(ConfigFiles.SERVICE), StandardCopyOption.ATOMIC_MOVE);
        Files.deleteIfExists(pins(folder));
        try (Stream<Path> others = Files.list(prepared)) {
            if (others.findAny().isEmpty()) {
                Files.delete(prepared);
            }
        }
    }
}
