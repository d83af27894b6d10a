package io.holdfast.testkit.ipfs;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import io.holdfast.model.Pin;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The blocks of a {@link FakeIpfsConnector}, and their faults. Thread-safe. */
@NullMarked
final class FakeBlocks implements BlockFaults {
    private final Map<Cid, byte[]> stored = new HashMap<>();
    private final Map<Cid, String> faults = new HashMap<>();
    private final Map<Cid, byte[]> elsewhere = new HashMap<>();

    /** The sizes of a pin's good blocks, and its bad blocks. The problem names the first bad one. */
    record Check(List<Integer> sizes, List<Cid> bad, String problem) {}

    private record Visit(Cid cid, int depth) {}

    synchronized void put(Cid cid, ByteBuffer data) {
        byte[] copy = new byte[data.remaining()];
        data.duplicate().get(copy);
        stored.put(cid, copy);
        faults.remove(cid);
    }

    /** Returns null if the block is missing or altered. */
    synchronized @Nullable ByteBuffer get(Cid cid) {
        byte[] data = stored.get(cid);
        return data == null ? null : ByteBuffer.wrap(data).asReadOnlyBuffer();
    }

    @Override
    public synchronized void alter(Cid cid) {
        stored.remove(cid);
        faults.put(cid, "does not match its hash");
    }

    @Override
    public synchronized void delete(Cid cid) {
        stored.remove(cid);
        faults.put(cid, "is missing");
    }

    @Override
    public synchronized void offerElsewhere(Cid cid, byte[] data) {
        elsewhere.put(cid, data.clone());
    }

    /** @param isStrict whether a block that was never put is bad */
    synchronized Check check(Pin pin, boolean isStrict) {
        List<Integer> sizes = new ArrayList<>();
        List<Cid> bad = new ArrayList<>();
        Set<Cid> seen = new HashSet<>();
        Queue<Visit> pending = new ArrayDeque<>(List.of(new Visit(pin.cid(), pin.maxDepth())));
        for (Visit visit = pending.poll(); visit != null; visit = pending.poll()) {
            Cid cid = visit.cid();
            if (!seen.add(cid) || cid.multihash().code() == Multihash.IDENTITY) {
                continue;
            }
            byte[] data = stored.get(cid);
            if (data == null && (isStrict || faults.containsKey(cid))) {
                bad.add(cid);
                continue;
            }
            sizes.add(data == null ? 0 : data.length);
            if (data != null && cid.codec() == Cid.DAG_PB && visit.depth() != 0) {
                int below = visit.depth() - 1;
                DagPb.links(data).forEach(link -> pending.add(new Visit(link.cid(), below)));
            }
        }
        return new Check(sizes, bad, bad.isEmpty() ? "" : "block " + bad.get(0) + " " + faults.getOrDefault(bad.get(0), "is missing"));
    }

    /** Replaces the bad blocks that are offered elsewhere, and returns the remaining problem. */
    synchronized String repair(Pin pin) {
        while (true) {
            Check check = check(pin, false);
            List<Cid> offered = check.bad().stream().filter(elsewhere::containsKey).toList();
            if (offered.isEmpty()) {
                return check.problem();
            }
            offered.forEach(cid -> put(cid, ByteBuffer.wrap(elsewhere.get(cid))));
        }
    }
}
