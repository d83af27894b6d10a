package io.holdfast.model.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PinsetTextTest {
    private static final String A = "QmQjsrcABHkLkuuD7yzDVTBkVRJZJ8bMFTsNxrDxde2RDi";
    private static final String B = "bafybeigdyrzt5sfp7udm7hu76uh7y26nf3efuylqabf3oclgtqy55fbzdi";

    /** The records, each behind its line, with line ends as |. */
    private static List<String> cut(String text, int piece, int most) {
        PinsetText pinset = new PinsetText(most);
        List<String> out = new ArrayList<>();
        PinsetText.Taker taker = (line, bytes, from, length) -> out.add(line + ":"
                + (bytes == null ? "too long" : new String(bytes, from, length, StandardCharsets.UTF_8).replace('\n', '|')));
        byte[] all = text.getBytes(StandardCharsets.UTF_8);
        for (int at = 0; at < all.length; at += piece) {
            byte[] buffer = java.util.Arrays.copyOfRange(all, at, Math.min(all.length, at + piece));
            pinset.feed(buffer, buffer.length);
            while (pinset.next(taker)) {
                assertThat(out).doesNotContainNull();
            }
            if (piece == 7) {
                // another one goes on at any place
                PinsetText next = new PinsetText(most, pinset.line(), pinset.isTooLong());
                byte[] rest = pinset.rest();
                next.feed(rest, rest.length);
                while (next.next(taker)) {
                    assertThat(out).doesNotContainNull();
                }
                pinset = next;
            }
        }
        pinset.end(taker);
        return out;
    }

    private static void assertCut(String text, String... records) {
        for (int piece = 1; piece < 40; piece++) {
            assertThat(cut(text, piece, 1000)).as("in pieces of %s", piece).containsExactly(records);
        }
    }

    @Test
    void findsThePinsHoweverTheyAreWritten() {
        assertCut("{\"a\":1}\n\n{\"a\":2}\r\n", "1:{\"a\":1}", "3:{\"a\":2}");
        assertCut("\ufeff{\"a\":1} {\"a\":2}{\"a\":\"}\"}", "1:{\"a\":1}", "1:{\"a\":2}", "1:{\"a\":\"}\"}");
        assertCut("[\n  {\n    \"a\": [{\n  }]\n  },\n  {\"a\":{}}\n]\n", "2:{|    \"a\": [{|  }]|  }", "6:{\"a\":{}}");
        assertCut("[{\"a\":1},{\"a\":2}]", "1:{\"a\":1}", "1:{\"a\":2}");
        assertCut("[\"x\", \"y\"]\n", "1:\"x\"", "1:\"y\"");
        assertCut("x recursive my name\r\ny\n", "1:x recursive my name", "2:y");
    }

    @Test
    void aBrokenRecordDoesNotHarmTheOthers() {
        assertCut("{\"a\":1\n{\"a\":2}\n{\"a\n{\"a\":3}\n", "1:{\"a\":1", "2:{\"a\":2}", "3:{\"a", "4:{\"a\":3}");
        assertCut("{\"a\":\n{\"a\":2}\n{\"a\":3}\n", "1:{\"a\":", "2:{\"a\":2}", "3:{\"a\":3}");
        assertCut("}\n{\"a\":1", "1:}", "2:{\"a\":1");
        assertThat(cut("{\"a\":1}\n{" + "x".repeat(100) + "\n{\"a\":2}\n", 10, 50)).containsExactly("1:{\"a\":1}", "2:too long",
                "3:{\"a\":2}");
    }

    @Test
    void anyTextInAnyPiecesGivesTheSame() {
        Random random = new Random(7);
        String[] parts = {"{", "}", "[", "]", "\"", "\\", ":", ",", "\n", "\r\n", " ", "x", "{\"a\":1}", "{\n\"a\":2\n}\n"};
        for (int i = 0; i < 2000; i++) {
            StringBuilder text = new StringBuilder();
            for (int n = random.nextInt(30); n > 0; n--) {
                text.append(parts[random.nextInt(parts.length)]);
            }
            assertThat(cut(text.toString(), 1 + random.nextInt(9), 40)).as(text.toString()).isEqualTo(cut(text.toString(), 1000, 40));
        }
    }

    private static Pin pin(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return PinsetText.pin(bytes, 0, bytes.length);
    }

    @Test
    void aBlankLineInABrokenRecordIsNoRecord() {
        assertCut("{\"a\":1\n\n \t\nx\n\n{\"a\":2}", "1:{\"a\":1", "4:x", "6:{\"a\":2}");
    }

    @Test
    void aHandOverDoesNotChangeLineEnds() {
        assertCut("{\r\r\r\n\"a\":1\r\r\n}", "1:{|\"a\":1|}");
    }

    @Test
    void refusesAnEmptyRecord() {
        assertThatThrownBy(() -> pin("")).hasMessageStartingWith("invalid cid");
        assertThatThrownBy(() -> PinsetText.cid(new byte[0], 0, 0)).hasMessageStartingWith("invalid cid");
    }

    @Test
    void aTimeAtEitherEndOfTheCalendarCanBeWrittenAgain() {
        Pin pin = pin("{\"cid\":\"" + A + "\",\"expire_at\":\"9999-12-31T23:59:59-05:00\",\"timestamp\":\"0000-01-01T00:00:00+01:00\"}");
        assertThat(Json.toText(pin)).contains("9999-12-31T23:59:59.999999999Z", "0000-01-01T00:00:00Z");
    }

    @Test
    void keepsNoKeyOfAnEarlierDocument() {
        String json = "{\"cid\":\"" + A + "\",\"metadata\":{\"foreign\":\"\"}}";
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        assertThat(firstKey(pin(json))).isNotSameAs(firstKey(pin(json)));
        assertThat(firstKey(Json.parse(json, Json::readPin))).isNotSameAs(firstKey(Json.parse(json, Json::readPin)));
        assertThat(firstKey(Json.parse(bytes, Json::readPin))).isNotSameAs(firstKey(Json.parse(bytes, Json::readPin)));
    }

    private static String firstKey(Pin pin) {
        return pin.options().metadata().keySet().iterator().next();
    }

    @Test
    void readsAPin() {
        assertThat(pin("{\"cid\":\"" + A + "\",\"name\":\"one\",\"max_depth\":0}").maxDepth()).isZero();
        assertThat(pin("\"" + A + "\"").cid().toString()).isEqualTo(A);
        assertThat(pin(B).options().mode()).isEqualTo(PinMode.RECURSIVE);
        assertThat(pin(B + " direct").maxDepth()).isZero();
        assertThat(pin(A + " recursive my first file").options().name()).isEqualTo("my first file");
        assertThat(pin(A + " indirect")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"cid\":7}", "\"x\"", "x", "}", A + " what", "{\"cid\":\"" + A + "\"} 7"})
    void refusesWhatIsNone(String text) {
        assertThatThrownBy(() -> pin(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
