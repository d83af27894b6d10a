package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinProto;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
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

    private ByteBuffer out = ByteBuffer.allocate(64);

    FieldWriter tag(int tag) {
        room(1).put((byte) tag);
        return this;
    }

    FieldWriter count(int count) {
        room(Integer.BYTES).putInt(count);
        return this;
    }

    FieldWriter number(long number) {
        room(Long.BYTES).putLong(number);
        return this;
    }

    FieldWriter time(Instant time) {
        return number(time.toEpochMilli());
    }

    FieldWriter raw(byte[] bytes) {
        room(bytes.length).put(bytes);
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
        return Arrays.copyOf(out.array(), out.position());
    }

    private ByteBuffer room(int bytes) {
        if (out.remaining() < bytes) {
            out = ByteBuffer.allocate(2 * out.capacity() + bytes).put(out.flip());
        }
        return out;
    }
}
