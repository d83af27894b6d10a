package io.holdfast.testkit.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.copy.DamageReporter;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.state.TestPins;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Readers cannot cause a storm of verifications. */
class DamageReporterTest {
    private static final Cid ROOT = Cid.v0(new byte[32]);

    private final List<Cid> asked = new ArrayList<>();
    private final List<CompletableFuture<CopyRecord>> answers = new ArrayList<>();
    private final FakeCopyKeeper keeper = new FakeCopyKeeper() {
        @Override
        public CompletionStage<CopyRecord> verify(PeerId peer, Cid cid) {
            asked.add(cid);
            answers.add(new CompletableFuture<>());
            return answers.get(answers.size() - 1);
        }
    };
    private Instant now = Instant.EPOCH;
    private final DamageReporter reporter =
            new DamageReporter(new TestParts().with(CopyKeeper.class, keeper), TestNode.PEER, () -> now);

    @Test
    void verifiesARootAgainOnlyAfterAPause() {
        reporter.report(ROOT);
        now = now.plusSeconds(60);
        reporter.report(ROOT);
        answers.get(0).complete(CopyRecord.unknown(ROOT));
        now = now.plusSeconds(9);
        reporter.report(ROOT);
        assertThat(asked).hasSize(1);

        now = now.plusSeconds(1);
        reporter.report(ROOT);
        assertThat(asked).hasSize(2);
    }

    @Test
    void runsFourVerificationsAtATimeAndForgetsADroppedReport() {
        IntStream.range(0, 5).mapToObj(TestPins::cid).forEach(reporter::report);
        assertThat(asked).hasSize(4);

        answers.get(0).completeExceptionally(new ClusterException.Refused("no"));
        reporter.report(TestPins.cid(4));
        assertThat(asked).hasSize(5);
    }

    @Test
    void doesNotVerifyACopyWhoseDamageIsKnown() {
        keeper.with(TestNode.PEER, new CopyRecord(ROOT, -1, null, "a block is missing", "", now));
        reporter.report(ROOT);

        assertThat(asked).isEmpty();
    }

    @Test
    void triesTheOtherVersionOfACidThatIsNotPinned() {
        reporter.report(ROOT.toV1());
        answers.get(0).completeExceptionally(new ClusterException.NotFound("pin is not part of the pinset"));

        assertThat(asked).containsExactly(ROOT.toV1(), ROOT);
    }
}
