package io.holdfast.bitswap.internal;

import io.holdfast.bitswap.internal.fetch.Fetcher;
import io.holdfast.bitswap.internal.message.Message;
import io.holdfast.bitswap.internal.serve.BlockServer;
import io.holdfast.bitswap.internal.serve.Sources;
import io.holdfast.bitswap.internal.transport.ByteBudget;
import io.holdfast.bitswap.internal.transport.EventLoop;
import io.holdfast.bitswap.internal.transport.Members;
import io.holdfast.bitswap.internal.transport.MessageReceiver;
import io.holdfast.bitswap.internal.transport.MessageSender;
import io.holdfast.bitswap.internal.transport.SendRate;
import io.holdfast.model.ByteSize;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.exchange.BlockReceiver;
import io.holdfast.spi.exchange.BlockSession;
import io.holdfast.spi.exchange.BlockSource;
import io.holdfast.spi.host.Host;
import io.holdfast.spi.host.ProtocolHandler;
import io.holdfast.spi.host.Stream;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.osgi.service.component.ComponentServiceObjects;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** Bitswap 1.2.0 over whatever host there is, between the members of the cluster. Its thread comes with the first message. */
@Component(service = {BlockExchange.class, ProtocolHandler.class}, property = ProtocolHandler.PROTOCOLS + "=" + MessageSender.PROTOCOL,
        configurationPid = BitswapConfig.PID)
public final class Bitswap implements BlockExchange, ProtocolHandler {
    private final EventLoop loop = new EventLoop("holdfast-bitswap");
    private final ByteBudget incoming = new ByteBudget();
    private final ByteBudget outgoing = new ByteBudget();
    private final SendRate rate = new SendRate(System::nanoTime);
    private final Sources sources = new Sources();
    private final Fetcher fetcher;
    private final BlockServer server;
    private final MessageReceiver receiver;
    private final HostReference host = new HostReference();

    @Activate
    public Bitswap(@Reference Node node, @Reference Parts parts, BitswapConfig config) {
        this(new ConsensusMembers(node.id(), parts.part(Consensus.class)), config);
    }

    Bitswap(Members members, BitswapConfig config) {
        fetcher = new Fetcher(loop, members, this::sender);
        server = new BlockServer(loop, members, sources, outgoing, rate, this::sender, this::isConnected);
        receiver = new MessageReceiver(loop, members, incoming, new MessageReceiver.Listener() {
            @Override
            public void heard(PeerId from) {
                fetcher.heard(from);
            }

            @Override
            public CompletionStage<Void> received(PeerId from, Message message) {
                server.received(from, message);
                return fetcher.received(from, message);
            }
        });
        limit(config);
    }

    private MessageSender sender(PeerId peer, Consumer<String> lost) {
        return new MessageSender(loop, host, peer, lost);
    }

    private boolean isConnected(PeerId peer) {
        Host h = host.get();
        return h != null && !h.connections(peer).isEmpty();
    }

    @Modified
    void configure(BitswapConfig config) {
        loop.execute(() -> limit(config));
    }

    private void limit(BitswapConfig config) {
        long inFlight = ByteSize.parse(config.max__in__flight());
        long inFlightPerPeer = ByteSize.parse(config.max__in__flight__per__peer());
        incoming.limit(inFlight, inFlightPerPeer);
        outgoing.limit(inFlight, inFlightPerPeer);
        rate.limit(ByteSize.parse(config.max__rate()), ByteSize.parse(config.max__rate__per__peer()));
    }

    @Deactivate
    void stop() {
        loop.end(() -> {
            receiver.stop();
            fetcher.stop();
            server.stop();
        });
    }

    @Reference(service = Host.class, cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    void addHost(ComponentServiceObjects<Host> added, Map<String, Object> properties) {
        host.came(added, properties);
    }

    void removeHost(ComponentServiceObjects<Host> removed, Map<String, Object> properties) {
        host.left(properties);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addSource(BlockSource source, Map<String, Object> properties) {
        sources.add(source, properties);
    }

    void removeSource(BlockSource source, Map<String, Object> properties) {
        sources.remove(properties);
    }

    @Override
    public CompletionStage<Void> handle(Stream stream) {
        return receiver.handle(stream);
    }

    @Override
    public BlockSession open(Collection<PeerId> first, BlockReceiver to) {
        return fetcher.open(first, to);
    }

    @Override
    public void arrived(Cid cid) {
        loop.execute(() -> server.arrived(cid));
    }
}
