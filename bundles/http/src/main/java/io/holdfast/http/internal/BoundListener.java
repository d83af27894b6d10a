package io.holdfast.http.internal;

import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.jspecify.annotations.NullMarked;

/** A connector, with the settings that it follows. */
@NullMarked
record BoundListener(AbstractConnector connector, HeaderDeadline deadline, FrontSettings settings) {
    /** What Go's server lets a head have beyond its limit: clients that ask for a hundred CIDs at once live on it. */
    private static final int HEADER_SLOP = 4096;

    /** Applies these settings to the connector. */
    BoundListener with(FrontSettings next) {
        long idle = next.idleTimeout().toMillis();
        connector.setIdleTimeout(idle == 0 ? -1 : idle);
        connector.getConnectionFactory(HttpConnectionFactory.class).getHttpConfiguration()
                .setRequestHeaderSize(next.maxHeaderBytes() + HEADER_SLOP);
        return new BoundListener(connector, deadline, next);
    }

    void sweep(long now) {
        deadline.sweep(settings.readHeaderTimeout().toNanos(), settings.readTimeout().toNanos(), now);
    }
}
