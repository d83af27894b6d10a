package io.holdfast.model.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the text of a pinset into records of one pin each, however it is written: JSON objects on a line each, several on a line, one over
 * several lines, or in an array; or lines of plain text. A broken record does not harm those after it. The text may come in any pieces.
 * Not thread-safe.
 */
@NullMarked
public final class PinsetText {
    private static final int MOST_DEPTH = 60;
    private static final int UNFINISHED = -1;
    private static final int BROKEN = -2;
    private static final byte[] MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    private final int most;
    private final Lines lines;
    // an object that goes on in the next line, and the number of its first line
    private byte[] open = new byte[256];
    private int openBytes;
    private long openNumber;
    // where the scan of an object is: the nesting, with a bit for each level that is an array, and the last character that is no blank
    private int depth;
    private long arrays;
    private byte last;

    /** Is given a record. */
    @FunctionalInterface
    public interface Taker {
        /**
         * Must not keep the bytes.
         *
         * @param line  in which the record begins, from 1
         * @param bytes null = a line was too long, and was left out
         */
        void take(long line, byte @Nullable [] bytes, int from, int length);
    }

    /** @param most bytes of a record */
    public PinsetText(int most) {
        this(most, 0, false);
    }

    /** Goes on where another one has stopped, whose {@link #rest} has to be fed first. */
    public PinsetText(int most, long line, boolean tooLong) {
        this.most = most;
        lines = new Lines(most, line, tooLong);
    }

    /** How many lines have been given away. */
    public long line() {
        return openBytes > 0 ? openNumber - 1 : lines.number();
    }

    /** Whether the present line is too long. */
    public boolean isTooLong() {
        return lines.tooLong();
    }

    /** What was fed and not given away. */
    public byte[] rest() {
        byte[] rest = lines.rest();
        if (openBytes == 0) {
            return rest;
        }
        byte[] all = Arrays.copyOf(open, openBytes + 1 + rest.length);
        all[openBytes] = '\n';
        System.arraycopy(rest, 0, all, openBytes + 1, rest.length);
        return all;
    }

    /** Takes these bytes, which must stay as they are until {@link #next} has said that there is no more. */
    public void feed(byte[] bytes, int length) {
        lines.feed(bytes, length);
    }

    /** Gives away the records that end in the next line, if any do. @return false when there is no whole line yet */
    public boolean next(Taker taker) {
        boolean found = lines.next((number, bytes, from, length) -> line(number, bytes, from, length, taker));
        if (!found && lines.tooLong()) {
            giveLines(taker);
        }
        return found;
    }

    /** The text has ended: gives away what is left. */
    public void end(Taker taker) {
        lines.end((number, bytes, from, length) -> line(number, bytes, from, length, taker));
        giveLines(taker);
    }

    private void line(long number, byte @Nullable [] bytes, int from, int length, Taker taker) {
        if (bytes == null) {
            giveLines(taker);
            taker.take(number, null, 0, 0);
            return;
        }
        if (openBytes > 0 && (openBytes + length >= most || beginsAnew(bytes, from, from + length))) {
            giveLines(taker);
        }
        if (openBytes == 0) {
            records(number, bytes, from, from + length, taker);
            return;
        }
        int begin = openBytes + 1;
        append((byte) '\n');
        append(bytes, from, length);
        int end = object(open, begin, openBytes);
        if (end == BROKEN) {
            giveLines(taker);
        } else if (end != UNFINISHED) {
            byte[] rest = Arrays.copyOfRange(open, end, openBytes);
            openBytes = 0;
            taker.take(openNumber, open, 0, end);
            records(number, rest, 0, rest.length, taker);
        }
    }

    /** Whether this line begins an object where the open one cannot have any: then that one is broken. */
    private boolean beginsAnew(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && isBlank(bytes[at])) {
            at++;
        }
        boolean mayFollow = last == ':' || (arrays & 1L << depth) != 0;
        return at < to && bytes[at] == '{' && !mayFollow;
    }

    private void records(long number, byte[] bytes, int from, int to, Taker taker) {
        int at = from;
        while (true) {
            while (at < to && (isBlank(bytes[at]) || bytes[at] == ',' || bytes[at] == '[' || bytes[at] == ']')) {
                at++;
            }
            if (to - at >= MARK.length && Arrays.equals(bytes, at, at + MARK.length, MARK, 0, MARK.length)) {
                at += MARK.length;
                continue;
            }
            if (at == to) {
                return;
            }
            int end = BROKEN;
            if (bytes[at] == '{') {
                depth = 0;
                arrays = 0;
                last = 0;
                end = object(bytes, at, to);
            } else if (bytes[at] == '"') {
                end = string(bytes, at + 1, to);
            }
            if (end == UNFINISHED) {
                openNumber = number;
                append(bytes, at, to - at);
                return;
            }
            int next = end == BROKEN ? to : end;
            taker.take(number, bytes, at, next - at);
            at = next;
        }
    }

    private static boolean isBlank(byte b) {
        return b == ' ' || b == '\t' || b == '\r' || b == '\n';
    }

    /** Goes on with an object. @return behind its end, or {@link #UNFINISHED}, or {@link #BROKEN} */
    private int object(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            byte b = bytes[at];
            if (isBlank(b)) {
                continue;
            }
            last = b;
            if (b == '"') {
                at = string(bytes, at + 1, to) - 1;
                if (at < 0) {
                    return BROKEN;
                }
            } else if (b == '{' || b == '[') {
                depth++;
                arrays = b == '[' ? arrays | 1L << depth : arrays & ~(1L << depth);
                if (depth == MOST_DEPTH) {
                    return BROKEN;
                }
            } else if (b == '}' || b == ']') {
                depth--;
                if (depth == 0) {
                    return at + 1;
                }
            }
        }
        return UNFINISHED;
    }

    /** Behind the end of a string, which no line end may be in; else {@link #BROKEN}. */
    private static int string(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            if (bytes[at] == '\\') {
                at++;
            } else if (bytes[at] == '"') {
                return at + 1;
            }
        }
        return BROKEN;
    }

    private void append(byte b) {
        append(new byte[] {b}, 0, 1);
    }

    private void append(byte[] bytes, int from, int length) {
        if (openBytes + length > open.length) {
            open = Arrays.copyOf(open, Math.max(openBytes + length, open.length * 2));
        }
        System.arraycopy(bytes, from, open, openBytes, length);
        openBytes += length;
    }

    /** The open object does not end: each of its lines is a record of its own, unless it is blank. */
    private void giveLines(Taker taker) {
        long number = openNumber;
        for (int at = 0; at < openBytes; at++, number++) {
            int from = at;
            boolean blank = true;
            for (; at < openBytes && open[at] != '\n'; at++) {
                blank &= isBlank(open[at]);
            }
            if (!blank) {
                taker.take(number, open, from, at - from);
            }
        }
        openBytes = 0;
    }

    /**
     * The pin of a record: an object as IPFS Cluster exports it, or a CID, alone or as in a line of {@code ipfs pin ls}, with mode and
     * name.
     *
     * @return null for an indirect pin of that list: the pins above it hold it
     * @throws IllegalArgumentException says what was found and what is expected
     */
    public static @Nullable Pin pin(byte[] bytes, int from, int length) {
        if (length > 0 && bytes[from] == '{') {
            Pin pin = read(bytes, from, length, Json::readPinLine);
            if (pin.cid() == null) {
                throw new IllegalArgumentException("cid: found nothing, expected a cid");
            }
            return pin;
        }
        if (length > 0 && bytes[from] == '"') {
            return Pin.of(cid(bytes, from, length), PinOptions.DEFAULT);
        }
        String[] words = new String(bytes, from, length, StandardCharsets.UTF_8).strip().split("\\s+", 3);
        Cid cid = Cid.parse(words[0]);
        String mode = words.length == 1 ? "recursive" : words[1];
        String name = words.length == 3 ? words[2] : "";
        return switch (mode) {
            case "recursive" -> Pin.of(cid, PinOptions.DEFAULT.withName(name));
            case "direct" -> Pin.of(cid, PinOptions.DEFAULT.withName(name).withMode(PinMode.DIRECT));
            case "indirect" -> null;
            default -> throw new IllegalArgumentException("found \"" + mode + "\" behind a CID, expected recursive, direct or indirect");
        };
    }

    /** The CID of a record: as it is, as a JSON text, or as {@code cid} of an object. Throws as {@link #pin}. */
    public static Cid cid(byte[] bytes, int from, int length) {
        Cid cid = length > 0 && (bytes[from] == '{' || bytes[from] == '"') ? read(bytes, from, length, PinsetText::cidOf)
                : Cid.parse(new String(bytes, from, length, StandardCharsets.UTF_8).strip().split("\\s+", 2)[0]);
        if (cid == null) {
            throw new IllegalArgumentException("cid: found nothing, expected a cid");
        }
        return cid;
    }

    private static @Nullable Cid cidOf(JsonParser in) throws IOException {
        return in.nextToken() == JsonToken.VALUE_STRING ? Cid.parse(in.getText()) : Json.readPinLine(in).cid();
    }

    private static <T extends @Nullable Object> T read(byte[] bytes, int from, int length, Json.Reader<T> reader) {
        try (JsonParser in = Json.parserFactory().createParser(bytes, from, length)) {
            T value = reader.read(in);
            if (in.nextToken() != null) {
                throw new IllegalArgumentException("invalid JSON: more after the end of the value");
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("invalid JSON: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException("invalid JSON: " + e.getMessage(), e);
        }
    }
}
