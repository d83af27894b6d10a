package io.holdfast.http.internal;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.NullMarked;

/** Jetty's connectors for TCP and for Unix sockets, with {@link WatchedSocket}s. */
@NullMarked
final class Connectors {
    private static final int ACCEPT_QUEUE = 1024;

    private final Server server;
    private final Certificates certificates;

    Connectors(Server server, Certificates certificates) {
        this.server = server;
        this.certificates = certificates;
    }

    /** A connector that is not open yet. */
    AbstractConnector of(Address address, HttpConnectionFactory http) throws Exception {
        return address.port() == Address.SOCKET ? socket(address, http) : port(address, http);
    }

    private ServerConnector port(Address address, HttpConnectionFactory http) throws Exception {
        Port connector = address.tls() == null ? new Port(server, http)
                : new Port(server, new SslConnectionFactory(certificates.load(address.tls()), http.getProtocol()), http);
        connector.setHost(address.host());
        connector.setPort(address.port());
        connector.setAcceptQueueSize(ACCEPT_QUEUE);
        return connector;
    }

    private UnixDomainServerConnector socket(Address address, HttpConnectionFactory http) throws IOException {
        UnixSocket connector = new UnixSocket(server, http);
        Path path = Path.of(address.host());
        LeftSocket.remove(path);
        connector.setUnixDomainPath(path);
        connector.setAcceptQueueSize(ACCEPT_QUEUE);
        return connector;
    }

    /** Takes no more connections. */
    static void refuse(AbstractConnector connector) {
        if (connector instanceof ServerConnector port) {
            port.close();
        } else {
            connector.setAccepting(false);
        }
    }

    /** Where it listens. */
    static String url(AbstractConnector connector) {
        if (!(connector instanceof ServerConnector c)) {
            return "unix:" + ((UnixDomainServerConnector) connector).getUnixDomainPath();
        }
        String host = c.getHost();
        int port = c.getLocalPort() > 0 ? c.getLocalPort() : c.getPort();
        String scheme = c.getConnectionFactory(SslConnectionFactory.class) == null ? "http" : "https";
        return scheme + "://" + (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    private static SocketChannelEndPoint watched(AbstractConnector of, SelectableChannel channel, ManagedSelector selector,
            SelectionKey key) {
        WatchedSocket socket = new WatchedSocket((SocketChannel) channel, selector, key, of.getScheduler(), of.getExecutor(),
                of.getConnectionFactory(SslConnectionFactory.class) != null);
        socket.setIdleTimeout(of.getIdleTimeout());
        return socket;
    }

    /** Interrupts no thread inside {@code accept}: the socket that it has just accepted would stay open, and its client would hang. */
    private static final class Port extends ServerConnector {
        private final Object accepting = new Object();

        Port(Server server, ConnectionFactory... factories) {
            super(server, factories);
        }

        @Override
        public void accept(int acceptor) throws IOException {
            synchronized (accepting) {
                super.accept(acceptor);
            }
        }

        @Override
        protected void interruptAcceptors() {
            // Jetty has closed the port, so accept returns
            synchronized (accepting) {
                super.interruptAcceptors();
            }
        }

        @Override
        protected SocketChannelEndPoint newEndPoint(SocketChannel channel, ManagedSelector selector, SelectionKey key) {
            return watched(this, channel, selector, key);
        }
    }

    /** Stops accepting as {@link Port} does. */
    private static final class UnixSocket extends UnixDomainServerConnector {
        private final Object accepting = new Object();

        UnixSocket(Server server, ConnectionFactory... factories) {
            super(server, factories);
        }

        @Override
        protected void accept(int acceptor) throws IOException {
            synchronized (accepting) {
                super.accept(acceptor);
            }
        }

        @Override
        protected boolean handleAcceptFailure(Throwable failure) {
            return !(failure instanceof ClosedChannelException) && super.handleAcceptFailure(failure);
        }

        @Override
        protected void interruptAcceptors() {
            IO.close((AutoCloseable) getTransport());
            synchronized (accepting) {
                super.interruptAcceptors();
            }
        }

        @Override
        protected SelectorManager newSelectorManager(Executor executor, Scheduler scheduler, int selectors) {
            return new UnixDomainSelectorManager(executor, scheduler, selectors) {
                @Override
                protected EndPoint newEndPoint(SelectableChannel channel, ManagedSelector selector, SelectionKey key) {
                    return watched(UnixSocket.this, channel, selector, key);
                }
            };
        }
    }
}
