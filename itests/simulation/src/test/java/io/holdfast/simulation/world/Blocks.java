package io.holdfast.simulation.world;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.UnixFs;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All blocks that the history has seen, with their true bytes and short names. A daemon stores a block by its hash alone, so the
 * simulation identifies a block by its raw CID.
 */
public final class Blocks {
    private final Map<Cid, byte[]> bytes = new HashMap<>();
    private final Map<Cid, List<Cid>> links = new HashMap<>();
    private final Map<Cid, Set<Cid>> dags = new HashMap<>();
    private final Map<Cid, String> names = new HashMap<>();

    static Cid block(Cid cid) {
        return cid.withCodec(Cid.RAW);
    }

    public void learn(Cid cid, byte[] data) {
        if (!links.containsKey(cid)) {
            bytes.put(block(cid), data);
            links.put(cid, UnixFs.links(cid, ByteBuffer.wrap(data)));
            dags.clear();
        }
    }

    /** Null for an unknown block. */
    byte[] bytes(Cid block) {
        return bytes.get(block);
    }

    public List<Cid> links(Cid cid) {
        return links.getOrDefault(cid, List.of());
    }

    /** The blocks that a pin covers, parents first. Any depth but 0 is recursive, as in kubo. */
    public Set<Cid> below(Cid root, int depth) {
        return depth == 0 ? Set.of(block(root)) : dags.computeIfAbsent(root, this::walk);
    }

    private Set<Cid> walk(Cid root) {
        Set<Cid> all = new LinkedHashSet<>(List.of(block(root)));
        links(root).forEach(child -> all.addAll(walk(child)));
        return all;
    }

    public void name(Cid cid, String name) {
        names.putIfAbsent(block(cid), name);
    }

    /** Blocks without a name are the shards and cluster DAGs that adds make. */
    public String name(Cid cid) {
        return names.computeIfAbsent(block(cid), unnamed -> "part" + names.size());
    }
}
