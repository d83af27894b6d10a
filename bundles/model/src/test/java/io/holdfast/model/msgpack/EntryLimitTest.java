package io.holdfast.model.msgpack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EntryLimitTest {
    @Test
    void refusesALongListOfEmptyEntries() {
        byte[] nils = HexFormat.of().parseHex("dd00080000" + "c0".repeat(0x80000));
        assertThatIllegalArgumentException().isThrownBy(() -> Msgpack.METRICS.decode(nils)).withMessageContaining("found 524288 entries");
    }

    @Test
    void countsNestedListsTogether() {
        MsgpackCodec<Map<String, List<String>>> codec = Msgpack.map(Msgpack.TEXT_LIST);
        List<String> half = Collections.nCopies(200_000, "");
        byte[] both = codec.encode(Map.of("a", half, "b", half));
        assertThat(codec.decode(codec.encode(Map.of("a", half))).get("a")).hasSameSizeAs(half);
        assertThatIllegalArgumentException().isThrownBy(() -> codec.decode(both)).withMessageContaining("found 200000 entries");
    }

    @Test
    void readsALongListOfRealEntries() {
        assertThat(Msgpack.PEERS.decode(Msgpack.PEERS.encode(Collections.nCopies(300_000, Samples.A)))).hasSize(300_000);
    }
}
