package io.holdfast.unixfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnusualBlocksTest {
    private static final Cid ROOT = Cid.v0(new byte[32]);

    private static ByteBuffer block(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    @Test
    void aPathSkipsAMapEntryWhoseKeyIsNoText() {
        // {1: "a", "a": link}
        assertThat(CborPath.follow(block("a2 01 6161 6161 d82a 45 0001550000"), List.of("a")).link()).isEqualTo(Cid.parse("bafkqaaa"));
    }

    @Test
    void aDagSizeThatOverflowsIsUnknown() {
        assertThat(UnixFs.dagSize(ROOT, block("1208 0a0401550000 18 05"))).hasValue(15);
        assertThat(UnixFs.dagSize(ROOT, block("1210 0a0401550000 18 ffffffffffffffff7f"))).isEmpty();
    }
}
