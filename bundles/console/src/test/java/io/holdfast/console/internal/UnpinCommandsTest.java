package io.holdfast.console.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.spi.consensus.FormerPins;
import io.holdfast.spi.tracker.HeldUnpins;
import io.holdfast.testkit.api.FakeCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnpinCommandsTest {
    private final FakeCluster cluster = new FakeCluster();

    private String run(String... words) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new UnpinCommands(cluster).unpins(new PrintStream(bytes, true, StandardCharsets.UTF_8), words);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void showsAndConfirmsFormerPins() {
        cluster.formerPins = List.of(new FormerPins(3, FakeCluster.NOW, Path.of("held.json")));
        assertThat(run()).startsWith("3 pins of this peer's former pinset").endsWith("or import held.json\n");
        assertThat(run("confirm")).isEqualTo("giving up 3 pins of the former pinset of 2026-01-02T03:04:05Z\n");
        assertThat(run()).isEqualTo("no unpins are held\n");
    }

    @Test
    void showsAndConfirms() {
        assertThat(run()).isEqualTo("no unpins are held\n");
        cluster.heldUnpins = new HeldUnpins(50, 60, FakeCluster.NOW);
        assertThat(run()).startsWith("50 of 60 pins on this peer's IPFS daemon are not in the pinset");
        assertThat(run("confirm")).isEqualTo("unpinning 50 pins that are not in the pinset\n");
        assertThat(run("confirm")).isEqualTo("no unpins are held\n");
        assertThatThrownBy(() -> run("yes")).isInstanceOf(CommandException.class).hasMessageContaining("found yes, expected confirm");
    }
}
