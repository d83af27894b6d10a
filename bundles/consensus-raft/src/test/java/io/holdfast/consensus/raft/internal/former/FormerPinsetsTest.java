package io.holdfast.consensus.raft.internal.former;

import static io.holdfast.testkit.state.TestPins.cid;
import static io.holdfast.testkit.state.TestPins.pin;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinProto;
import io.holdfast.model.json.Json;
import io.holdfast.spi.consensus.FormerPins;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.state.memory.MemoryState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormerPinsetsTest {
    private static final PeerId SELF = TestNode.PEER;
    private static final PeerId OTHER = PeerId.parse("12D3KooWCd3eX8r5ihRvzK7P1yPq5aakaBJhG5GNj18YTztPhoCa");

    @TempDir
    Path data;
    private FormerPinsets former;

    @BeforeEach
    void restart() throws IOException {
        if (former != null) {
            former.close();
        }
        former = new FormerPinsets(data, SELF, 1);
        former.open();
    }

    @AfterEach
    void close() {
        former.close();
    }

    private static State with(Pin... pins) {
        State state = new MemoryState();
        state.apply(Arrays.stream(pins).map(PinChange::put).toList(), 1, true);
        return state;
    }

    private static Pin on(PeerId peer, int number) {
        return pin(number).withOptions(pin(number).options().withReplication(1, 1)).withAllocations(List.of(peer));
    }

    private List<Integer> held() {
        return IntStream.range(0, 100).filter(n -> former.reasonToKeep(cid(n)).isPresent()).boxed().toList();
    }

    @Test
    void holdsARecursivePinThatTheNewPinsetHasAsDirect() throws IOException {
        Pin direct = Pin.of(cid(1), PinOptions.DEFAULT.withReplication(-1, -1).withMode(PinMode.DIRECT));
        Pin recursive = Pin.of(cid(1), PinOptions.DEFAULT.withReplication(-1, -1));
        former.save(with(recursive));
        former.compareWith(with(direct));
        assertThat(held()).containsExactly(1);
        former.compareWith(with(recursive));
        assertThat(held()).isEmpty();
    }

    @Test
    void holdsWhatOnlyTheOldPinsetNamesOrAllocatesHere() throws IOException {
        assertThat(held()).isEmpty();
        former.save(with(on(SELF, 1), on(SELF, 2), on(SELF, 3), on(OTHER, 4), on(OTHER, 5)));
        former.compareWith(with(on(SELF, 1), on(OTHER, 2), on(OTHER, 4), on(SELF, 6)));
        assertThat(held()).containsExactly(2, 3, 5);
        FormerPins pins = former.summaries().get(0);
        assertThat(pins.count()).isEqualTo(3);
        assertThat(Files.readAllLines(pins.file())).map(line -> PinProto.encode(Json.parse(line, Json::readPinLine)))
                .containsExactlyInAnyOrder(PinProto.encode(on(SELF, 2)), PinProto.encode(on(SELF, 3)), PinProto.encode(on(OTHER, 5)));

        former.compareWith(with(on(SELF, 2)));
        assertThat(held()).containsExactly(3, 5);
    }

    @Test
    void eachStageOutlivesARestart() throws IOException {
        former.save(with(IntStream.range(0, 70).mapToObj(n -> pin(n)).toArray(Pin[]::new)));
        restart();
        former.load();
        former.release();
        assertThat(held()).as("all, until the new pinset is there").hasSize(100);

        former.update(with(pin(0)));
        restart();
        assertThat(held()).as("all, until the list is read").hasSize(100);
        former.load();
        assertThat(held()).isEqualTo(IntStream.range(1, 70).boxed().toList());

        former.release();
        assertThat(held()).isEmpty();
        restart();
        assertThat(held()).isEmpty();
    }

    @Test
    void aSecondRefetchKeepsTheFirstHoldAndReleasedFoldersAreRotated() throws IOException {
        former.save(with(pin(1)));
        former.compareWith(with(pin(2)));
        former.save(with(pin(2)));
        former.compareWith(with());
        assertThat(held()).containsExactly(1, 2);
        List<FormerPins> both = former.summaries();
        former.release();
        assertThat(both.get(0).file().getParent()).doesNotExist();
        assertThat(both.get(1).file().resolveSibling("pinset.json")).isNotEmptyFile();
    }

    @Test
    void aDamagedListHoldsEverything() throws IOException {
        former.save(with(pin(1)));
        former.compareWith(with());
        Files.writeString(former.summaries().get(0).file(), "{");
        restart();
        former.load();
        former.update(with());
        assertThat(held()).hasSize(100);
    }
}
