package io.holdfast.consensus.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.testkit.node.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class MemberCheckTest {
    private final List<PeerId> members = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    private final MemberCheck check = new MemberCheck(members::contains, () -> caughtUp);

    @Test
    void aNewMemberWaitsUntilItsEntryArrives() {
        CompletableFuture<Boolean> answer = check.check(TestNode.PEER).toCompletableFuture();
        members.add(TestNode.PEER);
        assertThat(check.check(TestNode.PEER)).as("a known member does not wait").isCompletedWithValue(true);
        caughtUp.complete(null);
        assertThat(answer.join()).isTrue();
    }

    @Test
    void aNonMemberIsRefused() {
        caughtUp.complete(null);
        assertThat(check.check(TestNode.PEER).toCompletableFuture().join()).isFalse();
    }

    @Test
    void withoutALeaderTheAnswerIsUnknown() {
        caughtUp.completeExceptionally(new ClusterException.NotReady("there is no leader", Duration.ZERO));
        assertThatThrownBy(check.check(TestNode.PEER).toCompletableFuture()::join).hasCauseInstanceOf(ClusterException.NotReady.class);
    }
}
