package io.holdfast.consensus.raft.internal;

import static io.holdfast.testkit.state.TestPins.cid;
import static io.holdfast.testkit.state.TestPins.pin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.consensus.raft.internal.log.RaftLog;
import io.holdfast.consensus.raft.internal.net.ClusterId;
import io.holdfast.model.PeerId;
import io.holdfast.spi.state.PinChange;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.state.memory.MemoryState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftFolderTest {
    private static final PeerId SELF = TestNode.PEER;
    private static final String OTHER = "12D3KooWCd3eX8r5ihRvzK7P1yPq5aakaBJhG5GNj18YTztPhoCa";

    @TempDir
    Path data;
    private final MemoryState state = new MemoryState();
    private RaftFolder folder;

    @BeforeEach
    void folder() {
        folder = new RaftFolder(data.resolve("raft"), 3);
    }

    /** A log in which these are members, then so many entries. @return its number */
    private long log(String... others) throws IOException {
        List<String> founders = folder.members(Set.of(SELF.toString()));
        RaftLog log = folder.open(SELF, founders, new MemoryState());
        try {
            Members members = Members.of(List.of(Member.name(SELF.toString(), log.incarnation())));
            for (String other : others) {
                members = members.with(Member.name(other, 1));
            }
            byte[] list = members.encode();
            log.append(1, new LogEntries().add(new LogEntry(1, list, 0, list.length, true)));
            log.append(2, new LogEntries().add(new LogEntry(1, null)));
            log.commitIndex(2);
            return log.incarnation();
        } finally {
            log.close();
            folder.release();
        }
    }

    @Test
    void onlyWhoIsAloneByItsLogGoesOnFromAnotherPinset() throws Exception {
        log(OTHER);
        state.apply(List.of(PinChange.put(pin(1))), 50, true);
        assertThatThrownBy(() -> folder.open(SELF, List.of(SELF.toString()), state)).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("the pinset stands at change 50").hasMessageContaining("changed without raft");
    }

    @Test
    void whoIsAloneDoes() throws Exception {
        log();
        state.apply(List.of(PinChange.put(pin(1))), 50, true);
        RaftLog log = folder.open(SELF, List.of(SELF.toString()), state);
        assertThat(log.lastAppended()).isEqualTo(50);
        log.close();
        folder.release();
        assertThat(data.resolve("raft.old.0")).isDirectory();
    }

    @Test
    void beginsAnewAndKeepsWhatThereWas() throws Exception {
        log();
        state.apply(List.of(PinChange.put(pin(1)), PinChange.put(pin(2))), 2, true);
        folder.beginAnew(state);
        assertThat(state.count()).isZero();
        assertThat(state.position()).isZero();
        assertThat(folder.isNew()).isFalse();
        assertThat(folder.isEmpty()).isTrue();
        assertThat(folder.members(Set.of("who was configured"))).isEmpty();
        List<String> pins = Files.readAllLines(folder.latest().resolve("pinset.json"));
        assertThat(pins).hasSize(2);
        assertThat(pins.get(0) + pins.get(1)).contains(cid(1).toString(), cid(2).toString());
        assertThat(folder.latest().resolve("members")).isRegularFile();
    }

    @Test
    void onlyWhatItHadIsWrittenDown() throws Exception {
        folder.beginAnew(state);
        assertThat(folder.latest()).doesNotExist();
        log();
        folder.beginAnew();
        assertThat(folder.latest().resolve("pinset.json")).doesNotExist();
    }

    @Test
    void aClusterIsRemembered() throws Exception {
        assertThat(folder.isNew()).isTrue();
        assertThat(folder.cluster()).isEqualTo(ClusterId.NONE);
        log();
        ClusterId id = ClusterId.of(new byte[1]);
        folder.cluster(id);
        assertThat(folder.cluster()).isEqualTo(id);
        assertThat(folder.bytes()).isPositive();
        folder.beginAnew();
        assertThat(folder.cluster()).isEqualTo(ClusterId.NONE);
    }

    @Test
    void whoWasRemovedIsToldFromWhoNeverWas() throws Exception {
        long number = log(OTHER);
        RaftLog log = RaftLog.open(data.resolve("raft"));
        try {
            assertThat(MemberRaft.isRemoved(SELF.toString(), log)).isFalse();
            byte[] without = Members.of(List.of(Member.name(OTHER, 1))).encode();
            log.append(3, new LogEntries().add(new LogEntry(1, without, 0, without.length, true)));
            assertThat(MemberRaft.isRemoved(SELF.toString(), log)).as("not agreed on").isFalse();
            log.commitIndex(3);
            assertThat(MemberRaft.isRemoved(SELF.toString(), log)).isTrue();
            assertThat(MemberRaft.isRemoved(OTHER, log)).as("a peer that only gets the entries").isFalse();
            assertThat(log.incarnation()).isEqualTo(number);
        } finally {
            log.close();
        }
    }

    @Test
    void anOlderFolderGetsItsListOfMembers() throws Exception {
        log(OTHER);
        Files.createFile(data.resolve("raft/cluster"));
        folder.addPeersFile();
        assertThat(Files.readAllLines(data.resolve("raft/peers"))).containsExactly(SELF.toString(), OTHER);
    }

    @Test
    void aPeerThatHasSplitOffListsNoMembers() throws Exception {
        log(OTHER);
        folder.peersFile().update(List.of(SELF.toString(), OTHER));
        state.apply(List.of(PinChange.put(pin(1))), 50, true);
        assertThatThrownBy(() -> folder.open(SELF, List.of(), state)).hasMessageContaining("changed without raft");
        assertThat(data.resolve("raft/peers")).isEmptyFile();
    }

    @Test
    void aMemberChangesItsFolderOnlyTogetherWithItsLog() throws Exception {
        log(OTHER);
        folder.peersFile().update(List.of(SELF.toString(), OTHER));
        assertThat(LogLocation.choose(data, Path.of("other"))).isEqualTo(data.resolve("raft"));
        Files.move(data.resolve("raft"), data.resolve("other"));
        assertThat(LogLocation.choose(data, Path.of("other"))).isEqualTo(data.resolve("other"));
        assertThat(LogLocation.choose(data, LogLocation.DEFAULT)).isEqualTo(data.resolve("other"));
    }

    @Test
    void theListOfMembersMovesAsideWithTheLog() throws Exception {
        log(OTHER);
        folder.peersFile().update(List.of(SELF.toString(), OTHER));
        folder.beginAnew();
        assertThat(data.resolve("raft/peers")).doesNotExist();
    }

    @Test
    void aLinkedFolderMovesAsideAtItsTarget() throws Exception {
        Files.createSymbolicLink(data.resolve("raft"), Files.createDirectories(data.resolve("disk/log")));
        log(OTHER);
        state.apply(List.of(PinChange.put(pin(1))), 2, true);
        folder.beginAnew(state);
        assertThat(folder.isEmpty()).isTrue();
        assertThat(data.resolve("raft")).isSymbolicLink();
        assertThat(folder.latest()).hasFileName("log.old.0");
        assertThat(folder.latest().resolve("pinset.json")).content().contains(cid(1).toString());
    }

    @Test
    void aMemberFindsItsLogInAMovedDataFolder() throws Exception {
        Path configured = Files.createDirectories(data.resolve("before/log"));
        new PeersFile(LogLocation.choose(data.resolve("before"), configured)).update(List.of(SELF.toString(), OTHER));
        Path moved = Files.move(data.resolve("before"), data.resolve("after"));
        assertThat(LogLocation.choose(moved, configured)).isEqualTo(moved.resolve("log"));
    }
}
