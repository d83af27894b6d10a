package io.holdfast.consensus.raft.internal;

import static io.holdfast.consensus.raft.internal.LiveMember.done;
import static io.holdfast.testkit.state.TestPins.cid;
import static io.holdfast.testkit.state.TestPins.pin;
import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.spi.consensus.PinsetComparison;
import io.holdfast.spi.consensus.PinsetComparison.Result;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.testkit.state.memory.MemoryState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members compare their pinsets over real connections. A change that bypasses the log stands for an entry that a member missed. */
@Timeout(300)
@Tag("slow")
class ComparisonTest {
    private static final int MISSED_PIN = 1;
    private static final int MISSED_UNPIN = 2;

    @TempDir
    Path data;
    private List<LiveMember> all = List.of();

    @AfterEach
    void stop() {
        all.forEach(LiveMember::close);
    }

    private void found(int members) throws Exception {
        all = LiveMember.founded(data, members);
        done(leader().consensus.pin(pin(MISSED_PIN)));
        for (LiveMember member : all) {
            done(member.consensus.waitForSync());
            awaits(member, Result.AGREES);
        }
    }

    private LiveMember leader() {
        return RaftPeers.first("somebody leads", all, member -> member.consensus.leads());
    }

    private LiveMember follower() {
        LiveMember leader = leader();
        return all.stream().filter(member -> member != leader).findFirst().orElseThrow();
    }

    private static void missEntries(LiveMember member) {
        synchronized (member.state) {
            member.state.apply(List.of(PinChange.remove(cid(MISSED_PIN)), PinChange.put(pin(MISSED_UNPIN))), member.state.position(), true);
        }
    }

    private static void awaits(LiveMember member, Result result) {
        until(member.id() + " " + result,
                () -> member.consensus.isReady()
                        && member.consensus.pinsetComparison().map(PinsetComparison::result).orElse(null) == result);
    }

    private static void awaitsRepair(LiveMember member) {
        until("it has fetched the pinset", () -> !member.consensus.formerPins().isEmpty());
        awaits(member, Result.AGREES);
        assertThat(member.state.get(cid(MISSED_PIN))).isPresent();
        assertThat(member.state.get(cid(MISSED_UNPIN))).isEmpty();
        assertThat(member.consensus.reasonToKeep(cid(MISSED_UNPIN))).isPresent();
        assertThat(member.consensus.reasonToKeep(cid(MISSED_PIN))).isEmpty();
    }

    private CompletableFuture<Void> write(LiveMember through, AtomicBoolean enough) {
        return CompletableFuture.runAsync(() -> {
            for (int from = 100; !enough.get(); from += 50) {
                CompletableFuture.allOf(IntStream.range(from, from + 50).mapToObj(n -> through.consensus.pin(pin(n)).toCompletableFuture())
                        .toArray(CompletableFuture[]::new)).join();
            }
        });
    }

    @Test
    void aFollowerThatMissedEntriesIsRepairedUnderLoadAndKeepsItsFormerPins() throws Exception {
        found(3);
        LiveMember wrong = follower();
        wrong.stop();
        missEntries(wrong);
        wrong.patience = Duration.ofMinutes(2);
        AtomicBoolean enough = new AtomicBoolean();
        CompletableFuture<Void> writer = write(leader(), enough);
        try {
            wrong.start(LiveMember.ids(all));
            until("it has fetched the pinset", () -> {
                assertThat(wrong.consensus.reasonToKeep(cid(MISSED_UNPIN))).isPresent();
                return !wrong.consensus.formerPins().isEmpty();
            });
            awaitsRepair(wrong);
        } finally {
            enough.set(true);
        }
        writer.get();
        until("all are equal", () -> all.stream().map(member -> member.state.digest()).distinct().count() == 1);

        wrong.stop();
        awaitsRepair(wrong.start(LiveMember.ids(all)));
        done(wrong.consensus.releaseFormerPins());
        assertThat(wrong.consensus.reasonToKeep(cid(MISSED_UNPIN))).isEmpty();
    }

    @Test
    void anIdleLeaderThatDiffersStepsDownAndIsRepaired() throws Exception {
        found(3);
        LiveMember wrong = leader();
        List<String> results = new CopyOnWriteArrayList<>();
        wrong.consensus.addEventListener(event -> results.add(event.about().get("result") + " " + wrong.consensus.isReady()));
        long term = wrong.consensus.log().orElseThrow().term();
        LiveMember other = follower();
        other.stop();
        until("it has missed the other", () -> wrong.consensus.pinsetComparison().orElseThrow().detail().contains("is not connected"));
        missEntries(wrong);
        // a member that comes makes all compare
        other.start(LiveMember.ids(all));
        awaitsRepair(wrong);
        assertThat(results).containsSubsequence("differs false", "agrees false");
        assertThat(wrong.consensus.log().orElseThrow().term()).isGreaterThan(term);

        done(wrong.consensus.pin(pin(MISSED_UNPIN)));
        until("the pin is back", () -> wrong.consensus.formerPins().isEmpty());
    }

    @Test
    void twoMembersOnlyRaiseTheAlarmUntilTheOperatorChooses() throws Exception {
        found(2);
        LiveMember wrong = follower();
        wrong.stop();
        missEntries(wrong);
        wrong.start(LiveMember.ids(all));
        for (LiveMember member : all) {
            awaits(member, Result.NO_MAJORITY);
            assertThat(member.consensus.reasonToKeep(cid(MISSED_PIN))).isEmpty();
        }
        done(wrong.consensus.pin(pin(3)));
        assertThat(wrong.state.get(cid(MISSED_UNPIN))).isPresent();

        done(wrong.consensus.refetch(leader().id()));
        awaitsRepair(wrong);
    }

    /** Keeps no digest, or a wrong one until it is recomputed. */
    private static final class OddState extends MemoryState {
        private volatile boolean hasDigest;
        private volatile boolean isWrong = true;

        @Override
        public synchronized Optional<PinsetDigest> digest() {
            return super.digest().filter(digest -> hasDigest).map(digest -> isWrong ? digest.plus(new byte[1]) : digest);
        }

        @Override
        public synchronized Optional<PinsetDigest> recomputeDigest() {
            isWrong = isWrong && !hasDigest;
            return digest();
        }
    }

    @Test
    void aMissingDigestBlocksNothingAndAWrongOneIsRecomputed() throws Exception {
        found(3);
        LiveMember odd = follower();
        odd.stop();
        OddState state = new OddState();
        state.apply(List.of(PinChange.put(pin(MISSED_PIN))), odd.state.position(), true);
        odd.state = state;
        awaits(odd.start(LiveMember.ids(all)), Result.COULD_NOT_COMPARE);
        assertThat(odd.consensus.reasonToKeep(cid(3))).isEmpty();

        odd.stop();
        state.hasDigest = true;
        awaits(odd.start(LiveMember.ids(all)), Result.AGREES);
        assertThat(state.isWrong).isFalse();
        assertThat(odd.node.data().resolve("former-pinsets")).doesNotExist();
    }
}
