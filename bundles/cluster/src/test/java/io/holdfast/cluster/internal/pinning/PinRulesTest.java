package io.holdfast.cluster.internal.pinning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cluster.internal.placement.Trust;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.testkit.state.TestPins;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PinRulesTest {
    @Test
    void aClientCannotSayThatAPinMoves() {
        PinOptions options = TestPins.pin(1).options().withReplication(1, 2)
                .withMetadata(Map.of("owner", "ann", "holdfast/move", "nobody", "holdfast/move-to-balance", "true"));
        Pin prepared = PinRules.prepare(Pin.of(TestPins.cid(1), options), null, null, Instant.EPOCH);
        assertThat(prepared.options().metadata()).containsOnly(Map.entry("owner", "ann"));
    }

    /** Else its pin would go with the last request. */
    @Test
    void aClientsPinIsItsOwnAlsoWhenItCopiesThatOfARequest() {
        PinOptions options =
                TestPins.pin(1).options().withReplication(1, 2).withMetadata(Map.of("owner", "ann", RequestChange.MARK, "true"));
        Pin requested = Pin.of(TestPins.cid(1), options);
        assertThat(PinRules.prepare(requested, requested, null, Instant.EPOCH).options().metadata())
                .containsOnly(Map.entry("owner", "ann"));
        assertThat(PinRules.update(TestPins.pin(2), requested, Instant.EPOCH).options().metadata()).containsOnly(Map.entry("owner", "ann"));
    }

    @Test
    void aRuleThatCannotBeReadOrFollowedIsRefused() {
        assertThatThrownBy(() -> prepare(1, "eu")).hasMessageContaining("found 'eu', expected <tag>:<value>");
        assertThatThrownBy(() -> prepare(-1, "region:eu")).hasMessageContaining("expected factors from 1 on");
        assertThat(prepare(1, "region:eu").options().metadata()).containsKey("holdfast/place");
    }

    /** Nobody else removes the shards of an upload whose peer has died. */
    @Test
    void aShardIsUnpinnedByItselfOnlyWhenItHasExpired() {
        Instant end = Instant.ofEpochSecond(1000);
        Pin shard = new Pin(TestPins.cid(1), PinOptions.DEFAULT.withExpireAt(end), PinType.SHARD, List.of(), 1, null, Instant.EPOCH);
        assertThatThrownBy(() -> PinRules.checkUnpin(shard, end)).hasMessageContaining("cannot unpin a shard directly");
        assertThatCode(() -> PinRules.checkUnpin(shard, end.plusSeconds(1))).doesNotThrowAnyException();
    }

    private static Pin prepare(int factor, String rule) {
        PinOptions options = PinOptions.DEFAULT.withReplication(factor, factor).withMetadata(Map.of("holdfast/place", rule));
        return PinRules.prepare(Pin.of(TestPins.cid(1), options), null, null, Instant.EPOCH);
    }

    @Test
    void refusesAHugeCid() {
        Pin huge = Pin.of(Cid.v1(Cid.RAW, Multihash.of(Multihash.IDENTITY, new byte[9000])), PinOptions.DEFAULT);
        ClusterConfig defaults = new ClusterConfig(-1, -1, Duration.ofHours(1), Duration.ofHours(1), false, Trust.ANY);

        assertThatThrownBy(() -> PinRules.prepare(huge, null, defaults, Instant.EPOCH))
                .isInstanceOf(ClusterException.Invalid.class).hasMessage("cid: found 9005 bytes, expected at most 8192");
    }
}
