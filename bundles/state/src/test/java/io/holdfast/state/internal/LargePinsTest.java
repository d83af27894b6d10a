package io.holdfast.state.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.OrderedStores;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.testkit.state.TestPins;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargePinsTest {
    private static final Map<String, String> METADATA =
            IntStream.range(0, 10_000).boxed().collect(Collectors.toMap(i -> "k" + i, i -> "v"));

    private static PinChange put(int number, Map<String, String> metadata) {
        return PinChange.put(Pin.of(TestPins.cid(number), PinOptions.DEFAULT.withName("n").withMetadata(metadata)));
    }

    @Test
    void batchesStaySmallAndTheIndexStaysExact(@TempDir Path data) throws IOException {
        OrderedStores stores = TestStores.ROCKSDB.start(data);
        OrderedStore store = stores.open("state");
        try (StoreState state = new StoreState(store)) {
            state.apply(IntStream.range(0, 7).mapToObj(i -> put(i, METADATA)).toList(), 1, false);
            WriteBatch page = new WriteBatch();
            assertThat(IndexBuilder.collect(store, new byte[0], 256, page)).isNotNull();
            assertThat(page.changes()).hasSize(10_001);

            List<PinChange> changes = new ArrayList<>(IntStream.range(0, 6).mapToObj(i -> PinChange.remove(TestPins.cid(i))).toList());
            changes.add(put(6, Map.of("k1", "v")));
            changes.add(put(6, Map.of("k2", "v")));
            Changes collected = new Changes(new PinValues(store), Standing.indexed(1, 7), PinsetDigest.EMPTY);
            collected.add(changes);
            assertThat(collected.batch().changes()).hasSizeLessThan(51_000);

            state.apply(changes, 2, false);
            StoredIndex.check(store, "after the changes");
        } finally {
            TestStores.ROCKSDB.stop(stores);
        }
    }
}
