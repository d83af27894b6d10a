package io.holdfast.bitswap.internal;

import io.holdfast.bitswap.internal.transport.MessageSender;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.exchange.BlockSource;
import io.holdfast.spi.host.Host;
import io.holdfast.spi.host.ProtocolHandler;
import io.holdfast.testkit.consensus.FakeConsensus;
import io.holdfast.testkit.exchange.ExchangePeer;
import io.holdfast.testkit.host.FakeHost;
import io.holdfast.testkit.host.FakeNetwork;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.ComponentServiceObjects;

/** Bitswap over a host. */
final class ExchangeOver implements ExchangePeer {
    private final Host host;
    private final Runnable stop;
    final FakeConsensus consensus;
    private final Bitswap bitswap;
    private final AtomicLong ids = new AtomicLong();

    /** @param handle registers a handler with the host */
    ExchangeOver(Host host, BiFunction<String, ProtocolHandler, AutoCloseable> handle, Runnable stop) {
        this.host = host;
        this.stop = stop;
        consensus = new FakeConsensus(host.id());
        bitswap = new Bitswap(new ConsensusMembers(host.id(), new TestParts().with(Consensus.class, consensus).part(Consensus.class)),
                config("0"));
        bitswap.addHost(new ComponentServiceObjects<>() {
            @Override
            public Host getService() {
                return host;
            }

            @Override
            public void ungetService(Host service) {
                // it is not counted
            }

            @Override
            public ServiceReference<Host> getServiceReference() {
                throw new UnsupportedOperationException("there is no registry");
            }
        }, Map.of("service.id", 1L));
        handle.apply(MessageSender.PROTOCOL, bitswap);
    }

    /** Starts a new peer on this network. */
    static ExchangeOver on(FakeNetwork network) {
        FakeHost host = network.host(TestNode.generate(null, null));
        return new ExchangeOver(host, (protocol, handler) -> host.handle(List.of(protocol), handler), host::stop);
    }

    /** The defaults, with this rate. */
    static BitswapConfig config(String rate) {
        return new BitswapConfig() {
            @Override
            public String max__in__flight() {
                return "32MiB";
            }

            @Override
            public String max__in__flight__per__peer() {
                return "8MiB";
            }

            @Override
            public String max__rate() {
                return rate;
            }

            @Override
            public String max__rate__per__peer() {
                return rate;
            }

            @Override
            public Class<? extends Annotation> annotationType() {
                return BitswapConfig.class;
            }
        };
    }

    Bitswap bitswap() {
        return bitswap;
    }

    @Override
    public BlockExchange exchange() {
        return bitswap;
    }

    @Override
    public Host host() {
        return host;
    }

    @Override
    public AutoCloseable source(int ranking, BlockSource source) {
        Map<String, Object> properties = Map.of("service.id", ids.incrementAndGet(), "service.ranking", ranking);
        bitswap.addSource(source, properties);
        return () -> bitswap.removeSource(source, properties);
    }

    @Override
    public void add(PeerId member) {
        consensus.addPeer(member);
    }

    @Override
    public void close() {
        bitswap.stop();
        stop.run();
    }
}
