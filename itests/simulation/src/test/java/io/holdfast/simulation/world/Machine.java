package io.holdfast.simulation.world;

import io.holdfast.model.PeerId;
import io.holdfast.testkit.placement.AllocatorContract;

/** One computer of the cluster: its disk, its IPFS daemon, and the Holdfast process that may be running on it. */
public final class Machine {
    private final World world;
    private final String name;
    private final PeerId id;
    private final Disk disk;
    private final IpfsDaemon daemon;
    private Peer peer;
    private boolean isCutOff;
    private boolean isRetired;
    private boolean isSlow;
    private boolean isLagging;

    Machine(World world, int number) {
        this.world = world;
        this.name = "p" + number;
        this.id = AllocatorContract.peer(number);
        this.disk = new Disk(world.loop());
        this.daemon = new IpfsDaemon(world, this);
    }

    public PeerId id() {
        return id;
    }

    public Disk disk() {
        return disk;
    }

    public IpfsDaemon daemon() {
        return daemon;
    }

    /** The running process; null if there is none. */
    public Peer peer() {
        return peer;
    }

    public void start() {
        if (peer == null && !isRetired) {
            peer = new Peer(world, this);
            peer.start();
        }
    }

    public void kill() {
        if (peer != null) {
            peer.process().kill();
            peer = null;
            world.network().disconnect(this);
            daemon.dropConnection();
        }
    }

    /** Stops the process and the daemon, and loses writes that were not synced. */
    public void losePower() {
        kill();
        disk.losePower();
        daemon.losePower();
    }

    /** The operator scraps a machine that is no longer a member. */
    void retire() {
        kill();
        daemon.stop();
        isRetired = true;
    }

    public boolean isRetired() {
        return isRetired;
    }

    public void setCutOff(boolean cutOff) {
        isCutOff = cutOff;
        if (cutOff) {
            world.network().disconnect(this);
        }
    }

    boolean isCutOff() {
        return isCutOff;
    }

    /** Whether other peers can reach its process. */
    public boolean isOnline() {
        return peer != null && !isCutOff;
    }

    public boolean answersPromptly() {
        return isOnline() && !isSlow;
    }

    /** While it is slow, its messages take seconds. */
    public void setSlow(boolean slow) {
        isSlow = slow;
    }

    boolean isSlow() {
        return isSlow;
    }

    /** While it lags, it applies no entry of the log, but answers other peers. */
    public void setLagging(boolean lagging) {
        isLagging = lagging;
    }

    boolean isLagging() {
        return isLagging || disk.isFull();
    }

    @Override
    public String toString() {
        return name;
    }
}
