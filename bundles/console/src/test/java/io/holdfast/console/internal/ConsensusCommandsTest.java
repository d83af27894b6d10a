package io.holdfast.console.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.LogStatus;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.consensus.FakeConsensus;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConsensusCommandsTest {
    private static final PeerId SELF = TestNode.PEER;
    private static final PeerId OTHER = PeerId.parse("12D3KooWBHMtTyKoNCQLRRUMGVMWZQ1xC2VBRUSDvH7bMh3tQEcg");

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final FakeCluster cluster = new FakeCluster();
    private final FakeConsensus consensus = new FakeConsensus(SELF, OTHER);
    private final ConsensusCommands commands = new ConsensusCommands(cluster, new TestParts().with(Consensus.class, consensus).part(Consensus.class),
            new Waiting(Duration.ofSeconds(5)), new PrintStream(bytes, true, StandardCharsets.UTF_8));

    private String output() {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void leader() {
        commands.leader();
        assertThat(output()).isEqualTo(SELF + "\n");
        consensus.rmPeer(SELF);
        consensus.rmPeer(OTHER);
        assertThatThrownBy(commands::leader).hasMessage("nobody leads: this consensus does without");
        consensus.failure = new ClusterException.NotReady("no", Duration.ofSeconds(1));
        assertThatThrownBy(commands::leader).hasMessageStartingWith("nobody leads: of the members []");
    }

    @Test
    void join() {
        commands.join("/ip4/127.0.0.1/tcp/9096/p2p/" + OTHER);
        assertThat(output()).isEqualTo("2 members:\n  " + SELF + "\n  " + OTHER + "\n");
        assertThatThrownBy(() -> commands.join("/ip4/127.0.0.1/tcp/9096")).hasMessage(
                "join: found /ip4/127.0.0.1/tcp/9096, expected /p2p/<peer ID> at its end");
        assertThatThrownBy(() -> commands.join("x")).hasMessageStartingWith("join: ");
        assertThatThrownBy(commands::join).hasMessage("join: found nothing, expected a multiaddress with /p2p");
        cluster.failure = new ClusterException.NotReady("nobody there", Duration.ofSeconds(1));
        assertThatThrownBy(() -> commands.join("/ip4/127.0.0.1/tcp/9096/p2p/" + OTHER)).hasMessage("nobody there");
    }

    @Test
    void rm() {
        commands.rm(OTHER.toString());
        assertThat(output()).startsWith("2 members:\n");
        consensus.rmPeer(OTHER);
        for (String unknown : List.of("x", OTHER.toString())) {
            assertThatThrownBy(() -> commands.rm(unknown)).hasMessage("rm: found " + unknown + ", expected a member: [" + SELF + "]");
        }
        assertThatThrownBy(commands::rm).hasMessage("rm: found nothing, expected a peer ID or a peer's name");
    }

    @Test
    void raft() {
        assertThatThrownBy(commands::raft).hasMessageStartingWith("there is no log: ");
        consensus.log = new LogStatus("00ff", "leader", 7, 0, 120, 118, 117, 100, 4096,
                List.of(new LogStatus.Member(SELF, true, 120, null), new LogStatus.Member(OTHER, false, 110, Duration.ofMillis(1234))));
        commands.raft();
        assertThat(output()).isEqualTo("""
                cluster    00ff
                role       leader
                leader     SELF
                term       7
                entries    1 to 120, 4096 bytes on the disk
                committed  118
                applied    117
                snapshot   up to 100
                pinset     not compared yet
                MEMBER                                                CONNECTED  HAS UP TO  BEHIND  HEARD
                SELF  yes        120        0       -
                OTHER  no         110        10      1234 ms ago
                """.replace("SELF", SELF.toString()).replace("OTHER", OTHER.toString()));
    }
}
