package io.holdfast.cluster.internal.placement;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** All members at one moment, this peer among them. */
@NullMarked
public final class Members {
    /** For content whose CID is not known yet: the empty block's. */
    static final Cid NO_CID = Cid.parse("bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku");

    private final PeerId self;
    private final Trust trust;
    private final Duration repinDelay;
    private final Map<PeerId, PeerView> peers = new LinkedHashMap<>();

    Members(PeerId self, Trust trust, Duration repinDelay, Collection<PeerView> all) {
        this.self = self;
        this.trust = trust;
        this.repinDelay = repinDelay;
        all.forEach(p -> peers.put(p.peer(), p));
    }

    PeerId self() {
        return self;
    }

    public Collection<PeerView> all() {
        return peers.values();
    }

    /** Null = it is none. */
    public @Nullable PeerView get(PeerId peer) {
        return peers.get(peer);
    }

    /** Whether this peer is no member, or has been silent for {@code repin_delay}. A peer that is merely rebooting is not lost. */
    boolean isLost(PeerId peer) {
        PeerView view = peers.get(peer);
        return view == null || view.silence() != null && view.silence().compareTo(repinDelay) >= 0;
    }

    boolean isDraining(PeerId peer) {
        PeerView view = peers.get(peer);
        return view != null && view.isDraining();
    }

    /** Why the configuration keeps pins from this peer; empty = it does not. */
    String trustObjection(PeerView peer) {
        if (trust == Trust.TRUSTED_ONLY && !peer.isTrusted()) {
            return "it is not trusted, and cluster.pin_only_on_trusted_peers is true";
        }
        return trust == Trust.UNTRUSTED_ONLY && peer.isTrusted() ? "it is trusted, and cluster.pin_only_on_untrusted_peers is true" : "";
    }
}
