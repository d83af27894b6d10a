package io.holdfast.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.service.command.CommandSession;
import org.junit.jupiter.api.Test;

class ConsoleTextTest {
    private static final List<String> WORDS = List.of("", " ", "'", "\"", "\\", "$", "$x", "${", ";", "|", "&", "\n", "\r", "\t", "*", "?",
            "[", "]", "{a,b}", "(", ")", "<", ">", "=", "#", "//", "/*", "%", "~", "`", ".", "-", "0", "5", "007", "1e3", "1.50", "1d",
            "null", "true", "u0027", "\\u0027", "ä", "😀", "\uffff", "99999999999999999999");

    /** Returns the arguments that Gogo passes. */
    public static final class Echo {
        public List<String> words(CommandSession session, String[] words) {
            return Arrays.asList(words);
        }
    }

    @Test
    void gogoReadsEachWordBackUnchanged() throws Exception {
        CommandProcessorImpl processor = new CommandProcessorImpl(null);
        processor.addCommand("test", new Echo(), "words");
        OutputStream out = OutputStream.nullOutputStream();
        try (CommandSession session = processor.createSession(InputStream.nullInputStream(), out, out)) {
            for (String word : WORDS) {
                List<String> pairs = WORDS.stream().flatMap(other -> Stream.of(word + other, other + word + other)).toList();
                for (List<String> words : List.of(List.of(word), pairs)) {
                    String line = ConsoleText.command("words", words);
                    assertThat(line).doesNotContain("\n", "\r", ";", "|");
                    assertThat(session.execute(line)).isEqualTo(words);
                }
            }
        }
    }

    @Test
    void theCommandTextMustNotReachIntoAWord() throws Exception {
        for (String text : List.of("", " ", "pin -n 'a", "pin -n \"a\\\"", "add \\")) {
            assertThatThrownBy(() -> ConsoleText.command(text, List.of("b'"))).as(text).isInstanceOf(UsageException.class);
        }
        for (String text : List.of("pin -n \"it's\"", "pin -n it\\'s", "pin -n '\"'", "id; ".repeat(20_000) + "pin")) {
            assertThat(ConsoleText.command(text, List.of("1"))).isEqualTo(text + " 1");
        }
    }
}
