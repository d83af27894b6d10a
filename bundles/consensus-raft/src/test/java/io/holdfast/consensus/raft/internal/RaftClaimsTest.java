package io.holdfast.consensus.raft.internal;

import static io.holdfast.consensus.raft.internal.LiveMember.done;
import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.Trash;
import io.holdfast.spi.state.State;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.state.TestPins;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When three members write changes of claims. */
@Timeout(300)
@Tag("slow")
class RaftClaimsTest {
    private static final Instant NOW = Instant.parse("2026-01-10T00:00:00Z");

    private List<LiveMember> members = List.of();

    @AfterEach
    void stop() {
        members.forEach(LiveMember::close);
    }

    @Test
    void aMemberThatIsAwayDoesNotEndClaimsButOneWithoutRecordsDoes(@TempDir Path data) throws Exception {
        members = LiveMember.founded(data, 3);
        LiveMember first = members.get(0);
        LiveMember last = members.get(2);
        until("all have greeted each other", () -> members.stream().allMatch(member -> member.consensus.supportsClaims()));
        done(first.consensus.claim(new ClaimChange.Put(TestPins.pin(1))));
        until("all have the pin", () -> members.stream().allMatch(member -> member.state.count() == 1));

        last.stop();
        first.stop();
        RaftPeers.ready(first.start(LiveMember.ids(members)).consensus);
        assertThat(first.consensus.supportsClaims()).isTrue();
        done(first.consensus.claim(new ClaimChange.Remove(TestPins.cid(1), NOW)));
        until("the other member has it in its trash", () -> Trash.find(members.get(1).state, TestPins.cid(1)).isPresent());

        last.consensus = RaftPeers.start(new TestParts().with(State.class, withoutRecords(last.state)), last.node, last.host,
                RaftPeers.settings(LiveMember.ids(members)), changes -> {});
        until("nobody writes claims", () -> members.stream().noneMatch(member -> member.consensus.supportsClaims()));
        assertThat(LiveMember.failure(first.consensus.claim(new ClaimChange.Enable()))).isInstanceOf(ClusterException.NotReady.class);
        until("it has applied the unpin all the same", () -> last.state.count() == 0);
    }

    private static State withoutRecords(State state) {
        return (State) Proxy.newProxyInstance(State.class.getClassLoader(), new Class<?>[] {State.class}, (proxy, method, args) -> {
            try {
                return method.getName().equals("records") ? Optional.empty() : method.invoke(state, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }
}
