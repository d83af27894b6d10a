package io.holdfast.consensus.raft.internal;

import io.holdfast.consensus.raft.internal.compare.ComparedMember;
import io.holdfast.consensus.raft.internal.snapshot.Snapshots;
import io.holdfast.model.PeerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Gives the comparison of pinsets its view of a running member. */
@NullMarked
record ComparedRaft(PeerId self, ClusterRaft raft, Snapshots snapshots, DigestSampler sampler, Supplier<List<PeerId>> members,
        BooleanSupplier caughtUp) implements ComparedMember {
    @Override
    public List<PeerId> others() {
        List<PeerId> others = new ArrayList<>(members.get());
        others.remove(self);
        return others;
    }

    @Override
    public Set<PeerId> connected() {
        // by name: a peer that has started over with another log is not that member
        Set<String> names = raft.connected();
        names.retainAll(raft.members());
        Set<String> peers = names.stream().map(Member::peer).collect(Collectors.toSet());
        return others().stream().filter(peer -> peers.contains(peer.toString())).collect(Collectors.toSet());
    }

    @Override
    public boolean isMember() {
        return raft.isMember();
    }

    @Override
    public boolean leads() {
        return raft.isLeader();
    }

    @Override
    public boolean isCaughtUp() {
        return caughtUp.getAsBoolean();
    }

    @Override
    public void sample(boolean alone) {
        raft.guarded(() -> sampler.sampleIdle(alone));
    }

    @Override
    public void suspend(String why) {
        raft.suspend(why);
        snapshots.withdraw();
    }

    @Override
    public void replaceState(PeerId source) throws IOException {
        snapshots.replace(source);
    }

    @Override
    public void resume() {
        raft.resume();
        raft.catchUp();
    }
}
