package io.holdfast.transfer.internal.copy;

import io.holdfast.model.Pin;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.spi.transfer.Transfer.Phase;
import io.holdfast.spi.transfer.TransferListener;

/** Counts the progress of one pass, and tells its listener. Thread-safe. */
public final class TransferCounts {
    private final String name;
    private final TransferListener listener;
    private long visited;
    private long total;
    private long copied;
    private long bytes;
    private long failed;
    private String problem = "";

    public TransferCounts(String name, TransferListener listener) {
        this.name = name;
        this.listener = listener;
    }

    /** Continues an earlier pass. */
    public TransferCounts(Transfer before, TransferListener listener) {
        this(before.name(), listener);
        visited = before.visited();
        copied = before.copied();
        bytes = before.bytes();
        failed = before.failed();
    }

    public synchronized void setTotal(long pins) {
        total = pins;
    }

    public void addBytes(long written) {
        synchronized (this) {
            bytes += written;
        }
        listener.progress(in(Phase.COPYING));
    }

    public void addVisited() {
        synchronized (this) {
            visited++;
        }
        listener.progress(in(Phase.COPYING));
    }

    public synchronized void addCopied() {
        copied++;
    }

    public void addFailed(Pin pin, String reason) {
        synchronized (this) {
            failed++;
            problem = pin.cid() + ": " + reason;
        }
        listener.failed(pin, reason);
    }

    public synchronized Transfer in(Phase phase) {
        return new Transfer(name, phase, visited, Math.max(total, visited), copied, bytes, failed, problem);
    }
}
