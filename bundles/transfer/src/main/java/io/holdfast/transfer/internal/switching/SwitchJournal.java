package io.holdfast.transfer.internal.switching;

import io.holdfast.transfer.internal.switching.SwitchRecord.Old;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the current {@link SwitchRecord}, and writes it on request. A failed write is repeated by the next request. Thread-safe. */
final class SwitchJournal {
    private static final Logger LOG = LoggerFactory.getLogger(SwitchJournal.class);
    private static final String EMBEDDED = "embedded";

    private final Path file;
    private volatile SwitchRecord current;
    private @Nullable SwitchRecord written;
    private boolean hasFailed;

    private SwitchJournal(Path file, SwitchRecord current, @Nullable SwitchRecord written) {
        this.file = file;
        this.current = current;
        this.written = written;
    }

    /** Without a readable file, the only old store that can be found is the embedded node's. */
    static SwitchJournal open(Path file, Path data, String serving) throws SwitchRecord.NewerFormatException {
        try {
            if (Files.exists(file)) {
                SwitchRecord found = SwitchRecord.read(file);
                return new SwitchJournal(file, found, found);
            }
        } catch (SwitchRecord.NewerFormatException e) {
            throw e;
        } catch (IOException e) {
            LOG.warn("cannot tell which IPFS connector served last: {}", e.getMessage());
        }
        boolean hadEmbedded = !serving.equals(EMBEDDED) && Files.isDirectory(data.resolve("blocks").resolve("segments"));
        List<Old> olds = hadEmbedded ? List.of(Old.of(EMBEDDED, SwitchRecord.UNKNOWN)) : List.of();
        return new SwitchJournal(file, new SwitchRecord(serving, SwitchRecord.UNKNOWN, olds), null);
    }

    SwitchRecord current() {
        return current;
    }

    synchronized void change(UnaryOperator<SwitchRecord> change) {
        current = change.apply(current);
    }

    /** For one thread. */
    void write() {
        SwitchRecord next = current;
        if (next.equals(written)) {
            return;
        }
        try {
            next.write(file);
            written = next;
            hasFailed = false;
        } catch (IOException e) {
            if (!hasFailed) {
                LOG.warn("cannot write {}, and will retry: {}", file, e.toString());
            }
            hasFailed = true;
        }
    }
}
