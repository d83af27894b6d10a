package io.holdfast.state.internal;

import static io.holdfast.testkit.state.TestPins.cid;
import static io.holdfast.testkit.state.TestPins.pin;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.PinProto;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.OrderedStores;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.testkit.state.StateDigestContract;
import io.holdfast.testkit.state.memory.MemoryState;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class DigestTest {
    @Nested
    class Memory extends StateDigestContract {
        @Override
        protected State open(Path folder) {
            return new MemoryState();
        }

        @Override
        protected void close(State opened) {
            ((MemoryState) opened).close();
        }

        @Override
        protected boolean isDurable() {
            return false;
        }
    }

    @Nested
    class Rocks extends Stored {
        Rocks() {
            super(TestStores.ROCKSDB);
        }
    }

    @Nested
    class Mv extends Stored {
        Mv() {
            super(TestStores.MVSTORE);
        }
    }

    abstract static class Stored extends StateDigestContract {
        private final TestStores kind;
        private OrderedStores stores;

        Stored(TestStores kind) {
            this.kind = kind;
        }

        @Override
        protected StoreState open(Path folder) throws Exception {
            if (stores == null) {
                stores = kind.start(data);
            }
            return new StoreState(stores.open(folder.getFileName().toString()));
        }

        @Override
        protected void close(State opened) throws Exception {
            ((StoreState) opened).close();
        }

        @AfterEach
        final void stopStores() {
            kind.stop(stores);
        }

        /** Opens a State with pins 1 and 2 at position 2, after this batch has bypassed it. */
        private StoreState after(WriteBatch bypass) throws Exception {
            try (OrderedStore store = stores.open("older")) {
                new StoreState(store).apply(List.of(PinChange.put(pin(1)), PinChange.put(pin(2))), 2, true);
                store.write(bypass, true);
            }
            return open(Path.of("older"));
        }

        @Test
        void aStoreOfAReleaseGetsADigestThatLasts() throws Exception {
            try (StoreState state = after(new WriteBatch().delete(Keys.DIGEST))) {
                state.apply(List.of(PinChange.remove(cid(1)), PinChange.put(pin(3))), 3, true);
                assertThat(state.digest()).isEmpty();
                assertThat(state.recomputeDigest()).contains(expected(state));
            }
            try (StoreState state = open(Path.of("older"))) {
                assertThat(state.digest()).contains(expected(state));
            }
        }

        @Test
        void theDigestIsUnknownAfterAnOlderVersionHasWritten() throws Exception {
            WriteBatch unpin = new WriteBatch().delete(Keys.pin(cid(1))).put(Keys.STANDING, Standing.indexed(3, 1).encode());
            try (StoreState state = after(unpin)) {
                assertThat(state.digest()).isEmpty();
                assertThat(state.recomputeDigest()).contains(PinsetDigest.EMPTY.plus(PinProto.encode(pin(2))).at(3));
            }
        }

        @Test
        void recomputingCorrectsAWrongDigest() throws Exception {
            try (StoreState state = after(new WriteBatch().put(Keys.pin(cid(1)), PinProto.encode(pin(1, "altered"))))) {
                assertThat(state.digest().orElseThrow()).isNotEqualTo(expected(state));
                state.recomputeDigest();
                assertThat(state.digest()).contains(expected(state));
            }
        }

        @Test
        void anotherEncodingOfAPinAndAnUnreadablePinLeaveNoTrace() throws Exception {
            byte[] usual = PinProto.encode(pin(1));
            // protobuf lets a later field override an earlier one: this repeats the type
            byte[] longer = ByteBuffer.allocate(2 + usual.length).put(new byte[] {0x10, 1}).put(usual).array();
            try (StoreState state = after(new WriteBatch().put(Keys.pin(cid(1)), longer).put(Keys.pin(cid(2)), new byte[] {-1}))) {
                state.recomputeDigest();
                state.apply(List.of(PinChange.remove(cid(2))), 3, false);
                assertThat(state.digest()).contains(PinsetDigest.EMPTY.plus(usual).at(3));
                state.apply(List.of(PinChange.remove(cid(1))), 4, false);
                assertThat(state.digest()).contains(PinsetDigest.EMPTY.at(4));
            }
        }
    }
}
