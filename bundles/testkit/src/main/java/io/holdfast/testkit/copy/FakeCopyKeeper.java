package io.holdfast.testkit.copy;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.copy.ConnectorGuard;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.copy.KeeperStatus;
import io.holdfast.spi.ipfs.IpfsConnector;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A keeper that guards nothing, answers from records that a test sets, and notes each call that changes something. */
@NullMarked
public class FakeCopyKeeper implements CopyKeeper, ConnectorGuard {

    private final Map<PeerId, NavigableMap<Cid, CopyRecord>> records = new ConcurrentHashMap<>();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private volatile boolean isLeaving;

    /** Sets what this peer has recorded about a copy. */
    public FakeCopyKeeper with(PeerId peer, CopyRecord state) {
        of(peer).put(state.cid(), state);
        return this;
    }

    /** The calls so far, such as {@code protect <peer> <cid>}. */
    public List<String> calls() {
        return List.copyOf(calls);
    }

    private NavigableMap<Cid, CopyRecord> of(PeerId peer) {
        return records.computeIfAbsent(peer, any -> new ConcurrentSkipListMap<>());
    }

    private List<CopyRecord> page(PeerId peer, @Nullable Cid after, int max, Function<CopyRecord, String> text) {
        return (after == null ? of(peer) : of(peer).tailMap(after, false)).values().stream().filter(state -> !text.apply(state).isEmpty())
                .limit(max).toList();
    }

    @Override
    public CompletionStage<List<CopyRecord>> records(PeerId peer, List<Cid> cids) {
        return completedFuture(cids.stream().map(cid -> of(peer).getOrDefault(cid, CopyRecord.unknown(cid))).toList());
    }

    @Override
    public CompletionStage<List<CopyRecord>> damaged(PeerId peer, @Nullable Cid after, int max) {
        return completedFuture(page(peer, after, max, CopyRecord::damage));
    }

    @Override
    public CompletionStage<List<CopyRecord>> kept(PeerId peer, @Nullable Cid after, int max) {
        return completedFuture(page(peer, after, max, CopyRecord::keptFor));
    }

    @Override
    public CompletionStage<KeeperStatus> status(PeerId peer) {
        return completedFuture(new KeeperStatus(page(peer, null, Integer.MAX_VALUE, CopyRecord::damage).size(),
                page(peer, null, Integer.MAX_VALUE, CopyRecord::keptFor).size(), "",
                new KeeperStatus.Scrub(null, null, false, 0, 0, 0, 0)));
    }

    @Override
    public CompletionStage<CopyRecord> verify(PeerId peer, Cid cid) {
        calls.add("verify " + peer + " " + cid);
        return completedFuture(of(peer).getOrDefault(cid, CopyRecord.unknown(cid)));
    }

    @Override
    public CompletionStage<Void> startScrub(PeerId peer) {
        calls.add("scrub " + peer);
        return completedFuture(null);
    }

    @Override
    public CompletionStage<Long> forceRelease(PeerId peer, @Nullable Cid cid) {
        calls.add("release " + peer + " " + (cid == null ? "all" : cid));
        List<Cid> released = page(peer, null, Integer.MAX_VALUE, CopyRecord::keptFor).stream().map(CopyRecord::cid)
                .filter(kept -> cid == null || kept.equals(cid)).toList();
        released.forEach(of(peer)::remove);
        return completedFuture((long) released.size());
    }

    @Override
    public CompletionStage<Long> purge(PeerId peer) {
        calls.add("purge " + peer);
        return completedFuture(0L);
    }

    @Override
    public CompletionStage<Boolean> protect(PeerId peer, Pin pin, long add) {
        calls.add("protect " + peer + " " + pin.cid());
        return completedFuture(true);
    }

    @Override
    public CompletionStage<Boolean> protectLocally(IpfsConnector daemon, Pin pin, long add) {
        calls.add("protect here " + pin.cid());
        return completedFuture(true);
    }

    @Override
    public CompletionStage<Void> settle(PeerId peer, Cid cid, long add, long position) {
        calls.add("settle " + peer + " " + cid + " " + position);
        return completedFuture(null);
    }

    @Override
    public void setLeaving(boolean leaving) {
        isLeaving = leaving;
    }

    @Override
    public CompletionStage<String> checkHandOver() {
        return completedFuture(isLeaving ? "" : "it is not leaving");
    }

    @Override
    public ConnectorGuard guard() {
        return this;
    }

    @Override
    public CompletableFuture<Void> pin(IpfsConnector daemon, Pin pin, LongConsumer progress) {
        return daemon.pin(pin, progress);
    }

    @Override
    public CompletableFuture<Void> unpin(IpfsConnector daemon, Cid cid) {
        return daemon.unpin(cid);
    }

    @Override
    public boolean isDamaged(Cid cid) {
        return false;
    }
}
