package io.holdfast.ipfs.embedded.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.testkit.state.TestPins;
import io.holdfast.unixfs.DagWalker.Step;
import io.holdfast.unixfs.WalkScale;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The sets of a garbage collection outgrow their heap, and no scratch file can be written. */
@Isolated
class NoScratchSpaceTest {
    private static final List<Cid> LIVE = IntStream.range(0, 10_000).mapToObj(TestPins::cid).toList();

    @BeforeEach
    void breakTheScratchFolder(@TempDir Path folder) throws IOException {
        System.setProperty("holdfast.scratch", Files.createFile(folder.resolve("file")).toString());
    }

    @AfterEach
    void restore() {
        System.clearProperty("holdfast.scratch");
    }

    @Test
    void marksKeepLiveBlocksAndReleaseGarbage() {
        try (Marks marks = new Marks(WalkScale.DAG)) {
            LIVE.forEach(cid -> marks.add(cid.multihash()));

            assertThat(LIVE).allMatch(cid -> marks.contains(cid.multihash()));
            assertThat(IntStream.range(10_000, 20_000).filter(i -> marks.contains(TestPins.cid(i).multihash()))).hasSizeLessThan(10);
        }
    }

    @Test
    void noNewBlockPassesForExpandedAndRepeatedWorkEnds() {
        try (ExpandedBlocks expanded = new ExpandedBlocks(WalkScale.DAG)) {
            assertThat(LIVE).allMatch(cid -> expanded.add(new Step(cid, 1)));
            assertThatThrownBy(() -> IntStream.range(0, 100).forEach(round -> LIVE.forEach(cid -> expanded.add(new Step(cid, 1)))))
                    .isInstanceOf(UncheckedIOException.class);
        }
    }
}
