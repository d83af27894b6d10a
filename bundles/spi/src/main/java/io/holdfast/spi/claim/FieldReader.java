package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinProto;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link FieldWriter} wrote. Every call throws {@link IllegalArgumentException} if the bytes are something else. */
@NullMarked
final class FieldReader {
    private final ByteBuffer in;

    FieldReader(byte[] bytes) {
        this(ByteBuffer.wrap(bytes));
    }

    FieldReader(ByteBuffer in) {
        this.in = in;
    }

    private ByteBuffer expect(int bytes) {
        if (bytes < 0 || bytes > in.remaining()) {
            throw new IllegalArgumentException("found a field of " + bytes + " bytes, expected 0 to " + in.remaining());
        }
        return in;
    }

    int tag() {
        return expect(1).get();
    }

    int count() {
        return expect(Integer.BYTES).getInt();
    }

    long number() {
        return expect(Long.BYTES).getLong();
    }

    Instant time() {
        return Instant.ofEpochMilli(number());
    }

    byte[] bytes() {
        int length = count();
        expect(length);
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    /** Reads a field of variable size that may be absent. */
    <T> @Nullable T unlessAbsent(Function<FieldReader, T> read) {
        if (expect(Integer.BYTES).getInt(in.position()) != FieldWriter.ABSENT) {
            return read.apply(this);
        }
        count();
        return null;
    }

    String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    Cid cid() {
        return Cid.ofBytes(bytes());
    }

    Pin pin() {
        return PinProto.decode(bytes(), null);
    }

    ShardSet set() {
        return new ShardSet(cid(), cid());
    }

    <T> @Nullable T optional(Function<FieldReader, T> read) {
        return tag() == 0 ? null : read.apply(this);
    }

    <T> List<T> list(Function<FieldReader, T> read) {
        List<T> values = new ArrayList<>();
        for (int left = count(); left > 0; left--) {
            values.add(read.apply(this));
        }
        return values;
    }

    Map<String, String> texts() {
        Map<String, String> texts = new TreeMap<>();
        for (int left = count(); left > 0; left--) {
            texts.put(text(), text());
        }
        return texts;
    }

    void end() {
        if (in.hasRemaining()) {
            throw new IllegalArgumentException("found " + in.remaining() + " bytes after the last field, expected none");
        }
    }
}
