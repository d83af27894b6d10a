package io.holdfast.testkit.ipfs;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Blocks and pins in memory, by kubo's rules and with kubo's words. */
public final class FakeRepo {
    /** What kubo says no with. */
    static final class KuboError extends Exception {
        private static final long serialVersionUID = 1L;

        KuboError(String message) {
            super(message, null, false, false);
        }
    }

    private final Map<Multihash, byte[]> blocks = new HashMap<>();
    /** Deleted blocks that kubo's cache still takes for present. */
    private final Set<Multihash> cached = new HashSet<>();
    private final Map<Cid, String> pins = new LinkedHashMap<>();

    /** Puts this block there. */
    public synchronized void put(DagPb.Block block) {
        blocks.put(block.cid().multihash(), block.data());
    }

    /** Whether this block is there. */
    public synchronized boolean has(Cid cid) {
        return blocks.containsKey(cid.multihash());
    }

    /** Takes this block away, as a broken disk would. The daemon skips its put until a read or a restart shows that it is gone. */
    public synchronized void lose(Cid cid) {
        if (blocks.remove(cid.multihash()) != null) {
            cached.add(cid.multihash());
        }
    }

    /** Flips a bit in the last byte of this block. The daemon serves the wrong bytes, and skips a put of the right ones. */
    public synchronized void alter(Cid cid) {
        byte[] altered = blocks.get(cid.multihash()).clone();
        altered[altered.length - 1] ^= 1;
        blocks.put(cid.multihash(), altered);
    }

    /** Whether this block is there and matches its hash. */
    public synchronized boolean isIntact(Cid cid) {
        return has(cid) && cid.multihash().verify(blocks.get(cid.multihash())) == Multihash.Verdict.MATCHES;
    }

    /** Forgets all blocks and pins. */
    public synchronized void wipe() {
        blocks.clear();
        pins.clear();
        clearCache();
    }

    synchronized void clearCache() {
        cached.clear();
    }

    /** A put through the RPC. */
    synchronized void store(Cid cid, byte[] data) {
        if (!cached.contains(cid.multihash())) {
            blocks.putIfAbsent(cid.multihash(), data);
        }
    }

    /** {@code block/rm}: it looks for the CID in all pins, but removes the block by its hash. */
    synchronized void remove(Cid cid) throws KuboError {
        for (Map.Entry<Cid, String> pin : pins.entrySet()) {
            try {
                if (reach(pin.getKey(), pin.getValue()).contains(cid)) {
                    throw new KuboError("pinned via " + pin.getKey());
                }
            } catch (KuboError e) {
                throw e.getMessage().startsWith("pinned") ? e : new KuboError("pin check failed: " + e.getMessage());
            }
        }
        blocks.remove(cid.multihash());
        cached.remove(cid.multihash());
    }

    /** {@code repo/verify?drop=true}: it bypasses the cache. Returns the number of blocks that it has read. */
    synchronized int dropAltered() {
        List<Multihash> all = List.copyOf(blocks.keySet());
        all.stream().filter(hash -> hash.verify(blocks.get(hash)) == Multihash.Verdict.DIFFERS)
                .forEach(hash -> lose(Cid.v1(Cid.RAW, hash)));
        return all.size();
    }

    /** The CIDs that a pin protects. Raw blocks are not read. */
    private Set<Cid> reach(Cid root, String type) throws KuboError {
        Deque<Cid> todo = new ArrayDeque<>(List.of(root));
        Set<Cid> seen = new HashSet<>();
        while (!todo.isEmpty()) {
            Cid next = todo.poll();
            if (seen.add(next) && type.equals("recursive") && next.codec() == Cid.DAG_PB) {
                DagPb.links(get(next)).forEach(l -> todo.add(l.cid()));
            }
        }
        return seen;
    }

    /** What is pinned, and how: {@code recursive} or {@code direct}. */
    public synchronized Map<Cid, String> pins() {
        return new LinkedHashMap<>(pins);
    }

    /** Pins without looking at the content: {@code recursive} or {@code direct}. */
    public synchronized void pinned(Cid cid, String type) {
        pins.put(cid, type);
    }

    /** Forgets this pin, as if somebody else had unpinned it. */
    public synchronized void unpinned(Cid cid) {
        pins.remove(cid);
    }

    synchronized byte[] get(Cid cid) throws KuboError {
        byte[] data = blocks.get(cid.multihash());
        if (data == null) {
            cached.remove(cid.multihash());
            throw new KuboError("block was not found locally (offline): ipld: could not find " + cid);
        }
        return data;
    }

    /** The number of blocks of the pin. */
    synchronized int pin(Cid cid, boolean recursive) throws KuboError {
        if (!recursive) {
            if ("recursive".equals(pins.get(cid))) {
                throw new KuboError("pin: " + cid + " already pinned recursively");
            }
            dag(cid, false);
            pins.put(cid, "direct");
            return 0;
        }
        dag(cid, false);
        // kubo removes an existing pin before it reads the DAG, and does not restore it
        pins.remove(cid, "recursive");
        int n = dag(cid, true).size();
        pins.put(cid, "recursive");
        return n;
    }

    /** The first block of this DAG that is missing; null = none. */
    synchronized Cid missing(Cid cid, boolean recursive) {
        Deque<Cid> todo = new ArrayDeque<>(List.of(cid));
        Set<Cid> seen = new HashSet<>();
        while (!todo.isEmpty()) {
            Cid next = todo.poll();
            byte[] data = blocks.get(next.multihash());
            if (data == null) {
                return next;
            }
            if (recursive && seen.add(next) && next.codec() == Cid.DAG_PB) {
                DagPb.links(data).forEach(l -> todo.add(l.cid()));
            }
        }
        return null;
    }

    private Set<Cid> dag(Cid root, boolean recursive) throws KuboError {
        Deque<Cid> todo = new ArrayDeque<>(List.of(root));
        Set<Cid> seen = new HashSet<>();
        while (!todo.isEmpty()) {
            Cid next = todo.poll();
            byte[] data = blocks.get(next.multihash());
            if (data == null) {
                throw new KuboError("pin: block was not found locally (offline): ipld: could not find " + next);
            }
            if (seen.add(next) && recursive && next.codec() == Cid.DAG_PB) {
                DagPb.links(data).forEach(l -> todo.add(l.cid()));
            }
        }
        return seen;
    }

    synchronized void unpin(Cid cid) throws KuboError {
        if (pins.remove(cid) == null) {
            throw new KuboError("not pinned or pinned indirectly");
        }
    }

    synchronized void update(Cid from, Cid to, boolean unpin) throws KuboError {
        if (!"recursive".equals(pins.get(from))) {
            throw new KuboError("'from' cid was not recursively pinned already");
        }
        pin(to, true);
        if (unpin) {
            pins.remove(from);
        }
    }

    synchronized String type(Cid cid, String asked) throws KuboError {
        String type = pins.get(cid);
        if (type == null || !asked.equals("all") && !asked.equals(type)) {
            throw new KuboError("path '" + cid + "' is not pinned");
        }
        return type;
    }

    synchronized Cid resolve(Cid root, String path) throws KuboError {
        Cid at = root;
        for (String name : path.split("/")) {
            Cid here = at;
            at = DagPb.links(get(here)).stream().filter(l -> l.name().equals(name)).map(DagPb.Link::cid).findFirst()
                    .orElseThrow(() -> new KuboError("no link named \"" + name + "\" under " + here));
        }
        return at;
    }

    synchronized long size() {
        return blocks.values().stream().mapToLong(b -> b.length).sum();
    }

    /** Removes what no pin reaches. Removes nothing if a pin lacks a block that may have links. */
    synchronized List<Cid> collect() throws KuboError {
        Set<Multihash> live = new HashSet<>();
        for (Map.Entry<Cid, String> pin : pins.entrySet()) {
            reach(pin.getKey(), pin.getValue()).forEach(c -> live.add(c.multihash()));
        }
        List<Cid> removed = new ArrayList<>();
        for (Multihash hash : List.copyOf(blocks.keySet())) {
            if (!live.contains(hash)) {
                blocks.remove(hash);
                removed.add(Cid.v1(Cid.RAW, hash));
            }
        }
        return removed;
    }
}
