package io.holdfast.ipfs.embedded.internal;

import io.holdfast.ipfs.embedded.internal.gateway.Gateway;
import io.holdfast.ipfs.embedded.internal.gateway.GatewayContent;
import io.holdfast.model.Cid;
import io.holdfast.model.GoDuration;
import io.holdfast.model.SteadyClock;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.copy.DamageReporter;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;

/** The gateway over whatever connector serves, so it works with kubo too. */
@Component(service = Api.class, immediate = false, configurationPid = "io.holdfast.http",
        property = {Parts.VARIANT + "=embedded", Parts.SLOT + "=gateway", "service.ranking:Integer=100"})
public final class GatewayApi implements Api {
    private static final String DEFAULT_TIMEOUT = "30s";

    private final Gateway gateway;
    private volatile Duration timeout = GoDuration.parse(DEFAULT_TIMEOUT);

    /** The gateway's key of {@code holdfast.http}. */
    @interface GatewayConfig {
        String gateway__timeout() default DEFAULT_TIMEOUT;
    }

    @Activate
    public GatewayApi(@Reference Node node, @Reference Parts parts) {
        Part<IpfsConnector> ipfs = parts.part(IpfsConnector.class);
        DamageReporter damage = new DamageReporter(parts, node.id(), new SteadyClock());
        gateway = new Gateway(new GatewayContent() {
            @Override
            public CompletionStage<ByteBuffer> get(Cid cid) {
                return ipfs.call(connector -> connector.getBlock(cid));
            }

            @Override
            public CompletionStage<ByteBuffer> getLocal(Cid cid) {
                return ipfs.call(connector -> connector.getLocalBlock(cid));
            }

            @Override
            public void missed(Cid root) {
                damage.report(root);
            }
        }, () -> timeout);
    }

    @Activate
    @Modified
    void configure(GatewayConfig config) {
        timeout = GoDuration.parse(config.gateway__timeout());
    }

    @Override
    public CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response) {
        return gateway.handle(request, response);
    }
}
