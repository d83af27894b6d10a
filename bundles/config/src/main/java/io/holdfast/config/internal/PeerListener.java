package io.holdfast.config.internal;

import io.holdfast.model.Multiaddr;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Tells where the cluster's libp2p host listens, and whether a secret protects it. */
@NullMarked
record PeerListener(Settings settings) {
    /** The host's default. It differs from the value that {@code init} writes. */
    private static final List<String> DEFAULT = List.of("/ip4/127.0.0.1/tcp/9096");

    List<?> addresses() {
        return settings.section(Schema.CLUSTER).get("listen_multiaddress") instanceof List<?> configured ? configured : DEFAULT;
    }

    boolean hasSecret() {
        return !Objects.requireNonNullElse(settings.text(Schema.CLUSTER, "secret"), "").isEmpty();
    }

    /** Returns a warning if other machines can connect without a secret. */
    Optional<String> warning() {
        List<String> exposed = addresses().stream().map(Object::toString)
                .filter(address -> address.contains("/tcp/") && !address.contains("/ipcidr/"))
                .filter(address -> !isLocal(Multiaddr.parse(address))).toList();
        if (hasSecret() || exposed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("cluster.secret is empty, and this peer listens beyond loopback, on " + String.join(", ", exposed)
                + ". Anyone who reaches it can connect, and with raft can become a member. Give all peers the same secret:"
                + " 'openssl rand -hex 32' makes one");
    }

    /** Whether only programs on this machine can reach the address. */
    static boolean isLocal(Multiaddr address) {
        return address.toString().matches("/ip4/127\\..*|/ip6/::1/.*|/dns[46]?/localhost/.*|/unix/.*");
    }
}
