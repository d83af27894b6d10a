package io.holdfast.bitswap.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageLimitsTest {
    private static Message decode(String hex) throws IOException {
        return MessageDecoder.decode(HexFormat.of().parseHex(hex));
    }

    @Test
    void limitsTheDigestThatABlockAsksFor() throws IOException {
        assertThat(decode("1a070a0501551e8001").blocks().get(0).cid().multihash().length()).isEqualTo(128);
        assertThatThrownBy(() -> decode("1a090a0701551effffff7f")).isInstanceOf(IOException.class)
                .hasMessage("found a digest of 268435455 bytes, expected at most 128");
    }

    /** The arguments are the shortest want, block and presence. */
    @ParameterizedTest
    @ValueSource(strings = {"0a080a060a0401550000", "1a060a0401551220", "22060a0401550000"})
    void limitsTheNumberOfEntries(String entry) throws IOException {
        String full = "22060a0401550000".repeat(131_072);
        assertThat(decode(full).presences()).hasSize(131_072);
        assertThatThrownBy(() -> decode(full + entry)).isInstanceOf(IOException.class).hasMessageEndingWith("expected at most 131072");
    }
}
