package io.holdfast.state.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinProto;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.PinPatch;
import io.holdfast.spi.claim.ShardSet;
import io.holdfast.spi.consensus.PinsetWriter;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStore.Cursor;
import io.holdfast.spi.store.OrderedStore.Snapshot;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.state.TestPins;
import io.holdfast.testkit.state.memory.MemoryState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members batch the same log differently, and in different stores. They must end with the same pins and records. */
@Tag("slow")
class ClaimBatchingTest {
    private static final Instant START = Instant.parse("2026-01-10T00:00:00Z");
    private static final int CHANGES = 1500;
    private static final int CIDS = 8;

    private final Random random = new Random(29);

    @Test
    void theResultDoesNotDependOnTheBatches(@TempDir Path data) throws Exception {
        List<ObjLongConsumer<PinsetWriter>> log = IntStream.range(0, CHANGES).mapToObj(this::entry).toList();
        MemoryState single = new MemoryState();
        apply(log, single, () -> 1);
        assertThat(content(single)).hasSizeGreaterThan(CHANGES / 10);
        for (TestStores kind : List.of(TestStores.ROCKSDB, TestStores.MVSTORE)) {
            StatesIn states = new StatesIn(kind);
            State batched = states.open(data.resolve(kind.name()));
            try {
                apply(log, batched, () -> 1 + random.nextInt(60));
                assertThat(content(batched)).isEqualTo(content(single));
            } finally {
                StatesIn.close(batched);
                states.stop();
            }
        }
        single.close();
    }

    private static void apply(List<ObjLongConsumer<PinsetWriter>> log, State state, IntSupplier batch) {
        for (int at = 0; at < log.size();) {
            try (PinsetWriter writer = new PinsetWriter(state, told -> {})) {
                for (int end = Math.min(log.size(), at + batch.getAsInt()); at < end; at++) {
                    log.get(at).accept(writer, at + 1);
                }
                writer.end(at, false);
            }
        }
    }

    private static List<String> content(State state) throws IOException {
        List<String> all = new ArrayList<>();
        try (State.Pins pins = state.list(null);
                Snapshot records = state.records().orElseThrow();
                Cursor keys = records.range(null, null)) {
            while (pins.next()) {
                all.add(HexFormat.of().formatHex(PinProto.encode(pins.pin())));
            }
            while (keys.next()) {
                all.add(HexFormat.of().formatHex(keys.key()) + "=" + HexFormat.of().formatHex(keys.value()));
            }
        }
        return all;
    }

    private ObjLongConsumer<PinsetWriter> entry(int number) {
        Instant now = START.plus(Duration.ofMinutes(10L * number));
        if (random.nextInt(10) > 0) {
            ClaimChange change = change(number, now);
            return (writer, at) -> writer.add(change, at);
        }
        PinChange plain = random.nextBoolean() ? PinChange.put(pin(cid(), now)) : PinChange.remove(cid());
        RequestChange request = request(number, now);
        return random.nextBoolean() ? (writer, at) -> writer.add(plain, at) : (writer, at) -> writer.add(request, at);
    }

    private ClaimChange change(int number, Instant now) {
        Cid cid = cid();
        ShardSet set = new ShardSet(cid, dag());
        return switch (random.nextInt(16)) {
            case 0 -> new ClaimChange.Remove(cid, now);
            case 1 -> new ClaimChange.Replace(cid, cid(), now);
            case 2 -> new ClaimChange.Expire(cid, now);
            case 3, 4, 5 -> new ClaimChange.Request(request(number, now), now);
            case 6 -> new ClaimChange.Patch(cid, new PinPatch("p" + number, random.nextInt(4) - 1, 0, null, null, Map.of(), null), null);
            case 7 -> new ClaimChange.Restore(cid, pin(cid, now));
            case 8 -> new ClaimChange.LinkParts(set, List.of(cid(), cid()));
            case 9 -> new ClaimChange.UpdatePart(cid);
            case 10 -> new ClaimChange.ReleasePart(set, cid(), now);
            case 11 -> new ClaimChange.FinishTask(set, number - random.nextInt(20));
            case 12 -> random.nextBoolean() ? new ClaimChange.TrimTrash(now) : new ClaimChange.CompleteUpload(pin(cid, now));
            default -> new ClaimChange.Put(pin(cid, now));
        };
    }

    private RequestChange request(int number, Instant now) {
        String removed = random.nextBoolean() ? "r" + random.nextInt(6) : null;
        PinRequest added = new PinRequest("r" + random.nextInt(6), cid(), "n" + number, List.of(), Map.of(), now);
        return removed != null && random.nextBoolean() ? RequestChange.remove(removed)
                : new RequestChange(removed, added, Pin.of(added.cid(), PinOptions.DEFAULT.withReplication(-1, -1)));
    }

    private Cid cid() {
        return TestPins.cid(random.nextInt(CIDS));
    }

    private Cid dag() {
        return TestPins.cid(random.nextInt(2));
    }

    private Pin pin(Cid cid, Instant now) {
        int factor = 1 + random.nextInt(2);
        Instant expiry = random.nextBoolean() ? Times.ZERO : now.plusMillis(random.nextInt(20_000_000));
        PinType type = PinType.ofNumber(1 + random.nextInt(4));
        return new Pin(cid, PinOptions.DEFAULT.withReplication(factor, factor).withExpireAt(expiry), type, List.of(TestNode.PEER),
                random.nextInt(2) - 1, type == PinType.DATA ? null : dag(), now);
    }
}
