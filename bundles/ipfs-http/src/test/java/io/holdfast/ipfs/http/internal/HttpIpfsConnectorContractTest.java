package io.holdfast.ipfs.http.internal;

import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.testkit.ipfs.BlockFaults;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import io.holdfast.testkit.ipfs.IpfsConnectorContract;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

class HttpIpfsConnectorContractTest extends IpfsConnectorContract {
    private final Members members = new Members();
    private FakeIpfsDaemon daemon;
    private HttpIpfsConnector connector;

    @BeforeEach
    void open() {
        daemon = FakeIpfsDaemon.start();
        connector = members.serve(Connectors.lingering(daemon.multiaddress(), Duration.ofMillis(100)));
    }

    @AfterEach
    void close() {
        connector.stop();
        daemon.close();
    }

    @Override
    protected IpfsConnector connector() {
        return connector;
    }

    @Override
    protected Optional<BlockFaults> faults() {
        return Optional.of(members.faults(daemon.repo()::alter, daemon.repo()::lose));
    }
}
