package io.holdfast.http.internal;

import io.holdfast.model.Multiaddr;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * Where a listener is to be.
 *
 * @param slot which Api answers there
 * @param text the multiaddr as configured, for messages
 * @param host an IP address or, after {@code /dns4}, a host name; of a Unix socket its path
 * @param port 0 = any free one; {@link #SOCKET} = it is a Unix socket
 * @param tls  null = without TLS
 */
record Address(String slot, String text, String host, int port, Tls tls) {
    static final int SOCKET = -1;
    private static final String UNIX = "/unix";

    /**
     * Reads one listen address.
     *
     * @param key the configuration key, for the message
     * @throws IllegalArgumentException names the key, the value and what was expected
     */
    static Address parse(String slot, String key, String text) {
        if (text.startsWith(UNIX + "/")) {
            return new Address(slot, text, text.substring(UNIX.length()), SOCKET, null);
        }
        Multiaddr parsed;
        try {
            parsed = Multiaddr.parse(text);
        } catch (IllegalArgumentException e) {
            throw bad(key, text, e.getMessage());
        }
        String host = parsed.value("ip4").or(() -> parsed.value("ip6")).or(() -> parsed.value("dns4")).or(() -> parsed.value("dns")).orElse(null);
        String port = parsed.value("tcp").orElse(null);
        if (host == null || port == null) {
            throw bad(key, text, "expected /ip4/<address>/tcp/<port>, /ip6/<address>/tcp/<port> or /unix/<path>");
        }
        return new Address(slot, text, host, port(key, text, port), null);
    }

    /** Who can open a Unix socket is on this machine, and needs no TLS. */
    Address with(Tls tls) {
        return port == SOCKET ? this : new Address(slot, text, host, port, tls);
    }

    /** Whether the two addresses conflict: only one of them can be bound. May resolve host names. */
    boolean collidesWith(Address other) {
        if (port == 0 || port != other.port || equals(other)) {
            return false;
        }
        if (port == SOCKET) {
            return host.equals(other.host);
        }
        InetAddress mine = new InetSocketAddress(host, port).getAddress();
        InetAddress theirs = new InetSocketAddress(other.host, port).getAddress();
        return mine != null && theirs != null && (mine.equals(theirs) || mine.isAnyLocalAddress() || theirs.isAnyLocalAddress());
    }

    private static int port(String key, String text, String port) {
        try {
            int number = Integer.parseInt(port);
            if (number >= 0 && number <= 65535) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw bad(key, text, "port '" + port + "' is no number");
        }
        throw bad(key, text, "port " + port + " is not between 0 and 65535");
    }

    private static IllegalArgumentException bad(String key, String text, String what) {
        return new IllegalArgumentException(key + ": '" + text + "': " + what);
    }
}
