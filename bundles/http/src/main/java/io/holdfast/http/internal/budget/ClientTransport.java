package io.holdfast.http.internal.budget;

import java.io.IOException;
import org.eclipse.jetty.io.EndPoint;
import org.jspecify.annotations.NullMarked;

/** A transport that reads from its client before Jetty asks. */
@NullMarked
public interface ClientTransport {
    /** The bytes that Jetty has not taken yet. */
    int bytesAhead();

    /** Whether the client has closed its side. May be false while earlier bytes of the client are unread. Does not block. */
    boolean isClosedByClient() throws IOException;

    /** The transport of a connection, below TLS. */
    static EndPoint below(EndPoint connection) {
        return connection instanceof EndPoint.Wrapper tls ? tls.unwrap() : connection;
    }
}
