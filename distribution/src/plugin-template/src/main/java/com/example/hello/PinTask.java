package com.example.hello;

import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.Lease;
import io.holdfast.spi.part.Part;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** One pin or unpin on the IPFS daemon, with its status. Thread-safe. */
final class PinTask {
    final Pin pin;
    /** The status after success: pinned, unpinned, remote or sharded. */
    final TrackerStatus goal;
    private TrackerStatus status;
    private Instant since = Instant.now();
    private String error = "";
    private CompletableFuture<Void> call;
    private boolean cancelled;

    PinTask(Pin pin, TrackerStatus goal) {
        this.pin = pin;
        this.goal = goal;
        this.status = switch (goal) {
            case PINNED -> TrackerStatus.PIN_QUEUED;
            case UNPINNED -> TrackerStatus.UNPIN_QUEUED;
            default -> goal;
        };
    }

    /** Calls the daemon and blocks until it answers. */
    void run(Part<IpfsConnector> ipfs) {
        try (Lease<IpfsConnector> lease = ipfs.acquire()) {
            // a pin can take hours, and a swap of the connector must not wait for it
            lease.onRevoke(this::cancel);
            begin(lease.service()).join();
            set(goal, "");
        } catch (RuntimeException e) {
            Throwable cause = e instanceof CompletionException ? e.getCause() : e;
            set(goal == TrackerStatus.PINNED ? TrackerStatus.PIN_ERROR : TrackerStatus.UNPIN_ERROR,
                    cause.getMessage() == null ? cause.toString() : cause.getMessage());
        }
    }

    private synchronized CompletableFuture<Void> begin(IpfsConnector daemon) {
        if (cancelled) {
            throw new IllegalStateException("cancelled");
        }
        if (goal == TrackerStatus.PINNED) {
            set(TrackerStatus.PINNING, "");
            call = daemon.pin(pin, blocks -> { });
        } else {
            set(goal == TrackerStatus.REMOTE ? goal : TrackerStatus.UNPINNING, "");
            call = daemon.unpin(pin.cid());
        }
        return call;
    }

    synchronized void cancel() {
        cancelled = true;
        if (call != null) {
            call.cancel(true);
        }
    }

    private synchronized void set(TrackerStatus next, String reason) {
        status = next;
        error = reason;
        since = Instant.now();
    }

    synchronized TrackerStatus status() {
        return status;
    }

    synchronized PinInfo info(PeerId self) {
        return PinInfo.of(pin, self, new PinInfoShort("", null, List.of(), status, since, error, call == null ? 0 : 1, false));
    }
}
