package io.holdfast.http.internal;

import io.holdfast.http.internal.budget.ClientTransport;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.EndPoint;
import org.jspecify.annotations.NullMarked;

/** The clients whose requests are to be told when they leave. Thread-safe. */
@NullMarked
final class WatchedClients {
    private final Map<ClientTransport, CompletableFuture<Void>> watched = new ConcurrentHashMap<>();
    private final Executor executor;

    WatchedClients(Executor executor) {
        this.executor = executor;
    }

    /** Completes when the client closes this connection. */
    CompletionStage<Void> watch(EndPoint connection) {
        CompletableFuture<Void> left = new CompletableFuture<>();
        if (ClientTransport.below(connection) instanceof ClientTransport socket) {
            watched.put(socket, left);
        }
        return left;
    }

    /** To be called when the request on this connection has ended. */
    void forget(EndPoint connection) {
        if (ClientTransport.below(connection) instanceof ClientTransport socket) {
            watched.remove(socket);
        }
    }

    /** Looks at each connection. To be called a few times a second. */
    void sweep() {
        watched.forEach((socket, left) -> {
            if (isClosed(socket) && watched.remove(socket, left)) {
                left.completeAsync(() -> null, executor);
            }
        });
    }

    private static boolean isClosed(ClientTransport socket) {
        try {
            return socket.isClosedByClient();
        } catch (IOException e) {
            return true;
        }
    }
}
