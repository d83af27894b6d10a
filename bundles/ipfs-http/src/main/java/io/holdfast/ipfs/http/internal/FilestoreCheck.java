package io.holdfast.ipfs.http.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes kubo read and hash every leaf of one file, and removes the bad references to that file. A bad reference to another file stays,
 * because it may belong to a pin whose disk is only unmounted. Source: kubo's {@code filestore/verify}; boxo, filestore/util.go.
 */
@NullMarked
final class FilestoreCheck {
    private static final long OK = 0;
    private static final long NO_FILE = 11;
    private static final long CHANGED = 12;
    private static final long NO_REFERENCE = 30;

    private final HttpIpfsConnector kubo;
    private final String location;
    private final String relative;
    private final CidSpool leaves = new CidSpool();
    private final CompletableFuture<@Nullable Void> result = new CompletableFuture<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    FilestoreCheck(HttpIpfsConnector kubo, String location, String relative) {
        this.kubo = kubo;
        this.location = location;
        this.relative = relative;
    }

    String location() {
        return location;
    }

    void add(Cid leaf) throws IOException {
        leaves.add(leaf);
    }

    /** Checks all leaves when the add has ended. An add that failed may have made references too. */
    CompletableFuture<@Nullable Void> after(CompletableFuture<?> add) {
        add.whenComplete((lines, e) -> {
            failure.set(e);
            next();
        });
        return result;
    }

    private void next() {
        try {
            List<Cid> batch = leaves.take();
            if (batch.isEmpty()) {
                end(failure.get());
                return;
            }
            verify(batch, false).thenCompose(lines -> settle(batch, lines)).whenComplete((v, e) -> {
                if (e == null) {
                    next();
                } else {
                    giveUp(e);
                }
            });
        } catch (IOException | RuntimeException e) {
            giveUp(e);
        }
    }

    private CompletableFuture<?> settle(List<Cid> batch, List<Map<String, Object>> lines) {
        List<Cid> bad = new ArrayList<>();
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            long status = lines.get(i).get("Status") instanceof Long n ? n : -1;
            String file = Json.text(lines.get(i), "FilePath");
            if (status == NO_REFERENCE) {
                // kubo makes no reference for a block of which it has a copy
                calls.add(kubo.ask("block/stat?offline=true&arg=" + batch.get(i), body -> true)
                        .exceptionally(e -> failure.compareAndSet(null, new ClusterException.Refused(
                                "nocopy: kubo has not kept a block of '" + location + "': " + ClusterException.of(e).getMessage()))));
            } else if (status != OK && file.equals(relative)) {
                bad.add(batch.get(i));
                String found = status == NO_FILE ? "finds no file" : status == CHANGED ? "reads other bytes" : "cannot read the file";
                refuse("kubo " + found + " at '" + location + "': expected the uploaded file");
            } else if (status != OK) {
                refuse("kubo has a broken reference to '" + file + "' for the content of '" + location
                        + "': restore that file, or run 'ipfs filestore verify --remove-bad-blocks'");
            }
        }
        if (!bad.isEmpty()) {
            calls.add(verify(bad, true));
        }
        return CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new));
    }

    /** Kubo answers with one line for each CID, in order. */
    private CompletableFuture<List<Map<String, Object>>> verify(List<Cid> cids, boolean removesBad) {
        String arguments = cids.stream().map(cid -> "&arg=" + cid).collect(Collectors.joining());
        return kubo.ask("filestore/verify?remove-bad-blocks=" + removesBad + arguments, body -> {
            List<Map<String, Object>> lines = new ArrayList<>();
            for (String line : new String(body, StandardCharsets.UTF_8).lines().toList()) {
                lines.add(Json.object(line.getBytes(StandardCharsets.UTF_8)));
            }
            if (lines.size() != cids.size()) {
                throw new IOException(lines.size() + " lines, expected " + cids.size());
            }
            return lines;
        });
    }

    private void refuse(String reason) {
        failure.compareAndSet(null, new ClusterException.Invalid("nocopy: " + reason));
    }

    private void giveUp(Throwable e) {
        end(new ClusterException.Internal("nocopy: kubo may keep unchecked references to '" + location
                + "', run 'ipfs filestore verify': " + ClusterException.of(e).getMessage(), e));
    }

    private void end(@Nullable Throwable e) {
        leaves.close();
        if (e == null) {
            result.complete(null);
        } else {
            result.completeExceptionally(e);
        }
    }
}
