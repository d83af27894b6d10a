package io.holdfast.testkit.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.testkit.ipfs.FakeIpfsConnector;
import io.holdfast.testkit.parts.TestParts;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** A reader gets no altered bytes from a plug-in's connector that checks no hash itself. */
class UncheckedConnectorTest {
    private static final byte[] BYTES = {1};
    private static final Cid CID = Cid.ofRaw(BYTES);

    private final IpfsConnector guarded = new GuardedConnector(new FakeIpfsConnector(), new TestParts().part(CopyKeeper.class));

    @Test
    void passesAGoodBlock() {
        guarded.putBlock(CID, ByteBuffer.wrap(BYTES)).join();

        assertThat(guarded.getBlock(CID)).isCompletedWithValue(ByteBuffer.wrap(BYTES));
    }

    @Test
    void reportsAnAlteredBlockAsNotFound() {
        guarded.putBlock(CID, ByteBuffer.wrap(new byte[] {2})).join();

        assertThatThrownBy(guarded.getBlock(CID)::join).hasCauseInstanceOf(ClusterException.NotFound.class);
        assertThatThrownBy(guarded.getLocalBlock(CID)::join).hasMessageContaining(CID + ": its bytes do not match its hash");
    }
}
