package io.holdfast.api.engine.add;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.api.engine.Query;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.cluster.AddParams;
import io.holdfast.spi.cluster.DagOptions;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddQueryTest {
    private static AddParams parse(String query) {
        return AddQuery.parse(Query.parse(query), Clock.systemUTC()).params();
    }

    @Test
    void anEmptyQueryAsksForNothingSpecial() {
        assertThat(parse("").dag()).isEqualTo(DagOptions.DEFAULT);
        assertThat(parse("").onlyHash()).isFalse();
    }

    /** As kubo does: only SHA2-256 has CIDs of version 0, and version 1 has raw leaves unless told otherwise. */
    @ParameterizedTest
    @CsvSource({"'',0,false", "hash=SHA2-256,0,false", "hash=blake3,1,true", "hash=blake3&cid-version=0,0,false", "cid-version=1,1,true",
            "hash=sha3-512&raw-leaves=false,1,false"})
    void theHashDecidesOnTheCids(String query, int version, boolean rawLeaves) {
        assertThat(parse(query).cidVersion()).isEqualTo(version);
        assertThat(parse(query).rawLeaves()).isEqualTo(rawLeaves);
    }

    @Test
    void theShapeOfTheDagIsRead() {
        assertThat(parse("inline=true").dag().inlineLimit()).isEqualTo(32);
        assertThat(parse("inline=true&inline-limit=0&max-file-links=10&max-directory-links=20&max-hamt-fanout=64").dag())
                .isEqualTo(new DagOptions(0, 10, 20, 64));
        assertThat(parse("inline-limit=10&only-hash=true")).satisfies(p -> {
            assertThat(p.dag().inlineLimit()).isEqualTo(-1);
            assertThat(p.onlyHash()).isTrue();
        });
        assertThatThrownBy(() -> parse("max-file-links=many")).isInstanceOf(ClusterException.Invalid.class)
                .hasMessageContaining("max-file-links");
    }

    @Test
    void aPartNamesItsFileForNocopy() {
        assertThat(Entry.location(Map.of("abspath-encoded", "%2Fa+b%2B", "abspath", "/c"))).isEqualTo("/a b+");
        assertThat(Entry.location(Map.of("abspath", "/a+100%"))).isEqualTo("/a+100%");
        assertThat(Entry.location(Map.of())).isEmpty();
        assertThatThrownBy(() -> parse("nocopy=true&preserve-mode=true")).hasMessageContaining("nocopy: found true");
    }

    @Test
    void anEntrySaysItsModeAndTime() {
        assertThat(EntryAbout.of("file?mode=0644&mtime=1700000000&mtime-nsecs=5"))
                .isEqualTo(new EntryAbout(0644, Instant.ofEpochSecond(1_700_000_000, 5)));
        assertThat(EntryAbout.of("file?mode=020040000755").mode()).as("a folder with setuid, as Go writes it").isEqualTo(04755);
        assertThat(EntryAbout.of("file")).isEqualTo(EntryAbout.NOTHING);
        assertThatThrownBy(() -> EntryAbout.of("file?mode=rw")).hasMessageContaining("mode 'rw', expected an octal number");
        assertThatThrownBy(() -> AddQuery.parse(Query.parse("preserve-mode=true&raw-leaves=true"), Clock.systemUTC()))
                .hasMessageContaining("raw-leaves: found true, expected false");
        assertThat(AddQuery.parse(Query.parse("preserve-mtime=true&cid-version=1"), Clock.systemUTC()).params().rawLeaves()).isFalse();
    }
}
