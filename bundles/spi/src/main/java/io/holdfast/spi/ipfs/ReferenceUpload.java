package io.holdfast.spi.ipfs;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * An upload whose raw leaves the daemon keeps as references to files that it can read itself. The caller puts all leaves of a file, in
 * order, between {@link #beginFile} and {@link #endFile}. The daemon stores other blocks as usual. If the upload is closed within a file,
 * it removes the bad references to that file in the background.
 */
@NullMarked
@ConsumerType
public interface ReferenceUpload extends BlockUpload {
    /**
     * Begins a file.
     *
     * @param location its absolute path as the daemon sees it
     * @throws io.holdfast.model.ClusterException.Invalid if the daemon cannot refer to this path
     */
    void beginFile(String location);

    /**
     * Completes when the daemon has read the right bytes for every leaf of the file. Otherwise it removes the bad references to the file
     * and fails with {@code Invalid}.
     */
    CompletableFuture<@Nullable Void> endFile();
}
