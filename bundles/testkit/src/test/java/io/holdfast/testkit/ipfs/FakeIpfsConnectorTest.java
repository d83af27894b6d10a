package io.holdfast.testkit.ipfs;

import io.holdfast.spi.ipfs.IpfsConnector;
import java.util.Optional;

class FakeIpfsConnectorTest extends StoredCopyClauses {
    private final FakeIpfsConnector connector = new FakeIpfsConnector();

    @Override
    protected IpfsConnector connector() {
        return connector;
    }

    @Override
    protected Optional<BlockFaults> faults() {
        return Optional.of(connector.faults());
    }
}
