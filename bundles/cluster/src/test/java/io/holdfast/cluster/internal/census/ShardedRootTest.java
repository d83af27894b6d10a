package io.holdfast.cluster.internal.census;

import static io.holdfast.cluster.internal.census.TestMembers.A;
import static io.holdfast.cluster.internal.census.TestMembers.B;
import static io.holdfast.cluster.internal.census.TestMembers.C;
import static io.holdfast.cluster.internal.census.TestMembers.get;
import static io.holdfast.model.TrackerStatus.CLUSTER_ERROR;
import static io.holdfast.model.TrackerStatus.PINNED;
import static io.holdfast.model.TrackerStatus.PINNING;
import static io.holdfast.model.TrackerStatus.PIN_ERROR;
import static io.holdfast.model.TrackerStatus.SHARDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.spi.census.CopyQuery;
import io.holdfast.spi.census.PinReport;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.testkit.state.TestPins;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardedRootTest {
    private static final Cid ROOT = TestPins.cid(1000);
    private static final Cid INDEX = Cid.v1(Cid.DAG_CBOR, TestPins.cid(1001).multihash());

    private final TestMembers cluster = new TestMembers();
    private final List<Cid> shards = new ArrayList<>();

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Adds a root whose shards of 10 bytes are on B and C. */
    private void add(int count) {
        ByteArrayOutputStream links = new ByteArrayOutputStream();
        links.writeBytes(new byte[] {(byte) 0x98, (byte) count});
        for (int i = 0; i < count; i++) {
            PinOptions options =
                    new PinOptions(2, 2, "old-shard-" + i, PinMode.RECURSIVE, 10, List.of(), Times.ZERO, Map.of(), null, List.of());
            Cid shard =
                    cluster.put(new Pin(TestPins.cid(i), options, PinType.SHARD, List.of(B, C), 1, null, Times.ZERO), null, PINNED, PINNED);
            shards.add(shard);
            links.writeBytes(new byte[] {(byte) 0xd8, 42, 0x58, (byte) (shard.size() + 1), 0});
            links.writeBytes(shard.toBytes());
        }
        get(cluster.daemon.putBlock(INDEX, ByteBuffer.wrap(links.toByteArray())));
        PinOptions options = PinOptions.DEFAULT.withReplication(-1, -1).withName("film");
        cluster.put(new Pin(INDEX, options, PinType.CLUSTER_DAG, List.of(), 0, ROOT, Times.ZERO), PINNED, PINNED, PINNED);
        cluster.put(new Pin(ROOT, options, PinType.META, List.of(), 0, INDEX, Times.ZERO), SHARDED, SHARDED, SHARDED);
    }

    private List<PinInfoShort> statuses() {
        PinInfoShort sharded = PinInfoShort.of(SHARDED, Instant.EPOCH, "");
        GlobalPinInfo info =
                new GlobalPinInfo(ROOT, "film", List.of(), List.of(), Instant.EPOCH, Map.of(), Map.of(A, sharded, B, sharded, C, sharded));
        return Stream.of(A, B, C).map(get(cluster.census.withWorstShard(info)).peerMap()::get).toList();
    }

    @ParameterizedTest(name = "{0} shards")
    @ValueSource(ints = {3, 40})
    void aRootIsAsSafeAsItsWorstShard(int count) {
        add(count);
        assertThat(cluster.unsafe()).isEmpty();
        assertThat(cluster.report(ROOT).size()).isEqualTo(10L * count);
        assertThat(statuses()).extracting(PinInfoShort::status).containsOnly(SHARDED);

        cluster.peer(B).statuses.put(shards.get(0), PINNING);
        assertThat(cluster.unsafe()).isEqualTo(Map.of(ROOT, Safety.SHORT, shards.get(0), Safety.SHORT));
        assertThat(statuses()).extracting(PinInfoShort::status).containsExactly(SHARDED, PINNING, SHARDED);

        cluster.record(B, shards.get(1), "a block is altered", "");
        cluster.peer(C).statuses.put(shards.get(1), PIN_ERROR);
        assertThat(cluster.unsafe()).isEqualTo(Map.of(ROOT, Safety.LOST, shards.get(0), Safety.SHORT, shards.get(1), Safety.LOST));
        assertThat(cluster.report(ROOT).copies().shard()).isEqualTo(shards.get(1));
        assertThat(statuses()).extracting(PinInfoShort::status).containsOnly(PIN_ERROR);
        assertThat(statuses().get(0).error()).isEqualTo("shard " + shards.get(1) + ": a block is altered");
        assertThat(get(Feeds.toList(cluster.census.list(CopyQuery.of(Safety.WITHOUT_COPY))))).extracting(PinReport::names)
                .containsExactly(List.of("film"), List.of("film"));
    }

    @Test
    void aRootWhoseHoldersAreAwayIsUnreachable() {
        add(2);
        cluster.peer(B).health = CensusMember.Health.AWAY;
        cluster.peer(C).health = CensusMember.Health.AWAY;
        assertThat(cluster.unsafe()).containsEntry(ROOT, Safety.UNREACHABLE);
        assertThat(statuses()).extracting(PinInfoShort::status).containsOnly(CLUSTER_ERROR);
    }

    @Test
    void aRootWithAShardOutsideThePinsetIsLost() {
        add(2);
        cluster.state.apply(List.of(PinChange.remove(shards.get(0))), cluster.state.position() + 1, false);
        assertThat(cluster.unsafe()).isEqualTo(Map.of(ROOT, Safety.LOST));
    }

    @Test
    void aRootWhoseIndexCannotBeReadIsNotSafe() {
        add(2);
        get(cluster.daemon.putBlock(INDEX, ByteBuffer.wrap(new byte[] {(byte) 0x98})));
        assertThat(cluster.unsafe()).isEqualTo(Map.of(ROOT, Safety.SHORT));
        assertThat(statuses().get(0).error()).contains("cannot read the list of the shards");
    }
}
