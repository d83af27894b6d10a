package io.holdfast.spi.transfer;

import io.holdfast.spi.exchange.BlockSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Copies the content of pins into and out of backups, and out of the store of a connector that no longer serves. Thread-safe. Only
 * {@link #backup} and {@link #restore} block, and an interrupt cancels them.
 */
@NullMarked
@ProviderType
public interface ContentTransfers {

    /** Writes the part of a backup that is not content. */
    @FunctionalInterface
    interface PinsetBackup {
        /** Creates this folder, with a portable checkpoint of the State in its folder {@code state}. */
        void write(Path folder) throws IOException;
    }

    /**
     * Adds a backup of the pinset and its content to this folder. Blocks that the folder already has are checked and not written again.
     * A failure leaves the earlier backups intact.
     *
     * @param folder absent, empty, or written by this method
     */
    Transfer backup(Path folder, PinsetBackup pinset, TransferListener listener) throws IOException;

    /**
     * Copies the content of the current pinset from a backup to this peer's daemon, and pins it there. Skips intact copies, so a retry
     * resumes. Fails with a {@link io.holdfast.model.ClusterException} if the daemon is unreachable or full.
     *
     * @param folder as for {@link #backup}, or one backup in it
     */
    Transfer restore(Path folder, TransferListener listener) throws IOException;

    /** The transfers that run in the background, and the last results since this node started. */
    List<Transfer> list();

    /**
     * Ends an unfinished transfer of {@link #list}. Its source stays as it is, but the node no longer reads it.
     *
     * @return fails with {@code NotFound} if there is none of this name
     */
    CompletionStage<Void> end(String name);

    /**
     * The stores of the old connectors whose content is still being copied; empty if there are none. Quick.
     *
     * @param serving the variant of the connector that the caller is using
     */
    Optional<BlockSource> oldStores(String serving);
}
