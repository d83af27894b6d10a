package io.holdfast.libp2p.internal.swarm;

import io.holdfast.libp2p.internal.address.NameResolver;
import io.holdfast.libp2p.internal.peers.LivePeerStore;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.spi.host.ConnectionGater;
import io.holdfast.spi.host.HostException;
import io.holdfast.spi.host.HostException.Reason;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Connects to a peer: knows which of its addresses are worth a try, and tries each address that a name stands for. */
@NullMarked
final class PeerDialer {
    /** How long an address is worth a try that worked. */
    static final Duration WORKED = Duration.ofHours(1);
    private static final Duration LOOKUP = Duration.ofSeconds(5);

    /**
     * What it needs.
     *
     * @param own     where this peer listens, which is no address of another
     * @param adopted gets each new connection before the caller does
     */
    record Setup(LivePeerStore peers, ConnectionGater gater, Transport transport, NameResolver names, Supplier<List<Multiaddr>> own,
            Consumer<LiveConnection> adopted, ScheduledExecutorService timer, Timeouts timeouts, Clock clock) {}

    private final Setup setup;
    private final Backoff backoff;

    PeerDialer(Setup setup) {
        this.setup = setup;
        this.backoff = new Backoff(setup.clock);
    }

    /** Tries the addresses that the caller names at once; those that are only known not while they rest after a failure. */
    CompletableFuture<LiveConnection> dial(PeerId peer, Collection<Multiaddr> named) {
        Set<Multiaddr> all = new LinkedHashSet<>();
        named.forEach(a -> a.withoutPeer().ifPresent(all::add));
        List<Multiaddr> resting = new ArrayList<>();
        setup.peers.addresses(peer).forEach(a -> (backoff.isResting(a) ? resting : all).add(a));
        return all.isEmpty() && !resting.isEmpty() ? CompletableFuture.failedFuture(failedBefore(peer, resting)) : dialAny(peer, all);
    }

    private HostException failedBefore(PeerId peer, List<Multiaddr> resting) {
        String addresses = resting.stream().map(a -> a + " (" + backoff.cause(a) + ")").collect(Collectors.joining(", "));
        return new HostException(Reason.UNREACHABLE,
                "cannot connect to " + peer + ": " + addresses + " failed a moment ago; the next try comes later");
    }

    private CompletableFuture<LiveConnection> dialAny(PeerId peer, Collection<Multiaddr> addresses) {
        List<Multiaddr> possible = addresses.stream().filter(a -> Addresses.isTcp(a) || NameResolver.isName(a)).toList();
        return new Dialer(peer, possible, a -> NameResolver.isName(a) ? dialName(peer, a) : dialAt(peer, a), setup.timer).start();
    }

    private CompletableFuture<LiveConnection> dialName(PeerId peer, Multiaddr name) {
        CompletableFuture<LiveConnection> result = new CompletableFuture<>();
        Multiaddr asked = name.has("dnsaddr") ? name.withPeer(peer) : name;
        setup.timeouts.bound(setup.names.resolve(asked), LOOKUP, () -> "no address for " + name, () -> {
        }).whenComplete((found, e) -> {
            if (e != null) {
                backoff.failed(name, Timeouts.cause(e));
                result.completeExceptionally(Timeouts.cause(e));
            } else {
                List<Multiaddr> addresses = found.stream().flatMap(a -> a.withoutPeer().stream()).toList();
                pass(dialAny(peer, addresses), result, peer, name, c -> {
                });
            }
        });
        return result;
    }

    private CompletableFuture<LiveConnection> dialAt(PeerId peer, Multiaddr address) {
        if (setup.own.get().contains(address)) {
            return CompletableFuture.failedFuture(new HostException(Reason.UNREACHABLE, "this peer itself listens there"));
        }
        if (!setup.gater.mayDial(peer, address)) {
            return CompletableFuture.failedFuture(new HostException(Reason.GATED, "a gater refuses to dial " + address.withPeer(peer)));
        }
        CompletableFuture<LiveConnection> result = new CompletableFuture<>();
        pass(setup.transport.dial(peer, address), result, peer, address, setup.adopted);
        return result;
    }

    /** Takes note of how the dial ends, then ends the result. Gives the dial up if nobody waits for the result any more. */
    private void pass(CompletableFuture<LiveConnection> dial, CompletableFuture<LiveConnection> result, PeerId peer, Multiaddr address,
            Consumer<LiveConnection> first) {
        dial.whenComplete((c, e) -> {
            if (e == null) {
                backoff.worked(address);
                c.dialedAt(address);
                setup.peers.worked(peer, address, WORKED);
                first.accept(c);
                if (!result.complete(c)) {
                    c.close("nobody waits for this connection any more");
                }
                return;
            }
            if (!dial.isCancelled()) {
                backoff.failed(address, Timeouts.cause(e));
            }
            result.completeExceptionally(Timeouts.cause(e));
        });
        result.whenComplete((c, e) -> {
            if (result.isCancelled()) {
                dial.cancel(false);
            }
        });
    }
}
