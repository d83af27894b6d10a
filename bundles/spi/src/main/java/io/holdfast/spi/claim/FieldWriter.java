package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinProto;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes the fields of a record or a log entry. A field of variable size has its length in front, and an absent one has length -1. */
@NullMarked
final class FieldWriter {
    static final int ABSENT = -1;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream(192);

    FieldWriter tag(int tag) {
        out.write(tag);
        return this;
    }

    FieldWriter count(int count) {
        return raw(ByteBuffer.allocate(Integer.BYTES).putInt(count).array());
    }

    FieldWriter number(long number) {
        return raw(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    FieldWriter time(Instant time) {
        return number(time.toEpochMilli());
    }

    FieldWriter raw(byte[] bytes) {
        out.writeBytes(bytes);
        return this;
    }

    FieldWriter bytes(byte @Nullable [] bytes) {
        return bytes == null ? count(ABSENT) : count(bytes.length).raw(bytes);
    }

    FieldWriter text(@Nullable String text) {
        return bytes(text == null ? null : text.getBytes(StandardCharsets.UTF_8));
    }

    FieldWriter cid(@Nullable Cid cid) {
        return bytes(cid == null ? null : cid.toBytes());
    }

    FieldWriter pin(@Nullable Pin pin) {
        return bytes(pin == null ? null : PinProto.encode(pin));
    }

    FieldWriter set(ShardSet set) {
        return cid(set.root()).cid(set.dag());
    }

    /** One byte says whether a value follows. */
    <T> FieldWriter optional(@Nullable T value, Consumer<T> write) {
        tag(value == null ? 0 : 1);
        if (value != null) {
            write.accept(value);
        }
        return this;
    }

    <T> FieldWriter list(Collection<T> values, Consumer<T> write) {
        count(values.size());
        values.forEach(write);
        return this;
    }

    FieldWriter texts(Map<String, String> texts) {
        return list(new TreeMap<>(texts).entrySet(), entry -> text(entry.getKey()).text(entry.getValue()));
    }

    byte[] toBytes() {
        return out.toByteArray();
    }
}
