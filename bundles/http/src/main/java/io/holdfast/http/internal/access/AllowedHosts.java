package io.holdfast.http.internal.access;

import jakarta.servlet.http.HttpServletRequest;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.NetworkConnector;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Guards loopback listeners against DNS rebinding. A web site can point its own name at 127.0.0.1, and the browser then treats the node as
 * part of that site. Such a request still carries the site's name as its {@code Host}.
 */
@NullMarked
final class AllowedHosts {
    static final String KEY = "holdfast.http.allowed_hosts";
    private static final Logger LOG = LoggerFactory.getLogger(AllowedHosts.class);
    private static final Pattern ALWAYS = Pattern.compile("localhost|\\d+\\.\\d+\\.\\d+\\.\\d+|\\[.*]");

    private final List<String> names;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    /** Most requests name the same host, and need no pattern then. */
    private volatile String lastAllowed = "localhost";

    /** @param names empty = all pass, and the first unknown one is logged */
    AllowedHosts(List<String> names) {
        this.names = names.stream().filter(name -> !name.isBlank()).map(AllowedHosts::normal).toList();
    }

    private static String normal(String name) {
        return (name.endsWith(".") ? name.substring(0, name.length() - 1) : name).toLowerCase(Locale.ROOT);
    }

    boolean passes(HttpServletRequest request) {
        String host = normal(request.getServerName());
        if (isAllowed(host) || !isLoopback(request)) {
            return true;
        }
        if (names.isEmpty() && !hasWarned.getAndSet(true)) {
            LOG.warn("a request on loopback names the host '{}': list this node's names in {} to refuse all others", host, KEY);
        }
        return names.isEmpty();
    }

    private boolean isAllowed(String host) {
        if (host.equals(lastAllowed)) {
            return true;
        }
        boolean isAllowed = ALWAYS.matcher(host).matches() || names.stream().anyMatch(name -> Cors.fits(name, host));
        if (isAllowed) {
            lastAllowed = host;
        }
        return isAllowed;
    }

    /** No browser reaches a Unix socket or a libp2p stream. */
    private static boolean isLoopback(HttpServletRequest request) {
        ConnectionMetaData connection = ServletContextRequest.getServletContextRequest(request).getConnectionMetaData();
        return connection.getConnector() instanceof NetworkConnector
                && connection.getLocalSocketAddress() instanceof InetSocketAddress local && local.getAddress().isLoopbackAddress();
    }
}
