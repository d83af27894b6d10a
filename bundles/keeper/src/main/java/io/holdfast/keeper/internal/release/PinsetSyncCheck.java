package io.holdfast.keeper.internal.release;

import io.holdfast.keeper.internal.loop.KeeperLoop;
import io.holdfast.keeper.internal.loop.KeeperPeer;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.state.State;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether this peer's pinset has caught up with the cluster. After a crash or a join, the consensus replays old changes: a CID can
 * then be missing from the State although its add was acknowledged. Thread-safe.
 */
@NullMarked
public final class PinsetSyncCheck {

    private final KeeperPeer peer;
    private final KeeperLoop loop;
    /** The history of the pinset that has caught up; null if none has. */
    private volatile @Nullable String history;
    private int round;
    private boolean isWaiting;

    public PinsetSyncCheck(KeeperPeer peer, KeeperLoop loop) {
        this.peer = peer;
        this.loop = loop;
    }

    boolean isDone() {
        return peer.state().<String>get(State::history).equals(history);
    }

    /** Another State or consensus serves, which may begin at an earlier position. */
    public synchronized void reset() {
        history = null;
        round++;
    }

    /** Waits for the consensus if that is needed, and then runs the task. For the loop only. */
    public void advance(Runnable whenDone) {
        if (isWaiting || isDone()) {
            return;
        }
        int begun = round();
        String current = peer.state().get(State::history);
        isWaiting = true;
        loop.when(peer.consensus().call(Consensus::waitForSync), failure -> {
            isWaiting = false;
            if (failure == null) {
                caughtUp(begun, current);
                whenDone.run();
            }
        });
    }

    private synchronized int round() {
        return round;
    }

    private synchronized void caughtUp(int begun, String current) {
        if (begun == round) {
            history = current;
        }
    }
}
