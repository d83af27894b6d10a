package io.holdfast.spi.cluster;

import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Content being added, pushed in by its reader: entries in any order. One thread at a time; each
 * call waits for the stage of the one before it: that is the back-pressure. After a failed stage only {@link #close()} is allowed.
 */
@ProviderType
public interface Adder extends AutoCloseable {
    /**
     * Says what the next entry has besides its content. The call that begins the entry follows. A file of a single raw leaf cannot keep it, so
     * the add should be one without raw leaves.
     *
     * @param mode     the low 12 bits of its POSIX mode; 0 = not to be kept
     * @param modified when it was modified; null = not to be kept
     */
    void attributes(int mode, @Nullable Instant modified);

    /** A directory at this path ({@code a/b}, no leading slash). Parents are made when absent. */
    CompletionStage<Void> directory(String path);

    /** A symbolic link at this path. */
    CompletionStage<Void> symlink(String path, String target);

    /** A file begins at this path; its bytes follow. */
    CompletionStage<Void> file(String path);

    /**
     * As {@link #file(String)}, for an add with {@link AddParams#noCopy()}.
     *
     * @param location the absolute path at which the daemon beside this peer finds the file; empty = unknown
     */
    default CompletionStage<Void> file(String path, String location) {
        return file(path);
    }

    /** More bytes of the file; they may be reused when the stage completes. */
    CompletionStage<Void> data(ByteBuffer bytes);

    /** The file has ended. */
    CompletionStage<Void> endFile();

    /**
     * Sets the back-pressure for {@link #finish()}, which reports every directory.
     *
     * @param room asked between directories; its stage completes when the reader of the output can take more lines
     */
    default void paceOutput(Supplier<CompletionStage<Void>> room) {
        // an adder that reports few lines need not wait
    }

    /** Everything has come: completes with the root when it is pinned, durably. */
    CompletionStage<Cid> finish();

    /** Gives up what is not finished: nothing is pinned. Idempotent. */
    @Override
    void close();
}
