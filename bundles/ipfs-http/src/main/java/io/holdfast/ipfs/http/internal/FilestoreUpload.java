package io.holdfast.ipfs.http.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.spi.ipfs.ReferenceUpload;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An upload into kubo's filestore. Only kubo's own {@code add} makes references, so the leaves of each file go into one such call, and
 * kubo cuts them again at the same places. Thread-safe.
 */
@NullMarked
final class FilestoreUpload implements ReferenceUpload {
    private static final Logger LOG = LoggerFactory.getLogger(FilestoreUpload.class);

    private final HttpIpfsConnector kubo;
    private final StoredCopies copies;
    private final String chunker;
    private final FilestoreAdd.Factory adds;
    private final FilestoreRoot root;
    private @Nullable FilestoreCheck check;
    private @Nullable FilestoreAdd add;
    private boolean isClosed;

    private FilestoreUpload(HttpIpfsConnector kubo, StoredCopies copies, String chunker, FilestoreAdd.Factory adds, FilestoreRoot root) {
        this.kubo = kubo;
        this.copies = copies;
        this.chunker = URLEncoder.encode(chunker, StandardCharsets.UTF_8);
        this.adds = adds;
        this.root = root;
    }

    /**
     * Begins with an add that kubo must refuse. The refusal names the root, or says that the filestore is off. {@code repo/stat} would
     * count all blocks before it names the folder.
     */
    static CompletableFuture<ReferenceUpload> begin(HttpIpfsConnector kubo, StoredCopies copies, String chunker,
            FilestoreAdd.Factory adds) {
        FilestoreAdd probe = adds.begin("", "?");
        // kubo looks at the path only for a block that it does not have
        probe.write(StandardCharsets.US_ASCII.encode(UUID.randomUUID().toString()));
        return probe.end().handle((lines, e) -> {
            if (e == null) {
                throw KuboErrors.notUnderstood("add?nocopy=true", "it accepts a path outside its root");
            }
            return new FilestoreUpload(kubo, copies, chunker, adds, FilestoreRoot.of(ClusterException.of(e)));
        });
    }

    @Override
    public synchronized void beginFile(String location) {
        check = isClosed ? null : new FilestoreCheck(kubo, location, root.relative(location));
    }

    @Override
    public synchronized CompletableFuture<@Nullable Void> put(Cid cid, ByteBuffer data) {
        // all empty files share one block, which should not depend on any of them
        if (cid.codec() != Cid.RAW || !data.hasRemaining()) {
            return copies.putBlock(cid, data, () -> kubo.putWanted(cid, data));
        }
        copies.delayCollection();
        if (check == null) {
            return noFile();
        }
        try {
            check.add(cid);
        } catch (IOException e) {
            // the leaves after a gap would get wrong offsets
            close();
            return CompletableFuture.failedFuture(e);
        }
        if (add == null) {
            add = adds.begin("&chunker=" + chunker + "&hash=" + Multihash.nameOf(cid.multihash().code()), check.location());
        }
        return add.write(data);
    }

    @Override
    public synchronized CompletableFuture<@Nullable Void> endFile() {
        if (check == null) {
            return noFile();
        }
        CompletableFuture<@Nullable Void> checked = add == null ? CompletableFuture.completedFuture(null) : check.after(add.end());
        check = null;
        add = null;
        return checked;
    }

    @Override
    public CompletableFuture<@Nullable Void> end() {
        return CompletableFuture.completedFuture(null);
    }

    /** Ends the open file after its last whole leaf. If the call were cut, kubo would refer to part of a leaf under an unknown CID. */
    @Override
    public synchronized void close() {
        isClosed = true;
        if (check != null) {
            endFile().whenComplete((v, e) -> {
                if (e != null) {
                    LOG.warn("an add ended within a file: {}", ClusterException.of(e).getMessage());
                }
            });
        }
    }

    private static CompletableFuture<@Nullable Void> noFile() {
        return CompletableFuture.failedFuture(new ClusterException.Refused("nocopy: the upload has no open file"));
    }
}
