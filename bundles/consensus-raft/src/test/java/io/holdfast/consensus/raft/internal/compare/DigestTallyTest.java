package io.holdfast.consensus.raft.internal.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.consensus.raft.internal.compare.DigestReport.Status;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.PinsetComparison.Result;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.testkit.node.TestNode;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DigestTallyTest {
    /** @param pinsets the pinset at entries 1, 2 and so on, as one character each; a dot is no sample */
    private static DigestReport report(String pinsets) {
        return new DigestReport(Status.KEPT, IntStream.range(0, pinsets.length()).filter(i -> pinsets.charAt(i) != '.')
                .mapToObj(i -> new PinsetDigest(i + 1, 0, pinsets.charAt(i))).toList());
    }

    private static DigestTally tally(DigestReport own, DigestReport... others) {
        Map<PeerId, DigestReport> reports = new LinkedHashMap<>();
        for (DigestReport other : others) {
            reports.put(TestNode.generate(Path.of("unused"), new byte[32]).id(), other);
        }
        return new DigestTally(own, reports);
    }

    @Test
    void eachPairIsComparedAtItsLatestCommonEntry() {
        assertThat(tally(report("a.c"), report("ab.d"), report(".b")).result()).isEqualTo(Result.AGREES);
        DigestTally outvoted = tally(report("axy"), report("ab."), report("abc"));
        assertThat(outvoted.result()).isEqualTo(Result.DIFFERS);
        assertThat(outvoted.otherMajority()).hasSize(2);
    }

    @Test
    void aMajorityCountsAllMembersAndMustAgreeInItself() {
        DigestReport away = DigestReport.of(Status.NOT_CONNECTED);
        assertThat(tally(report("a"), report("b"), report("c")).result()).isEqualTo(Result.NO_MAJORITY);
        assertThat(tally(report("a"), report("b"), report("b"), away).result()).isEqualTo(Result.NO_MAJORITY);
        assertThat(tally(report("a"), report("a"), report("b"), report("b")).result()).isEqualTo(Result.NO_MAJORITY);
        assertThat(tally(report("a"), report("a"), away).result()).isEqualTo(Result.AGREES);
    }

    @Test
    void olderVersionsAreNamedAndNotWaitedFor() {
        DigestTally tally = tally(report("a"), DigestReport.of(Status.OLDER_VERSION), DigestReport.of(Status.NOT_CONNECTED));
        assertThat(tally.result()).isEqualTo(Result.COULD_NOT_COMPARE);
        assertThat(tally.mayChange()).isFalse();
        assertThat(tally.detail()).contains("1 of 3", "runs an older version", "is not connected");
    }

    @Test
    void membersThatCouldDecideAreWaitedFor() {
        assertThat(tally(report("a"), report(".b")).mayChange()).isTrue();
        assertThat(tally(report("a"), report("b"), DigestReport.of(Status.NOT_CONNECTED)).mayChange()).isTrue();
        assertThat(tally(report("a"), report("b")).mayChange()).isFalse();
    }

    @Test
    void aFullReportCrossesTheWireAndKeepsOlderEntriesOfTheGrid() {
        DigestSamples samples = new DigestSamples();
        LongStream.rangeClosed(1, 300L * DigestSamples.GRID).forEach(entry -> samples.add(new PinsetDigest(entry, entry, -entry)));
        DigestReport full = new DigestReport(Status.RECOMPUTED, samples.all());
        assertThat(full.samples()).hasSize(DigestSamples.MAX_SAMPLES).anyMatch(sample -> sample.position() == 50 * DigestSamples.GRID);
        assertThat(DigestReport.decode(full.encode())).isEqualTo(full);
        assertThatThrownBy(() -> DigestReport.decode(ByteBuffer.allocate(2))).hasMessageContaining("found a report of 2 bytes");
        assertThatThrownBy(() -> DigestReport.decode(ByteBuffer.wrap(new byte[] {3}))).hasMessageContaining("found the status 3");
    }
}
