package io.holdfast.cluster.internal.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.PeerRepoGc;
import io.holdfast.model.RepoGc;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.state.TestPins;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class ListedKeysTest {
    private final ListedKeys listed = new ListedKeys();

    private static PeerRepoGc removed(int blocks) {
        return new PeerRepoGc(TestNode.PEER, "", Collections.nCopies(blocks, new RepoGc(TestPins.cid(1), "")), "");
    }

    @Test
    void onlyAShortenedListHasANotice() {
        assertThat(listed.shorten(removed(99_999)).error()).isEmpty();
        assertThat(listed.notice()).isEmpty();

        PeerRepoGc shortened = listed.shorten(removed(5));

        assertThat(shortened.keys()).hasSize(1);
        assertThat(shortened.error()).contains("removed 5 blocks", "incomplete");
        assertThat(listed.notice()).contains("removed 100004 blocks");
        assertThat(listed.shorten(removed(0)).error()).isEmpty();
    }
}
