package io.holdfast.parts.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.PartView;
import io.holdfast.testkit.consensus.FakeConsensus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.ServiceRegistration;

/** A member of a raft cluster of two, whose configuration names no consensus. */
class ConsensusSlotTest {
    @TempDir
    private Path data;
    private Frameworks osgi;
    private ServiceRegistration<?> raft;

    @BeforeEach
    void start() throws Exception {
        Files.createDirectory(data.resolve("raft"));
        members("a", "b");
        osgi = new Frameworks(data, Map.of());
        osgi.register(Consensus.class, "local", 100, new FakeConsensus());
        registerRaft(() -> {});
        assertThat(view().serving()).isEqualTo("raft");
    }

    @AfterEach
    void stop() throws Exception {
        osgi.close();
    }

    private void members(String... peers) {
        try {
            Files.write(data.resolve("raft/peers"), List.of(peers));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void registerRaft(Runnable onStop) {
        raft = osgi.register(Consensus.class, "raft", 0, "", true, new Frameworks.Opened<>(FakeConsensus::new, onStop));
    }

    private PartView view() {
        osgi.parts.settled().toCompletableFuture().join();
        return osgi.parts.view().stream().filter(part -> part.name().equals("consensus")).findFirst().orElseThrow();
    }

    private void use(String variant) {
        osgi.parts.use("consensus", variant).toCompletableFuture().join();
    }

    @Test
    void useIsRefusedUntilThePeerIsAlone() {
        assertThatThrownBy(() -> use("local")).hasCauseInstanceOf(ClusterException.Refused.class).hasMessageContaining("'rm <this peer>'");
        use(null);
        assertThat(view().serving()).isEqualTo("raft");
        members("a");
        use("local");
        assertThat(view().serving()).isEqualTo("local");
    }

    @Test
    void anEditIsRefusedOnlyIfItChangesTheConsensus() {
        Map<String, Object> local = Map.of("consensus", "local");
        assertThatThrownBy(() -> osgi.parts.check(Map.of(PartsService.PID, local))).hasMessageContaining("found 'local', expected 'raft'");
        osgi.parts.configure(local);
        assertThat(view().serving()).isEqualTo("raft");
        osgi.parts.check(Map.of(PartsService.PID, local));
        assertThatThrownBy(() -> osgi.parts.check(Map.of())).hasMessageContaining("no section consensus.raft");
    }

    @Test
    void noPlugInTakesOverEvenIfRaftIsStopped() {
        osgi.register(Consensus.class, "rival", 1000, new FakeConsensus());
        osgi.register(Consensus.class, "raft", 1000, new FakeConsensus());
        assertThat(view().variants()).filteredOn(PartView.Variant::serving).extracting(PartView.Variant::ranking).containsExactly(0);
        raft.unregister();
        assertThatThrownBy(() -> use("rival")).hasMessageContaining("split it off");
        assertThat(view().state()).startsWith("waiting: 'raft' is not there");
        registerRaft(() -> {});
        assertThat(view().serving()).isEqualTo("raft");
    }

    @Test
    void aJoinDuringTheSwapKeepsRaft() {
        raft.unregister();
        registerRaft(() -> members("a", "b"));
        use("raft");
        members("a");
        assertThatThrownBy(() -> use("local")).hasMessageContaining("raft still serves");
    }

    @Test
    void aLogInAnotherFolderCounts() throws IOException {
        Files.writeString(data.resolve("raft.folder"), "other\n");
        Files.move(data.resolve("raft"), data.resolve("other"));
        assertThatThrownBy(() -> use("local")).hasMessageContaining("split it off");
    }
}
