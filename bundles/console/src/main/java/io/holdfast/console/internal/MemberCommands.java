package io.holdfast.console.internal;

import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.Parts;
import java.time.Duration;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The commands about who is a member, and what the members agree on. */
@Component(service = MemberCommands.class, property = {
    "osgi.command.scope=holdfast", "osgi.command.function=leader", "osgi.command.function=join", "osgi.command.function=rm",
    "osgi.command.function=raft"})
public final class MemberCommands {
    /** A new member gets all there is first: as long as the cluster tries. */
    private static final Waiting WAITING = new Waiting(Duration.ofMinutes(6));

    private final Cluster cluster;
    private final Parts parts;

    @Activate
    public MemberCommands(@Reference Cluster cluster, @Reference Parts parts) {
        this.cluster = cluster;
        this.parts = parts;
    }

    @Descriptor("who leads: leader")
    public void leader(CommandSession session, String[] words) {
        commands(session).leader(words);
    }

    @Descriptor("makes this peer a member of another one's cluster: join <multiaddress with /p2p>")
    public void join(CommandSession session, String[] words) {
        commands(session).join(words);
    }

    @Descriptor("takes a peer out of the cluster once others hold its content, or at once: rm [--force] <peer ID or name>")
    public void rm(CommandSession session, String[] words) {
        commands(session).rm(words);
    }

    @Descriptor("shows the raft log and whether the pinsets agree, or fetches the pinset from another member: raft [refetch <peer>]")
    public void raft(CommandSession session, String[] words) {
        commands(session).raft(words);
    }

    private ConsensusCommands commands(CommandSession session) {
        return new ConsensusCommands(cluster, parts.part(Consensus.class), WAITING, HoldfastCommands.out(session));
    }
}
