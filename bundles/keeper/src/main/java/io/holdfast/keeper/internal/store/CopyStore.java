package io.holdfast.keeper.internal.store;

import io.holdfast.model.Cid;
import io.holdfast.model.msgpack.MsgpackReader;
import io.holdfast.model.msgpack.MsgpackWriter;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.store.OrderedStores;
import io.holdfast.spi.store.WriteBatch;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** All that the keeper remembers over a restart. Any thread may read; only the keeper's loop writes. The README lists the keys. */
@NullMarked
public final class CopyStore implements AutoCloseable {

    private static final byte[] SCRUB = {3};

    private final CopyDatabase database;
    private final KeptCopies kept;
    private final CopyTable<DamageRecord> damaged;
    private final CopyTable<DamageRecord> suspect;
    private final CopyTable<LastVerification> verified;
    private final CopyTable<Long> doubts;

    /** Opens the store. */
    public CopyStore(OrderedStores stores) {
        database = new CopyDatabase(stores);
        kept = new KeptCopies(database);
        damaged = new CopyTable<>(database, 'd', DamageRecord::write, DamageRecord::read);
        suspect = new CopyTable<>(database, 's', DamageRecord::write, DamageRecord::read);
        verified = new CopyTable<>(database, 'v', LastVerification::write, LastVerification::read);
        doubts = new CopyTable<>(database, 'u', (until, out) -> out.signed(until), MsgpackReader::signed);
        load();
    }

    private void load() {
        kept.load();
        List.of(damaged, suspect, verified, doubts).forEach(CopyTable::load);
    }

    public KeptCopies kept() {
        return kept;
    }

    public CopyTable<DamageRecord> damaged() {
        return damaged;
    }

    /** Damaged copies that were unpinned. Their bad blocks may still be on the daemon, so a new pin must check them. */
    public CopyTable<DamageRecord> suspect() {
        return suspect;
    }

    public CopyTable<LastVerification> verified() {
        return verified;
    }

    /** The unpins that have failed, each with the time until which the daemon may still carry it out. */
    public CopyTable<Long> doubts() {
        return doubts;
    }

    /** Whether the blocks of this CID must be checked before they count as a copy. */
    public boolean needsRepair(Cid cid) {
        return damaged.get(cid) != null || suspect.get(cid) != null;
    }

    /** Whether {@link #forget} has anything to do. */
    public boolean describes(Cid cid) {
        return damaged.get(cid) != null || verified.get(cid) != null;
    }

    /** Drops what is known of a copy that this peer no longer holds. */
    public void forget(Cid cid) {
        DamageRecord damage = damaged.get(cid);
        if (damage != null) {
            suspect.set(cid, damage);
            damaged.set(cid, null);
        }
        verified.set(cid, null);
    }

    /** All records of this CID, for operators. */
    public CopyRecord state(Cid cid) {
        LastVerification last = verified.get(cid);
        DamageRecord damage = damaged.get(cid);
        KeptCopy copy = kept.get(cid);
        Instant keptSince = copy == null ? null : Instant.ofEpochMilli(copy.since());
        return new CopyRecord(cid, last == null ? -1 : last.bytes(), last == null ? null : Instant.ofEpochMilli(last.at()),
                damage == null ? "" : damage.problem(), copy == null ? "" : copy.detail(),
                damage == null ? keptSince : Instant.ofEpochMilli(damage.since()));
    }

    /** The current or the last pass; null before the first. */
    public @Nullable ScrubPass scrub() {
        byte[] stored = database.get(SCRUB);
        return stored == null ? null : ScrubPass.read(new MsgpackReader(stored));
    }

    public void setScrub(ScrubPass pass) {
        MsgpackWriter out = new MsgpackWriter();
        pass.write(out);
        database.write(new WriteBatch().put(SCRUB, out.toBytes()));
    }

    /** Makes all writes durable. */
    public void sync() {
        database.sync();
    }

    /** Syncs, or opens a failed store again if its disk has room. Call it every second. */
    public void maintain(BooleanSupplier hasRoom) {
        if (database.maintain(hasRoom)) {
            load();
        }
    }

    @Override
    public void close() {
        database.close();
    }
}
