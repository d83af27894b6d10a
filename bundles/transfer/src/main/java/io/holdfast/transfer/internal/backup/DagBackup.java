package io.holdfast.transfer.internal.backup;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.transfer.internal.copy.BlockChecks;
import io.holdfast.transfer.internal.copy.BlockingCalls;
import io.holdfast.transfer.internal.copy.PinBlockFetcher;
import io.holdfast.transfer.internal.copy.TransferPeer;
import io.holdfast.unixfs.BlockSet;
import io.holdfast.unixfs.DagWalker;
import io.holdfast.unixfs.DagWalker.Step;
import io.holdfast.unixfs.MalformedBlockException;
import io.holdfast.unixfs.WalkScale;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the blocks of pins that a backup lacks. It looks for each block in the backup, on this peer's daemon, and on the other members,
 * in this order, and takes the first one that matches its hash. For one thread.
 */
final class DagBackup implements AutoCloseable {
    private static final int READS_AT_ONCE = 6;
    /** After this many missing blocks in a row, the pin's holders are most likely gone. */
    private static final int MAX_FAILURES_IN_A_ROW = 100;

    private final TransferPeer peer;
    private final BackupBlocks stored;
    private final CarWriter cars;
    private final LongConsumer onWritten;
    private final BlockSet written = new BlockSet(WalkScale.DAG);
    /** The steps of the current pin, and of complete pins before it. A part that pins share is therefore read once. */
    private BlockSet visited = new BlockSet(WalkScale.DAG);
    /** Whether this peer's daemon has failed to give a block of the current pin. Set by the threads that read. */
    private final AtomicBoolean hasLocalFailure = new AtomicBoolean();

    private record Read(Step step, CompletableFuture<ByteBuffer> block, boolean isNew) {}

    DagBackup(TransferPeer peer, BackupBlocks stored, CarWriter cars, LongConsumer onWritten) {
        this.peer = peer;
        this.stored = stored;
        this.cars = cars;
        this.onWritten = onWritten;
    }

    /** Writes as much of the pin as it can read. Returns the first problem if the pin is incomplete. */
    Optional<String> write(Pin pin) throws IOException {
        Queue<Read> reads = new ArrayDeque<>();
        try (DagWalker walker = new DagWalker(WalkScale.DAG); PinBlockFetcher members = peer.members(pin)) {
            walker.push(new Step(pin.cid(), pin.maxDepth()));
            String first = null;
            int failures = 0;
            while (failures < MAX_FAILURES_IN_A_ROW && fill(reads, walker, members)) {
                String problem = finish(reads.remove(), walker);
                failures = problem == null ? 0 : failures + 1;
                first = first == null ? problem : first;
            }
            if (first != null) {
                // a later pin that shares the missing part must fail too
                visited.close();
                visited = new BlockSet(WalkScale.DAG);
            }
            if (hasLocalFailure.getAndSet(false)) {
                peer.reportUnreadable(pin);
            }
            return Optional.ofNullable(first);
        }
    }

    /** Starts more reads, and returns whether any are under way. */
    private boolean fill(Queue<Read> reads, DagWalker walker, PinBlockFetcher members) {
        while (reads.size() < READS_AT_ONCE) {
            BlockingCalls.checkInterrupt();
            Step step = walker.next();
            if (step == null) {
                break;
            }
            if (visited
                    .add(ByteBuffer.allocate(Integer.BYTES + step.cid().size()).putInt(step.depth()).put(step.cid().toBytes()).array())) {
                reads.add(start(step, members));
            }
        }
        return !reads.isEmpty();
    }

    private Read start(Step step, PinBlockFetcher members) {
        Cid cid = step.cid();
        ByteBuffer known = BlockChecks.isInline(cid) ? BlockChecks.inline(cid) : fromBackup(cid);
        if (known != null) {
            return new Read(step, CompletableFuture.completedFuture(known), false);
        }
        return new Read(step, peer.ipfs().call(daemon -> daemon.getLocalBlock(cid)).thenApply(block -> BlockChecks.checked(cid, block))
                .exceptionallyCompose(local -> fromMembers(cid, members, local)).toCompletableFuture(), true);
    }

    private CompletionStage<ByteBuffer> fromMembers(Cid cid, PinBlockFetcher members, Throwable local) {
        hasLocalFailure.set(true);
        return members.read(cid).exceptionally(remote -> {
            throw notFound(ClusterException.of(local), ClusterException.of(remote));
        });
    }

    private static ClusterException notFound(ClusterException local, ClusterException remote) {
        return new ClusterException.NotFound("on this peer: " + local.getMessage() + "; on the others: " + remote.getMessage());
    }

    private @Nullable ByteBuffer fromBackup(Cid cid) {
        try {
            return stored.lists(cid) ? stored.read(cid) : null;
        } catch (ClusterException.NotFound damaged) {
            return null;
        }
    }

    /** Returns null, or the problem of this block. */
    private @Nullable String finish(Read read, DagWalker walker) throws IOException {
        Cid cid = read.step.cid();
        try {
            ByteBuffer block = BlockingCalls.await(read.block);
            boolean isWritten = read.isNew && written.add(cid.multihash().toBytes());
            if (isWritten) {
                cars.write(cid, block);
            }
            onWritten.accept(isWritten ? block.remaining() : 0);
            walker.expand(read.step, block);
            return null;
        } catch (ClusterException | MalformedBlockException e) {
            return BlockChecks.problem(cid, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        written.close();
        visited.close();
    }
}
