package io.holdfast.unixfs.internal.car;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CarReaderTest {
    /** The reader does not look into the header. */
    private static final String HEADER = "01a0";
    private static final String CID = "01550000";

    /** Returns the size of each section. */
    private static List<Integer> read(byte[]... pieces) {
        List<Integer> sizes = new ArrayList<>();
        CarReader reader = new CarReader(new CarReader.Receiver() {
            @Override
            public void header(byte[] header) {
                sizes.add(header.length);
            }

            @Override
            public void block(Cid cid, byte[] data) {
                sizes.add(data.length);
            }
        });
        Stream.of(pieces).map(ByteBuffer::wrap).forEach(reader::write);
        reader.end();
        return sizes;
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    private static byte[] version2(long innerBytes) {
        return ByteBuffer.allocate(51).order(ByteOrder.LITTLE_ENDIAN).put(hex("0aa16776657273696f6e02")).put(new byte[16]).putLong(51)
                .putLong(innerBytes).array();
    }

    @Test
    void refusesAnInnerFileThatIsCutOff() {
        assertThat(read(version2(2), hex(HEADER))).containsExactly(1);
        assertThatThrownBy(() -> read(version2(3), hex(HEADER + "80"))).hasMessageContaining("ends too early");
        assertThatThrownBy(() -> read(version2(1), hex("80"))).hasMessageContaining("ends too early");
        assertThatThrownBy(() -> read(version2(Long.MAX_VALUE - 51), hex(HEADER))).hasMessageContaining("found an inner file of");
    }

    @Test
    void refusesAnInnerFileOfVersion2() {
        assertThatThrownBy(() -> read(version2(11), version2(2))).hasMessageContaining("version 2, expected version 1");
    }

    @Test
    void aShortCidLeavesNoRoomForALargerBlock() {
        assertThat(read(hex(HEADER + "84808002" + CID), new byte[CarReader.MAX_BLOCK])).containsExactly(1, CarReader.MAX_BLOCK);
        assertThatThrownBy(() -> read(hex(HEADER + "85808002" + CID), new byte[CarReader.MAX_BLOCK + 1]))
                .hasMessageContaining("found a block of 4194305 bytes, expected at most 4194304");
    }
}
