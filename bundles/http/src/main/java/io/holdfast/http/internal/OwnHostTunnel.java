package io.holdfast.http.internal;

import io.holdfast.spi.api.OwnHost;
import io.holdfast.spi.host.ProtocolHandler;
import io.holdfast.spi.host.Stream;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * The REST API over the libp2p host that it has for itself. Who may ask is judged as on its other listeners. Source: IPFS Cluster 1.1.6.
 */
@NullMarked
@Component(property = {ProtocolHandler.PROTOCOLS + "=" + Tunnel.PROTOCOL, OwnHost.PROPERTY + "=" + OwnHost.REST_API})
public final class OwnHostTunnel implements ProtocolHandler {
    private final HttpFront front;

    @Activate
    public OwnHostTunnel(@Reference HttpFront front) {
        this.front = front;
    }

    @Override
    public CompletionStage<Void> handle(Stream stream) {
        return front.acceptFromOwnHost(stream);
    }
}
