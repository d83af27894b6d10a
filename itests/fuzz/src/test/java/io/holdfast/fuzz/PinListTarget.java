package io.holdfast.fuzz;

import static io.holdfast.fuzz.Checks.require;
import static io.holdfast.fuzz.Checks.requireEqual;
import static io.holdfast.fuzz.Checks.requireSameForAnySplit;
import static io.holdfast.fuzz.Checks.unlessRefused;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinProto;
import io.holdfast.model.json.Json;
import io.holdfast.model.json.PinsetText;
import io.holdfast.model.msgpack.Msgpack;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A pin list has the same records for any split, and after a hand-over to a new reader. Each pin can be stored, sent and listed. */
final class PinListTarget implements FuzzTarget {
    /** Small enough for the fuzzer to exceed. */
    private static final int MAX_RECORD = 900;

    /** The text is null if the line is too long. */
    private record PinRecord(long line, @Nullable String text) {}

    @Override
    public List<byte[]> seeds() {
        String pin = Json.toText(SeedValues.PIN).strip();
        String open = "{\"cid\":\"" + SeedValues.V0 + "\"";
        return SeedValues.utf8(pin + "\n" + pin, "\ufeff[" + pin.replace(",", ",\r\n") + "]", open + "} " + open + "\n\n" + open + "}",
                open + ",\"expire_at\":\"9999-12-31T23:59:59+01:00\",\"timestamp\":\"0000-01-01T00:00:00.5-01:00\"}",
                SeedValues.V0 + " recursive a name\n" + SeedValues.V1 + " indirect\n", "[\"" + SeedValues.V1 + "\"]");
    }

    @Override
    public boolean check(byte[] input) {
        List<PinRecord> records = requireSameForAnySplit(input, pieces -> records(pieces, false)).orElseThrow();
        requireEqual(records(Checks.split(input, 200), true), records);
        boolean accepted = false;
        for (PinRecord record : records) {
            accepted |= record.text() != null && checkRecord(record.text().getBytes(ISO_8859_1));
        }
        return accepted;
    }

    private static boolean checkRecord(byte[] record) {
        require(record.length <= MAX_RECORD, "a record is within the limit");
        Optional<Cid> cid = unlessRefused(IllegalArgumentException.class, () -> PinsetText.cid(record, 0, record.length));
        Optional<Pin> parsed = unlessRefused(IllegalArgumentException.class, () -> PinsetText.pin(record, 0, record.length));
        parsed.ifPresent(pin -> {
            requireEqual(cid, Optional.of(pin.cid()));
            checkEncodings(pin);
        });
        return parsed.isPresent();
    }

    static void checkEncodings(Pin pin) {
        String json = Json.toText(pin);
        if (hasReadablePeerIds(pin)) {
            requireEqual(Json.toText(Json.parse(json, Json::readPin)), json);
        }
        requireEqual(Msgpack.PIN.decode(Msgpack.PIN.encode(pin)), pin);
        // The stored form drops some fields, so only the second round trip is exact.
        Pin stored = PinProto.decode(PinProto.encode(pin), null);
        requireEqual(stored.cid(), pin.cid());
        requireEqual(PinProto.decode(PinProto.encode(stored), null), stored);
    }

    /** As in Go, a peer ID with an unusual hash function has a text that cannot be parsed. */
    private static boolean hasReadablePeerIds(Pin pin) {
        return Stream.of(pin.allocations(), pin.options().userAllocations()).filter(Objects::nonNull).flatMap(List::stream)
                .map(PeerId::toString).allMatch(text -> text.startsWith("1") || text.startsWith("Qm"));
    }

    private static List<PinRecord> records(List<byte[]> pieces, boolean handOver) {
        List<PinRecord> records = new ArrayList<>();
        PinsetText.Taker taker = (line, bytes, from, length) -> records
                .add(new PinRecord(line, bytes == null ? null : new String(bytes, from, length, ISO_8859_1)));
        PinsetText reader = new PinsetText(MAX_RECORD);
        for (byte[] piece : pieces) {
            feed(reader, piece, taker);
            if (handOver) {
                byte[] rest = reader.rest();
                reader = new PinsetText(MAX_RECORD, reader.line(), reader.isTooLong());
                feed(reader, rest, taker);
            }
        }
        reader.end(taker);
        return records;
    }

    private static void feed(PinsetText reader, byte[] piece, PinsetText.Taker taker) {
        reader.feed(piece, piece.length);
        while (reader.next(taker)) {
            // The taker collects the records.
        }
    }
}
