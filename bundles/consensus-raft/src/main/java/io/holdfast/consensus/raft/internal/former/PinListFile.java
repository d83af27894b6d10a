package io.holdfast.consensus.raft.internal.former;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.json.Json;
import io.holdfast.spi.store.Folders;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.NullMarked;

/** Pins as {@code state export} writes them: one JSON object per line, in the order of the CIDs. Memory holds one pin at a time. */
@NullMarked
final class PinListFile {
    private PinListFile() {}

    interface PinSink {
        void accept(Pin pin) throws IOException;
    }

    interface PinSource {
        void writeTo(PinSink sink) throws IOException;
    }

    /** @throws IOException also if a line is no pin or is out of order */
    static void read(Path file, PinSink sink) throws IOException {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(new FileInputStream(file.toFile()), StandardCharsets.UTF_8))) {
            Cid last = null;
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                Pin pin = parse(file, line);
                if (last != null && last.compareTo(pin.cid()) >= 0) {
                    throw new IOException(file + ": found " + pin.cid() + " after " + last + ", expected ascending CIDs");
                }
                last = pin.cid();
                sink.accept(pin);
            }
        }
    }

    private static Pin parse(Path file, String line) throws IOException {
        try {
            Pin pin = Json.parse(line, Json::readPin);
            if (pin == null || pin.cid() == null) {
                throw new IOException(file + ": found a line without a CID, expected a pin");
            }
            return pin;
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /** Replaces the file as a whole; durable on return. The source may read the old file. */
    static void write(Path file, PinSource source) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".new");
        try {
            try (FileOutputStream raw = new FileOutputStream(next.toFile())) {
                OutputStream out = new BufferedOutputStream(raw);
                source.writeTo(pin -> {
                    out.write(Json.toBytes(pin));
                    out.write('\n');
                });
                out.flush();
                raw.getFD().sync();
            }
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            Folders.force(file.resolveSibling("."));
        } finally {
            Files.deleteIfExists(next);
        }
    }
}
