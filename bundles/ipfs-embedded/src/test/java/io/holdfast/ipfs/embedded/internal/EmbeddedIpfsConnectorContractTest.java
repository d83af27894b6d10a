package io.holdfast.ipfs.embedded.internal;

import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.testkit.ipfs.BlockFaults;
import io.holdfast.testkit.ipfs.IpfsConnectorContract;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedIpfsConnectorContractTest extends IpfsConnectorContract {
    @TempDir
    Path data;
    private DamageableNode node;

    @BeforeEach
    void open() throws Exception {
        node = new DamageableNode(data, Stores.SETTINGS);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Override
    protected IpfsConnector connector() {
        return node.ipfs;
    }

    @Override
    protected Optional<BlockFaults> faults() {
        return Optional.of(node);
    }
}
