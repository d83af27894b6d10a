package io.holdfast.ipfs.http.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class CidSpoolTest {
    @ParameterizedTest
    @CsvSource({"0", "1", "64", "65", "128", "200"})
    void everyCidComesBackOnce(int count) throws IOException {
        List<Cid> all = IntStream.range(0, count).mapToObj(i -> Cid.ofRaw(new byte[i])).toList();
        List<Cid> taken = new ArrayList<>();
        try (CidSpool spool = new CidSpool()) {
            for (Cid cid : all) {
                spool.add(cid);
            }
            for (List<Cid> batch = spool.take(); !batch.isEmpty(); batch = spool.take()) {
                assertThat(batch).hasSizeLessThanOrEqualTo(CidSpool.BATCH);
                taken.addAll(batch);
            }
        }
        assertThat(taken).containsExactlyInAnyOrderElementsOf(all);
    }
}
