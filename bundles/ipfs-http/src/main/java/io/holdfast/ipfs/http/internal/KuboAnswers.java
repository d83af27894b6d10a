package io.holdfast.ipfs.http.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.IpfsId;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.RepoStat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The daemon's answers as values. Each method takes the body of one call and fails for what it does not understand. */
@NullMarked
final class KuboAnswers {
    private KuboAnswers() {}

    /** Of {@code id}. */
    static IpfsId id(byte[] body) throws IOException {
        Map<String, Object> answer = Json.object(body);
        List<Multiaddr> addresses = new ArrayList<>();
        for (Object a : Json.list(answer, "Addresses")) {
            try {
                addresses.add(Multiaddr.parse(String.valueOf(a)));
            } catch (IllegalArgumentException e) {
                // an address of a protocol unknown here: of no use, and no reason to know nothing of the daemon
                continue;
            }
        }
        return new IpfsId(peer(Json.text(answer, "ID")), addresses, "");
    }

    private static PeerId peer(String text) throws IOException {
        try {
            return PeerId.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Of {@code swarm/peers}. */
    static List<PeerId> peers(byte[] body) throws IOException {
        List<PeerId> peers = new ArrayList<>();
        for (Object p : Json.list(Json.object(body), "Peers")) {
            if (p instanceof Map<?, ?> peer && peer.get("Peer") instanceof String id) {
                peers.add(peer(id));
            }
        }
        return peers;
    }

    /** Of {@code repo/stat}. */
    static RepoStat repoStat(byte[] body) throws IOException {
        Map<String, Object> answer = Json.object(body);
        return new RepoStat(Json.number(answer, "RepoSize"), Json.number(answer, "StorageMax"));
    }

    /** Of {@code block/put}: fails if the block has become another than this one. */
    static @Nullable Void stored(Cid cid, byte[] body) throws IOException {
        Cid made = Lines.cid(Json.text(Json.object(body), "Key"));
        if (!made.multihash().equals(cid.multihash())) {
            throw new ClusterException.Invalid("block " + cid + ": its bytes are not those of its CID, but of " + made);
        }
        return null;
    }

    /** Of {@code dag/import} with its statistics: the number of blocks. */
    static long imported(byte[] body) throws IOException {
        return Json.object(body).get("Stats") instanceof Map<?, ?> stats && stats.get("BlockCount") instanceof Long blocks ? blocks : 0;
    }

    /** Of {@code pin/rm}: fails unless the daemon names the pin that it has removed. */
    static @Nullable Void unpinned(byte[] body) throws IOException {
        if (Json.list(Lines.object("pin/rm", body, 0, body.length), "Pins").isEmpty()) {
            throw new IOException("the answer names no removed pin");
        }
        return null;
    }

    /** Of {@code resolve}. */
    static Cid resolved(byte[] body) throws IOException {
        String path = Json.text(Json.object(body), "Path");
        if (!path.startsWith("/ipfs/") && !path.startsWith("/ipld/")) {
            throw new IOException("resolved to '" + path + "'");
        }
        String rest = path.substring("/ipfs/".length());
        if (rest.indexOf('/') >= 0) {
            throw new ClusterException.Refused("the path ends inside a block: " + path);
        }
        return Lines.cid(rest);
    }
}
