package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.WriteBatch;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates {@link ClaimChange}s for a {@link io.holdfast.spi.consensus.PinsetWriter}. The result depends only on the changes and on the
 * State, so it is the same on every member, however the changes are batched. Not thread-safe.
 */
@NullMarked
public final class ClaimEdit implements AutoCloseable {
    private final RecordView records;
    private final Function<Cid, Optional<Pin>> pins;
    private final ClaimRecords claims;
    private final ShardLinks links;
    private final TrashWriter trash;
    private final PinLedger ledger;
    private final RequestRules requests;

    /**
     * @param pins finds a pin as it is after all changes so far, in its stored form; it may {@link #close} this edit
     * @param out  takes the changes of the pinset
     */
    public ClaimEdit(State state, Function<Cid, Optional<Pin>> pins, Consumer<PinChange> out) {
        this(state, pins, out, TrashWriter.Limits.DEFAULT);
    }

    ClaimEdit(State state, Function<Cid, Optional<Pin>> pins, Consumer<PinChange> out, TrashWriter.Limits limits) {
        this.records = new RecordView(state);
        this.pins = pins;
        this.claims = new ClaimRecords(records);
        this.links = new ShardLinks(records, pins);
        this.trash = new TrashWriter(records, limits);
        this.ledger = new PinLedger(claims, links, trash, out);
        this.requests = new RequestRules(records, claims, ledger, pins);
    }

    /** @throws io.holdfast.model.ClusterException.NotReady for a change of requests, if the State keeps none */
    public void apply(ClaimChange change, long position) {
        ledger.at(position);
        if (change instanceof ClaimChange.Put put) {
            put(put.pin());
        } else if (change instanceof ClaimChange.Remove remove) {
            unneeded(remove.cid()).ifPresent(pin -> remove(pin, remove.at()));
        } else if (change instanceof ClaimChange.Replace replace) {
            unneeded(replace.cid()).ifPresent(pin -> ledger.endOwn(pin, claims.load(pin), replace.at(), replace.by()));
        } else if (change instanceof ClaimChange.Expire expire) {
            expire(expire.cid(), expire.at());
        } else if (change instanceof ClaimChange.Request request) {
            requests.apply(request.change(), request.at());
        } else if (change instanceof ClaimChange.Patch patch) {
            pins.apply(patch.cid()).ifPresent(pin -> patch(pin, patch.patch(), patch.move()));
        } else if (change instanceof ClaimChange.Restore restore) {
            restore(restore.cid(), restore.own());
        } else {
            applyUpkeep(change, position);
        }
    }

    private void applyUpkeep(ClaimChange change, long position) {
        if (change instanceof ClaimChange.LinkParts link) {
            links.link(link.set(), link.parts(), position);
        } else if (change instanceof ClaimChange.CompleteUpload complete) {
            complete(complete.root());
        } else if (change instanceof ClaimChange.UpdatePart follow) {
            pins.apply(follow.part()).ifPresent(this::follow);
        } else if (change instanceof ClaimChange.ReleasePart release) {
            release(release.set(), release.part(), release.at());
        } else if (change instanceof ClaimChange.FinishTask finish) {
            links.finish(finish.set(), finish.generation());
        } else if (change instanceof ClaimChange.TrimTrash trim) {
            trash.trim(trim.at());
        } else if (change instanceof ClaimChange.Enable && records.isSupported()) {
            records.put(ClaimKeys.ENABLED, RecordView.NOTHING);
        }
    }

    /** The pin of this CID, unless it is a part that a root needs. */
    private Optional<Pin> unneeded(Cid cid) {
        return pins.apply(cid).filter(pin -> demand(pin).isEmpty());
    }

    private Optional<ShardTerms> demand(Pin pin) {
        return PinEdits.isPart(pin) ? links.demand(pin.cid()) : Optional.empty();
    }

    private Pin withRootTerms(Pin pin) {
        return demand(pin).map(terms -> terms.applyTo(pin)).orElse(pin);
    }

    private void put(Pin pin) {
        Pin before = pins.apply(pin.cid()).orElse(null);
        if (before == null) {
            ledger.create(withRootTerms(pin));
        } else if (before.type() == pin.type()) {
            // the proposer refuses a direct pin of recursive content, but it may not have seen the recursive pin yet
            boolean isShallower = before.type() == PinType.DATA && before.maxDepth() < 0 && pin.maxDepth() == 0;
            Claims old = claims.load(before);
            ledger.update(before, old, new Claims(withRootTerms(isShallower ? PinEdits.recursive(pin) : pin), old.requested()));
        }
    }

    private void remove(Pin pin, Instant at) {
        Claims old = claims.load(pin);
        Consumer<PinRequest> trashed = ledger.remove(pin, old, at, null);
        if (old.requested() != null) {
            requests.removeAll(pin.cid(), trashed);
        }
    }

    private void expire(Cid cid, Instant at) {
        Pin pin = pins.apply(cid).orElse(null);
        Claims old = pin == null ? null : claims.loadRecorded(pin);
        // a record that no longer matches the pin must leave the index of expiries too
        claims.delete(cid);
        if (pin == null || old == null || follow(pin)) {
            return;
        }
        if (old.own() != null && old.own().expiredAt(at)) {
            ledger.endOwn(pin, old, at, null);
        } else {
            ledger.adjust(pin, old, old);
        }
    }

    private void patch(Pin pin, PinPatch patch, @Nullable Reallocation move) {
        Claims old = claims.load(pin);
        Pin claim = old.own() == null ? pin : old.own();
        if (patch.overfills(claim)) {
            return;
        }
        Pin patched = withRootTerms(patch.applyTo(claim));
        if (move != null && !patched.everywhere() && patched.type() != PinType.META) {
            patched = move.of(patched).orElse(patched);
        }
        ledger.adjust(pin, old, old.own() != null ? new Claims(patched, old.requested())
                : new Claims(null, ClaimRecords.marked(patched.withOptions(patched.options().withExpireAt(Times.ZERO)))));
    }

    private void restore(Cid cid, @Nullable Pin own) {
        Pin present = pins.apply(cid).orElse(null);
        if (present == null) {
            if (own == null || (PinEdits.isPart(own) && demand(own).isEmpty())) {
                return;
            }
            ledger.create(withRootTerms(own));
        } else if (own != null && !PinEdits.isPart(own)) {
            Claims old = claims.load(present);
            if (old.own() == null) {
                // the content stays where the requests have put it
                ledger.update(present, old, new Claims(PinEdits.placedLike(PinEdits.shapedLike(own, present), present), old.requested()));
            }
        }
        trash.forget(cid);
    }

    private void complete(Pin root) {
        ShardSet.of(root).filter(set -> pins.apply(set.dag()).isPresent()).ifPresent(set -> {
            put(root);
            if (links.isInUse(set)) {
                links.setFlags(set, ShardLinks.LINKED | ShardLinks.UPLOADED);
            }
        });
    }

    /** @return whether a root needs this pin */
    private boolean follow(Pin pin) {
        Optional<ShardTerms> terms = demand(pin);
        terms.ifPresent(strongest -> ledger.adjust(pin, new Claims(pin, null), new Claims(strongest.applyTo(pin), null)));
        return terms.isPresent();
    }

    private void release(ShardSet set, Cid part, Instant at) {
        if (links.isInUse(set) || !links.unlink(set, part)) {
            return;
        }
        ShardTask task = ShardTask.find(records, set).orElse(null);
        Cid replacedBy = task == null ? null : task.replacedBy();
        // while the cluster DAG is pinned, the proposer links all parts before it releases one
        if (task != null && (ShardLinks.has(records, set, ShardLinks.LINKED) || pins.apply(set.dag()).isPresent())) {
            trash.addSet(task, at);
        }
        trash.addLink(set, part, at, replacedBy);
        Pin pin = pins.apply(part).filter(PinEdits::isPart).orElse(null);
        if (pin != null && !follow(pin)) {
            // its root was complete, so it belongs in the trash even if the upkeep has not removed its mark yet
            Pin complete = PinEdits.withMetadata(pin, all -> all.remove(ShardSet.UPLOAD_MARK));
            ledger.endOwn(complete, claims.load(complete), at, replacedBy);
        }
    }

    /** The size of the changed records that {@link #drainTo} has not handed over yet. */
    public long pendingBytes() {
        return records.pendingBytes();
    }

    /** Moves the changed records into this batch. The caller must write it, and then use a new edit. */
    public void drainTo(WriteBatch batch) {
        records.drainTo(batch);
    }

    /** Releases the State's snapshot. The edit stays usable, and opens another one if it needs to. */
    @Override
    public void close() {
        records.close();
    }
}
