package io.holdfast.http.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListenerStopTest {
    @Test
    void noClientHangsOnAStoppedListener(@TempDir Path folder) throws Exception {
        Server server = new Server();
        server.start();
        try {
            for (int round = 0; round < 300; round++) {
                for (SocketChannel client : connectAndStop(server, folder.resolve(round + ".sock"))) {
                    assertThat(isClosedByServer(client)).as("a client of round " + round).isTrue();
                }
            }
        } finally {
            server.stop();
        }
    }

    private static List<SocketChannel> connectAndStop(Server server, Path socket) throws Exception {
        AbstractConnector connector = new Connectors(server, new Certificates())
                .of(new Address("rest", "/unix" + socket, socket.toString(), Address.SOCKET, null), new HttpConnectionFactory());
        connector.setIdleTimeout(-1);
        connector.start();
        List<SocketChannel> clients = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            clients.add(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
        }
        connector.stop();
        return clients;
    }

    private static boolean isClosedByServer(SocketChannel client) throws IOException {
        try (client; Selector selector = Selector.open()) {
            client.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            return selector.select(20_000) == 1;
        }
    }
}
