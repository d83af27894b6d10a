package io.holdfast.transfer.internal.copy;

import static io.holdfast.transfer.internal.copy.BlockingCalls.await;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.model.Pin;
import io.holdfast.spi.ipfs.BlockUpload;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.store.Folders;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects the copied blocks of a large pin from garbage collection until the pin itself holds them. Each batch of blocks gets a pinned
 * node that links to them. A journal for each daemon and pin lists these nodes, so that they can be unpinned after a crash. Thread-safe.
 */
final class TemporaryPins {
    private static final Logger LOG = LoggerFactory.getLogger(TemporaryPins.class);
    private static final String JOURNAL = "pins-on-";
    private static final int BYTES = 2;
    private static final int TEXT = 3;
    private static final int LIST = 4;
    private static final int MAP = 5;
    private static final int TAG = 6;
    private static final int LINK_TAG = 42;

    private final Path folder;
    /** The roots that are being copied, once for each copy. */
    private final List<Cid> copying = new CopyOnWriteArrayList<>();

    TemporaryPins(Path folder) {
        this.folder = folder;
    }

    /** The temporary pins of one copy. For one thread, which closes it. */
    final class Journal implements AutoCloseable {
        private final IpfsConnector daemon;
        private final Cid root;
        private @Nullable Path file;

        Journal(IpfsConnector daemon, Cid root) {
            this.daemon = daemon;
            this.root = root;
            copying.add(root);
        }

        /** Ends the upload of these blocks, and pins exactly them. Fails if the daemon lacks one. */
        void hold(BlockUpload upload, List<Cid> blocks) throws IOException {
            ByteBuffer node = linksTo(keyOf(root), blocks);
            Cid cid = Cid.v1(Cid.DAG_CBOR, sha256(node.duplicate()));
            if (file == null) {
                file = Files.createDirectories(folder).resolve(prefixOf(daemon) + keyOf(root));
            }
            // the line break comes first, because a crash may have cut off the previous line
            Files.writeString(file, "\n" + cid, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
            Folders.force(folder);
            await(upload.put(cid, node));
            await(upload.end());
            BlockingCalls.awaitProgress(daemon.pinTimeout(), progress -> daemon.pinStored(Pin.of(cid), progress));
        }

        void release() throws IOException {
            if (file != null) {
                unpinAll(daemon, file);
            }
        }

        @Override
        public void close() {
            copying.remove(root);
        }
    }

    /** Whether any daemon may have temporary pins. */
    boolean exist() throws IOException {
        return !journals(JOURNAL).isEmpty();
    }

    /** Removes the temporary pins that interrupted copies have left on this daemon. */
    void releaseLeftovers(IpfsConnector daemon) throws IOException {
        for (Path journal : journals(prefixOf(daemon))) {
            if (copying.stream().noneMatch(root -> journal.toString().endsWith(keyOf(root)))) {
                unpinAll(daemon, journal);
            }
        }
    }

    private List<Path> journals(String prefix) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix)).toList();
        }
    }

    private static String prefixOf(IpfsConnector daemon) {
        return JOURNAL + await(daemon.id()).id() + "-";
    }

    /** A CID may be too long for a file name. */
    private static String keyOf(Cid root) {
        return HexFormat.of().formatHex(sha256(ByteBuffer.wrap(root.toBytes())).digest(), 0, 16);
    }

    private static Multihash sha256(ByteBuffer bytes) {
        return Multihash.hash(Multihash.SHA2_256, 32, bytes);
    }

    private static void unpinAll(IpfsConnector daemon, Path journal) throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(journal, StandardCharsets.ISO_8859_1)) {
            lines.lines().filter(line -> !line.isEmpty()).forEach(line -> unpin(daemon, line));
        } catch (NoSuchFileException expected) {
            // another copy of the same pin has finished first
        }
        Files.deleteIfExists(journal);
    }

    private static void unpin(IpfsConnector daemon, String line) {
        try {
            await(daemon.unpin(Cid.parse(line)));
        } catch (IllegalArgumentException e) {
            LOG.debug("skipped an incomplete line of the journal: {}", e.getMessage());
        } catch (ClusterException e) {
            if (BlockingCalls.isOutage(e)) {
                throw e;
            }
            LOG.warn("the temporary pin {} stays on the IPFS daemon: {}", line, e.getMessage());
        }
    }

    /**
     * A dag-cbor map with one list of links. The links have the codec raw, so that a daemon does not follow them further. The key keeps
     * two copies from sharing a node.
     */
    private static ByteBuffer linksTo(String key, List<Cid> blocks) {
        ByteArrayOutputStream cbor = new ByteArrayOutputStream();
        head(cbor, MAP, 1);
        head(cbor, TEXT, key.length());
        cbor.writeBytes(key.getBytes(StandardCharsets.US_ASCII));
        head(cbor, LIST, blocks.size());
        for (Cid block : blocks) {
            byte[] link = Cid.v1(Cid.RAW, block.multihash()).toBytes();
            head(cbor, TAG, LINK_TAG);
            head(cbor, BYTES, link.length + 1);
            cbor.write(0);
            cbor.writeBytes(link);
        }
        return ByteBuffer.wrap(cbor.toByteArray());
    }

    /** Writes a major type with a number below 65,536. */
    private static void head(ByteArrayOutputStream cbor, int type, int number) {
        cbor.write(type << 5 | (number < 24 ? number : number < 256 ? 24 : 25));
        if (number >= 256) {
            cbor.write(number >> 8);
        }
        if (number >= 24) {
            cbor.write(number);
        }
    }
}
