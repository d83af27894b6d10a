package io.holdfast.ipfs.http.internal;

import io.holdfast.ipfs.http.internal.hold.GcHold;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * Holds kubo's pin lock with a {@code dag/import} that sends no block. Kubo takes the lock before it reads the body, so its
 * {@code 100 Continue} says that it has the lock. Source: kubo, core/commands/dag/import.go.
 */
@NullMarked
final class ImportHold implements GcHold {
    private static final String PATH = "dag/import?pin-roots=true&fast-provide-dag=false";

    private final GrowingBody body = GrowingBody.afterContinue();
    private final CompletableFuture<Boolean> granted = new CompletableFuture<>();
    private final AtomicBoolean isEnding = new AtomicBoolean();
    private final CompletableFuture<byte[]> answer;

    /** Begins the call. The limit applies to kubo's answer after the body has ended. */
    ImportHold(HttpIpfsConnector kubo, Executor callbacks, Duration limit) {
        body.continued().thenRunAsync(() -> granted.complete(true), callbacks);
        answer = kubo.call(Blocks.hold(PATH, body, limit), bytes -> bytes);
        // on another thread, because the guard releases holds under its lock
        answer.whenCompleteAsync((bytes, e) -> granted.complete(false), callbacks);
    }

    @Override
    public CompletableFuture<Boolean> granted() {
        return granted;
    }

    @Override
    public boolean isHeld() {
        return granted.getNow(false) && !isEnding.get() && !answer.isDone();
    }

    @Override
    public boolean isOver() {
        return answer.isDone();
    }

    @Override
    public CompletableFuture<Void> pin(Cid root) {
        if (!isEnding.compareAndSet(false, true)) {
            return CompletableFuture.failedFuture(
                    new ClusterException.NotReady("a repair has interrupted the pin of " + root + ": try again", KuboErrors.RETRY));
        }
        List<ByteBuffer> car = new ArrayList<>(List.of(Blocks.head()));
        car.addAll(new BlockArchive(root).pieces());
        car.add(Blocks.tail());
        end(car);
        return answer.thenAccept(ImportHold::checkPinned);
    }

    private static void checkPinned(byte[] line) {
        try {
            if (!(Lines.object(PATH, line, 0, line.length).get("Root") instanceof Map<?, ?> root)) {
                throw new IOException("no root");
            }
            if (root.get("PinErrorMsg") instanceof String error && !error.isEmpty()) {
                throw KuboErrors.inStream(PATH, 200, error);
            }
        } catch (IOException e) {
            throw KuboErrors.notUnderstood(PATH, e);
        }
    }

    @Override
    public void release() {
        if (!isEnding.compareAndSet(false, true)) {
            return;
        }
        if (body.continued().isDone()) {
            end(List.of(Blocks.noFile()));
        } else {
            answer.cancel(false);
        }
    }

    private void end(List<ByteBuffer> last) {
        body.add(last, () -> {});
        body.end();
    }
}
