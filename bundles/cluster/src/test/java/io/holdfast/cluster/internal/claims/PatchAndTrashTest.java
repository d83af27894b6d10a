package io.holdfast.cluster.internal.claims;

import static io.holdfast.cluster.internal.claims.ClaimingPeer.OTHER;
import static io.holdfast.cluster.internal.claims.ClaimingPeer.SELF;
import static io.holdfast.cluster.internal.claims.ClaimingPeer.THIRD;
import static io.holdfast.cluster.internal.claims.ClaimingPeer.get;
import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cluster.internal.placement.PlaceRule;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.Times;
import io.holdfast.spi.claim.PinPatch;
import io.holdfast.spi.claim.Trash;
import io.holdfast.spi.claim.TrashService.Outcome;
import io.holdfast.spi.claim.TrashService.Restoration;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.state.TestPins;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Patches, expiries and restores of plain pins, through the core. */
@Tag("slow")
class PatchAndTrashTest {
    private static final Cid X = TestPins.cid(1);
    private static final Cid Y = TestPins.cid(2);
    private static final PinOptions OPTIONS = PinOptions.DEFAULT.withName("photos").withReplication(1, 1).withMetadata(Map.of("k", "v"));

    private final ClaimingPeer peer = new ClaimingPeer();

    @AfterEach
    void stop() {
        peer.close();
    }

    private Pin pin(Cid cid, PinOptions options) {
        get(peer.core.pin(Pin.of(cid, options)));
        return peer.stored(cid);
    }

    private static PinPatch metadata(String key, String value) {
        return new PinPatch(null, 0, 0, null, null, Map.of(key, value), null);
    }

    private Pin patch(PinPatch patch, PeerId... preferred) {
        return get(peer.core.patch(X, patch, List.of(preferred)));
    }

    private List<Cid> trash() {
        return get(Feeds.toList(peer.trash().list(Instant.EPOCH))).stream().map(removed -> removed.pin().cid()).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMoveKeepsTheOtherOptions(boolean supportsClaims) {
        peer.supportsClaims = supportsClaims;
        Pin before = pin(X, OPTIONS.withExpireAt(peer.now().plusSeconds(3600)));
        for (PeerId to : List.of(OTHER, THIRD)) {
            assertThat(patch(metadata(PlaceRule.KEY, "peer:" + to)).allocations()).containsExactly(to);
        }
        assertThat(patch(metadata(PlaceRule.KEY, ""), SELF)).isEqualTo(before.withAllocations(List.of(SELF)));
    }

    @Test
    void aMoveKeepsAConcurrentChange() {
        pin(X, OPTIONS);
        patch(PinPatch.NONE, SELF);
        peer.interloper = () -> patch(new PinPatch("renamed", 2, 2, null, null, Map.of(), null), SELF, OTHER);
        Pin moved = patch(metadata(PlaceRule.KEY, "!peer:" + SELF));
        assertThat(moved.options().name()).isEqualTo("renamed");
        assertThat(moved.allocations()).containsExactlyInAnyOrder(OTHER, THIRD);
    }

    @Test
    void aWrongPatchChangesNothing() {
        Pin before = pin(X, OPTIONS);
        Map<PinPatch, String> wrong = Map.of(new PinPatch(null, 2, 0, null, null, Map.of(), null), "found 2 and 1",
                new PinPatch("n", 4, 4, null, null, Map.of(), null), "not enough peers",
                new PinPatch(null, 0, 0, PinMode.DIRECT, null, Map.of(), null), "found direct, expected recursive",
                new PinPatch(null, 0, 0, null, Instant.EPOCH, Map.of(), null), "expected a time in the future",
                metadata(RequestChange.MARK, "true"), "found the key holdfast/requested",
                metadata(PlaceRule.KEY, "nonsense"), "expected <tag>:<value>");
        wrong.forEach((patch, message) -> assertThatThrownBy(() -> patch(patch)).hasMessageContaining(message));
        assertThatThrownBy(() -> patch(PinPatch.NONE, TestNode.generate(null, null).id())).hasMessageContaining("the ID of a member");
        assertThatThrownBy(() -> get(peer.core.patch(Y, PinPatch.NONE, List.of()))).isInstanceOf(ClusterException.NotFound.class);
        assertThat(peer.stored(X)).isEqualTo(before);
    }

    @Test
    void patchesCannotGrowAPinWithoutLimit() {
        String value = "v".repeat(50_000);
        pin(X, OPTIONS.withMetadata(Map.of("a", value)));
        peer.interloper = () -> patch(metadata("b", value));
        assertThatThrownBy(() -> patch(metadata("c", value))).hasMessageContaining("expected at most 131072");
        assertThatThrownBy(() -> patch(metadata("d", value))).hasMessageContaining("expected at most 131072");
        assertThat(peer.stored(X).options().metadata()).containsOnlyKeys("a", "b");
    }

    @Test
    void aPinWithMuchMetadataCanStillMoveAndShrink() {
        pin(X, OPTIONS.withMetadata(Map.of("a", "v".repeat(200_000), "b", "v")));
        assertThat(patch(metadata(PlaceRule.KEY, "peer:" + OTHER)).allocations()).containsExactly(OTHER);
        assertThat(patch(metadata("b", "")).options().metadata()).containsOnlyKeys("a", PlaceRule.KEY);
    }

    @Test
    void aPinThatComesJustBeforeAnExpiryWins() {
        pin(X, OPTIONS.withExpireAt(peer.now().plusSeconds(60)));
        pin(Y, OPTIONS.withExpireAt(peer.now().plusSeconds(120)));
        peer.interloper = () -> pin(X, OPTIONS);
        peer.restartAfter(Duration.ofHours(1));
        until("the later pin has expired", () -> peer.state.get(Y).isEmpty());
        assertThat(peer.stored(X).options().expireAt()).isEqualTo(Times.ZERO);
    }

    @Test
    void anUpdateCopiesTheOwnClaimAndHoldsTheOldContent() {
        Instant expiry = pin(X, OPTIONS.withExpireAt(peer.now().plusSeconds(3600))).options().expireAt();
        String request = peer.request(X);
        assertThat(pin(Y, PinOptions.DEFAULT.withPinUpdate(X)).options().expireAt()).isEqualTo(expiry);
        get(peer.requests().remove(request));
        get(peer.core.unpinReplaced(X, Y));
        assertThat(Trash.find(peer.state, X).orElseThrow().replacedBy()).isEqualTo(Y);
    }

    @Test
    void anUpdateKeepsTheHoldersOfItsTarget() {
        pin(X, OPTIONS);
        PeerId holder = pin(Y, OPTIONS.withName("target")).allocations().get(0);
        patch(PinPatch.NONE, holder.equals(SELF) ? OTHER : SELF);
        Pin updated = pin(Y, PinOptions.DEFAULT.withPinUpdate(X));
        assertThat(updated.options().name()).isEqualTo("photos");
        assertThat(updated.allocations()).containsExactly(holder);
    }

    @Test
    void aPinReturnsWithItsOptionsAndRequests() {
        Instant expiry = pin(X, OPTIONS.withExpireAt(peer.now().plusSeconds(3600))).options().expireAt();
        String request = peer.request(X);
        Pin before = peer.stored(X);
        get(peer.core.unpin(X));
        assertThat(trash()).containsExactly(X);

        assertThat(get(peer.trash().restore(X))).isEqualTo(before);
        assertThat(trash()).isEmpty();
        assertThatThrownBy(() -> get(peer.trash().restore(X))).hasMessage(X + " is not in the trash");
        get(peer.requests().remove(request));
        assertThat(peer.stored(X).options().expireAt()).isEqualTo(expiry);
    }

    @Test
    void aRestoreKeepsANewerPinAndJoinsANewerRequest() {
        pin(X, OPTIONS);
        pin(Y, OPTIONS);
        get(peer.core.unpinAll(List.of(X, Y)));
        pin(X, OPTIONS.withName("newer"));
        String request = peer.request(Y);
        assertThat(trash()).isEmpty();

        assertThat(get(Feeds.toList(peer.trash().restoreAll(Instant.EPOCH)))).containsExactly(new Restoration(Y, Outcome.RESTORED, ""));
        get(peer.requests().remove(request));
        assertThat(peer.stored(X).options().name()).isEqualTo("newer");
        assertThat(peer.stored(Y).options().name()).isEqualTo("photos");
    }

    @Test
    void allPinsSinceATimeReturnButNotTheExpiredOnes() {
        pin(X, OPTIONS);
        get(peer.core.unpin(X));
        pin(Y, OPTIONS.withExpireAt(peer.now().plusSeconds(60)));
        Instant since = peer.now().plusSeconds(1);
        peer.restartAfter(Duration.ofHours(1));
        until("the pin has expired", () -> peer.state.count() == 0);
        List<Pin> many = LongStream.range(100, 1300).mapToObj(TestPins::pin).toList();
        get(peer.core.pinAll(many));
        get(peer.core.unpinAll(many.stream().map(Pin::cid).toList()));

        assertThat(get(Feeds.toList(peer.trash().restoreAll(since)))).hasSize(1201).filteredOn(one -> one.outcome() != Outcome.RESTORED)
                .containsExactly(new Restoration(Y, Outcome.EXPIRED, ""));
        assertThat(peer.state.count()).isEqualTo(1200);
        assertThat(trash()).containsExactly(Y, X);
        assertThat(get(peer.trash().restore(Y)).options().expireAt()).isEqualTo(Times.ZERO);
    }

    @Test
    void aPeerThatIsBehindRestoresTheLatestRemoval() {
        pin(X, OPTIONS);
        get(peer.core.unpin(X));
        peer.caughtUp = new CompletableFuture<>();

        CompletionStage<Pin> restored = peer.trash().restore(X);
        pin(X, OPTIONS.withName("newer"));
        get(peer.core.unpin(X));
        peer.caughtUp.complete(null);

        assertThat(get(restored).options().name()).isEqualTo("newer");
    }

    @Test
    void aFailedRestoreCanBeRepeated() {
        pin(X, OPTIONS);
        get(peer.core.unpin(X));
        peer.fails = change -> true;
        assertThat(get(Feeds.toList(peer.trash().restoreAll(Instant.EPOCH)))).containsExactly(new Restoration(X, Outcome.FAILED, "killed"));
        peer.fails = change -> false;
        assertThat(get(peer.trash().restore(X)).options().name()).isEqualTo("photos");
    }

    @Test
    void theTrashForgetsAfterSevenDays() {
        pin(X, OPTIONS);
        get(peer.core.unpin(X));
        peer.leads = false;
        peer.restartAfter(Trash.MAX_AGE.plusHours(1));
        assertThat(trash()).isEmpty();
        assertThatThrownBy(() -> get(peer.trash().restore(X))).isInstanceOf(ClusterException.NotFound.class);
        peer.leads = true;
        until("the leader has deleted the entry", () -> Trash.find(peer.state, X).isEmpty());
    }
}
