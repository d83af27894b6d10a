package io.holdfast.transfer.internal.switching;

import io.holdfast.spi.ipfs.IpfsConnector;

/** The IpfsConnector variants of this node. Thread-safe. */
public interface ConnectorVariants {

    /** The variant that serves; empty if none does. Quick. */
    String serving();

    /** Whether both variants own the same folder, and so hold the same content. */
    boolean shareStore(String one, String other);

    /**
     * Starts this variant beside the serving one. Blocks.
     *
     * @throws io.holdfast.model.ClusterException.NotReady if it is missing or does not start
     */
    OpenConnector open(String variant);

    /** A connector that runs until this is closed. */
    interface OpenConnector extends AutoCloseable {
        IpfsConnector service();

        /** Whether it has stopped by itself, for example because its settings have changed. */
        boolean isStale();

        @Override
        void close();
    }
}
