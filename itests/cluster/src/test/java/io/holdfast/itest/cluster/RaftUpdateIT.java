package io.holdfast.itest.cluster;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Member;
import io.holdfast.itest.RunningNode;
import io.holdfast.itest.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bundle of raft is updated on a member that runs. */
class RaftUpdateIT {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final int UPDATES = 3;
    private static final String[] CIDS = {
            "QmUNLLsPACCz1vLxQVkXqqLX5R1X345qqfHbsf67hvA3Nn", "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy",
            "QmYwAPJzv5CZsnA625s3Xf2nemtYgPpHdWEz79ojWnPbdG"};

    private Member a;
    private Member b;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        a = new Member(folder.resolve("a"));
        b = new Member(folder.resolve("b"));
        a.found(List.of(b));
        b.found(List.of(a));
        a.launch();
        b.start();
        a.serving();
    }

    @AfterEach
    void stop() {
        Stream.of(a, b).forEach(Member::close);
    }

    @Test
    void theMemberGoesOnAndNothingIsLeftOfTheOldBundle() throws Exception {
        try (Shell shell = new Shell(b.data)) {
            Matcher id = Pattern.compile("(\\d+)\\|[^\\n]*\\|\\s*io\\.holdfast\\.consensus-raft ").matcher(shell.run("felix:lb -s"));
            assertThat(id.find()).isTrue();
            for (int i = 0; i < UPDATES; i++) {
                shell.run("felix:update " + id.group(1));
                // both have to agree on it
                b.pin(CIDS[i]);
                a.has(CIDS[i]);
            }
        }
        eventually("its class loaders are collected", BOUND, () -> b.node().loaders("io.holdfast.consensus.raft."),
                l -> l.size() <= 1 + RunningNode.KEPT_LOADERS);
        assertThat(b.node().log()).as("traces in the log").noneMatch(l -> l.contains("\tat "));
    }
}
