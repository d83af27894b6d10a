package io.holdfast.console.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.census.CopyStatus;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.Safety;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.placement.FakePlacement;
import io.holdfast.testkit.state.TestPins;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PlacementCommandsTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakePlacement placement = new FakePlacement();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(bytes, true);
    private final PlacementCommands commands = new PlacementCommands(cluster);

    @BeforeEach
    void start() {
        cluster.placement = placement;
    }

    private String said() {
        String text = bytes.toString();
        bytes.reset();
        return text;
    }

    @Test
    void aPeerIsDrainedByNameOrId() {
        commands.drain(out, "ams-2");
        assertThat(placement.draining).containsExactly(FakePlacement.SECOND);
        commands.placement(out);
        assertThat(said()).containsPattern("ams-2 +" + FakePlacement.SECOND + " +draining +7 +3 +no: it is being drained");
        commands.drain(out, "--stop", FakePlacement.SECOND.toString());
        assertThat(placement.draining).isEmpty();
        assertThatThrownBy(() -> commands.drain(out, "ams-3")).hasMessage("drain: found ams-3, expected one of [ams-1, ams-2]");
    }

    @Test
    void aPinIsExplained() {
        cluster.census.with(Pin.of(TestPins.cid(1)), Safety.SAFE, new MemberCopy(FakePlacement.FIRST, CopyStatus.PINNED, ""));
        commands.explain(out, TestPins.cid(1).toString());
        assertThat(said())
                .startsWith("safe: 1 of 1 copy; 1000 bytes as declared, no verified copy\nshould be on 1 to 2 peers where region:eu\n")
                .containsPattern("ams-1 .* yes +yes")
                .containsPattern("ams-2 .* no +no: its IPFS daemon is full or away")
                .endsWith("a new pin would be on: [" + FakePlacement.FIRST + "]\n");
    }

    @Test
    void aLostPinIsExplainedAndListed() {
        CensusCommands census = new CensusCommands(cluster);
        census.lost(out);
        assertThat(said()).isEqualTo("every pin has a copy\n");
        cluster.census.with(Pin.of(TestPins.cid(1), PinOptions.DEFAULT.withName("film")), Safety.LOST,
                new MemberCopy(FakePlacement.FIRST, CopyStatus.DAMAGED, "a block is altered"));
        commands.explain(out, TestPins.cid(1).toString());
        assertThat(said()).startsWith("lost: 0 of 1 copy").containsPattern("ams-1 .* no, damaged: a block is altered +yes");
        census.lost(out);
        assertThat(said().lines()).containsExactly(TestPins.cid(1) + " | lost | film",
                "    > " + FakePlacement.FIRST + ": damaged: a block is altered", "1 pin without a copy");
        census.lost(out, "--safety", "unreachable");
        assertThat(said()).isEqualTo("0 pins without a copy\n");
        assertThatThrownBy(() -> census.lost(out, "--safety", "gone")).hasMessageContainingAll("gone", "expected lost, never_arrived");
    }

    @Test
    void aDryRunMovesNothing() {
        commands.rebalance(out, "--dry-run");
        assertThat(said()).endsWith("about 50 bytes in 5 pins would move\n");
        assertThat(placement.rebalanced).isZero();
        commands.rebalance(out);
        assertThat(said()).endsWith("about 50 bytes in 5 pins move now\n");
        assertThat(placement.rebalanced).isEqualTo(1);
    }

    @Test
    void saysWhenNobodyLooksAfterPlaces() {
        cluster.placement = null;
        assertThatThrownBy(() -> commands.placement(out)).isInstanceOf(CommandException.class)
                .hasMessageContaining("nobody looks after where pins are");
    }
}
