package io.holdfast.testkit.ipfs;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.IpfsId;
import io.holdfast.model.IpfsPin;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.RepoGc;
import io.holdfast.model.RepoStat;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * An IPFS daemon in memory that does what a test says: holds, fails or delays the work on single CIDs, is away, and counts. What is
 * not held is done at once, on the thread of {@link #answerOn}.
 */
public final class FakeIpfsConnector implements IpfsConnector {
    private final Map<Cid, PinMode> pins;
    private final FakeBlocks blocks = new FakeBlocks();
    private final Map<Cid, ClusterException> failures = new ConcurrentHashMap<>();
    private final Set<Cid> held = ConcurrentHashMap.newKeySet();
    private final List<Running> running = new CopyOnWriteArrayList<>();
    private final List<Runnable> late = new CopyOnWriteArrayList<>();
    private final List<Cid> started = Collections.synchronizedList(new ArrayList<>());
    private final AtomicInteger pinCalls = new AtomicInteger();
    private final AtomicInteger unpinCalls = new AtomicInteger();
    private final AtomicInteger verifyCalls = new AtomicInteger();
    private final AtomicInteger repairCalls = new AtomicInteger();
    private final AtomicInteger statusCalls = new AtomicInteger();
    private final AtomicInteger listCalls = new AtomicInteger();
    private final AtomicInteger cancelled = new AtomicInteger();
    private final AtomicInteger most = new AtomicInteger();
    private volatile boolean holdAll;
    private volatile boolean away;
    private volatile boolean ordered;
    private volatile boolean abortsLate;
    private volatile Duration pinTimeout = Duration.ofMinutes(2);
    private volatile Executor answers = Runnable::run;
    private volatile Runnable onList = () -> { };
    private volatile Supplier<Feed<IpfsPin>> listing;
    private volatile String noSpace;
    private volatile RepoStat repo = new RepoStat(0, 1L << 40);
    private final AtomicInteger repoStatCalls = new AtomicInteger();
    private volatile PeerId identity;
    private final Set<PeerId> swarm = ConcurrentHashMap.newKeySet();
    private final Set<Multiaddr> silent = ConcurrentHashMap.newKeySet();
    private final List<Multiaddr> dialed = new CopyOnWriteArrayList<>();
    private volatile Duration connectSwarmsDelay = Duration.ZERO;

    /** With nothing pinned. */
    public FakeIpfsConnector() {
        this(new ConcurrentSkipListMap<>());
    }

    /** With these pins, in the order of their CIDs; the map is kept, and changed by several threads. */
    public FakeIpfsConnector(Map<Cid, PinMode> pins) {
        this.pins = pins;
    }

    private record Running(Cid cid, Runnable work, LongConsumer progress, CompletableFuture<Void> answer) {
    }

    /** Work on this CID begins, but does not end until {@link #release}. */
    public void hold(Cid cid) {
        held.add(cid);
    }

    /** Work on any CID begins, but does not end. */
    public void holdAll(boolean hold) {
        holdAll = hold;
        if (!hold) {
            running.stream().filter(r -> !held.contains(r.cid)).forEach(this::finish);
        }
    }

    /** Lets work on this CID end. */
    public void release(Cid cid) {
        held.remove(cid);
        running.stream().filter(r -> r.cid.equals(cid)).forEach(this::finish);
    }

    /** A cancelled call is done all the same, at {@link #finishAborted}. */
    public void abortsLate(boolean late) {
        abortsLate = late;
    }

    /** Does what cancelled calls had asked for. */
    public void finishAborted() {
        late.forEach(Runnable::run);
        late.clear();
    }

    /** Work on this CID fails; null = no longer. */
    public void fail(Cid cid, ClusterException failure) {
        if (failure == null) {
            failures.remove(cid);
        } else {
            failures.put(cid, failure);
        }
    }

    /** Tells the pin call on this CID of progress. */
    public void progress(Cid cid, long seen) {
        running.stream().filter(r -> r.cid.equals(cid)).forEach(r -> r.progress.accept(seen));
    }

    /** While away every call fails with {@code NotReady}, the running ones included. */
    public void away(boolean away) {
        this.away = away;
        if (away) {
            running.forEach(r -> {
                running.remove(r);
                r.answer.completeExceptionally(unreachable());
            });
        }
    }

    /** While away every new call fails with {@code NotReady}, and the running ones hang, as when its host has vanished. */
    public void vanished(boolean away) {
        this.away = away;
    }

    /** Whether the list of pins says that it is in order; it always is. */
    public FakeIpfsConnector ordered(boolean ordered) {
        this.ordered = ordered;
        return this;
    }

    public FakeIpfsConnector pinTimeout(Duration timeout) {
        pinTimeout = timeout;
        return this;
    }

    /** Where calls are answered; default: at once, in the call. */
    public FakeIpfsConnector answerOn(Executor executor) {
        answers = executor;
        return this;
    }

    /** Runs before each piece of a list of pins. */
    public FakeIpfsConnector onList(Runnable action) {
        onList = action;
        return this;
    }

    /** This instead of what is pinned, as a list; null = what is pinned. */
    public FakeIpfsConnector listing(Supplier<Feed<IpfsPin>> list) {
        listing = list;
        return this;
    }

    /** Pins of what is not pinned fail for want of room, with this text; null = there is room. */
    public void noSpace(String text) {
        noSpace = text;
    }

    /** The size of the repository and its limit, in bytes. */
    public void repo(long size, long max) {
        repo = new RepoStat(size, max);
    }

    public int repoStatCalls() {
        return repoStatCalls.get();
    }

    /** What is pinned; changes to it are as if made by hand at the daemon. */
    public Map<Cid, PinMode> pinned() {
        return pins;
    }

    /** The CIDs of the pin calls, in the order they came. */
    public List<Cid> started() {
        synchronized (started) {
            return List.copyOf(started);
        }
    }

    public int pinCalls() {
        return pinCalls.get();
    }

    public int unpinCalls() {
        return unpinCalls.get();
    }

    public int verifyCalls() {
        return verifyCalls.get();
    }

    public int repairCalls() {
        return repairCalls.get();
    }

    /** Alters and deletes blocks. This also works for a CID that is pinned although its block was never put. */
    public BlockFaults faults() {
        return blocks;
    }

    public int statusCalls() {
        return statusCalls.get();
    }

    public int listCalls() {
        return listCalls.get();
    }

    /** Calls that the caller cancelled. */
    public int cancelled() {
        return cancelled.get();
    }

    /** Calls held now. */
    public int running() {
        return running.size();
    }

    /** The most calls ever held at the same time. */
    public int mostAtOnce() {
        return most.get();
    }

    private static ClusterException unreachable() {
        return new ClusterException.NotReady("IPFS cannot be reached", Duration.ofSeconds(1));
    }

    @Override
    public CompletableFuture<Void> pin(Pin pin, LongConsumer progress) {
        pinCalls.incrementAndGet();
        started.add(pin.cid());
        PinMode mode = PinMode.ofDepth(pin.maxDepth());
        String full = noSpace;
        if (full != null && !pins.containsKey(pin.cid())) {
            return CompletableFuture.failedFuture(new ClusterException.NoSpace(full));
        }
        return work(pin.cid(), () -> pins.put(pin.cid(), mode), progress);
    }

    /** Counts as a call of {@link #pin} if all blocks were put. Only dag-pb blocks have links here. */
    @Override
    public CompletableFuture<Void> pinStored(Pin pin, LongConsumer progress) {
        String problem = blocks.check(pin, true).problem();
        return problem.isEmpty() || away ? pin(pin, progress) : CompletableFuture.failedFuture(new ClusterException.NotFound(problem));
    }

    /** A block that was never put counts as intact and empty, because {@link #pin} accepts it too. */
    @Override
    public CompletableFuture<Verification> verify(Pin pin, ReadPace pace) {
        verifyCalls.incrementAndGet();
        if (away || pins.get(pin.cid()) != PinMode.ofDepth(pin.maxDepth())) {
            return answer(() -> Verification.NOT_PINNED);
        }
        FakeBlocks.Check check = blocks.check(pin, false);
        CompletableFuture<Long> read = CompletableFuture.completedFuture(0L);
        for (int size : check.sizes()) {
            read = read.thenCompose(bytes -> pace.afterBlock(size).thenApply(v -> bytes + size));
        }
        return read.thenApply(bytes -> check.problem().isEmpty() ? Verification.intact(bytes)
                : Verification.damaged(bytes, check.problem()));
    }

    /** Counts as a call of {@link #pin} if {@link BlockFaults#offerElsewhere} has offered all bad blocks. */
    @Override
    public CompletableFuture<Void> repair(Pin pin, LongConsumer progress) {
        repairCalls.incrementAndGet();
        String problem = away ? "" : blocks.repair(pin);
        return problem.isEmpty() ? pin(pin, progress) : CompletableFuture.failedFuture(new ClusterException.NotFound(problem));
    }

    @Override
    public CompletableFuture<Void> unpin(Cid cid) {
        unpinCalls.incrementAndGet();
        return work(cid, () -> pins.remove(cid), n -> { });
    }

    private CompletableFuture<Void> work(Cid cid, Runnable work, LongConsumer progress) {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        Running call = new Running(cid, work, progress, answer);
        answer.whenComplete((v, e) -> {
            running.remove(call);
            if (answer.isCancelled()) {
                if (abortsLate) {
                    late.add(work);
                }
                cancelled.incrementAndGet();
            }
        });
        if (away) {
            answer.completeExceptionally(unreachable());
        } else if (holdAll || held.contains(cid)) {
            running.add(call);
            most.accumulateAndGet(running.size(), Math::max);
            // a release that came in between
            if (!holdAll && !held.contains(cid)) {
                finish(call);
            }
        } else {
            answers.execute(() -> finish(call));
        }
        return answer;
    }

    private void finish(Running call) {
        running.remove(call);
        ClusterException failure = failures.get(call.cid);
        synchronized (call) {
            if (call.answer.isDone()) {
                return;
            }
            if (failure == null) {
                call.work.run();
            }
        }
        if (failure == null) {
            call.answer.complete(null);
        } else {
            call.answer.completeExceptionally(failure);
        }
    }

    private <T> CompletableFuture<T> answer(Supplier<T> value) {
        return away ? CompletableFuture.failedFuture(unreachable()) : CompletableFuture.completedFuture(value.get());
    }

    @Override
    public Duration pinTimeout() {
        return pinTimeout;
    }

    @Override
    public CompletableFuture<IpfsPinStatus> pinStatus(Cid cid, PinMode mode) {
        statusCalls.incrementAndGet();
        return answer(() -> pins.get(cid) != mode ? IpfsPinStatus.UNPINNED : status(mode));
    }

    private static IpfsPinStatus status(PinMode mode) {
        return mode == PinMode.DIRECT ? IpfsPinStatus.DIRECT : IpfsPinStatus.RECURSIVE;
    }

    @Override
    public Feed<IpfsPin> pins(Set<PinMode> modes) {
        listCalls.incrementAndGet();
        if (away) {
            return Feeds.failed(unreachable());
        }
        if (listing != null) {
            return listing.get();
        }
        AtomicBoolean closed = new AtomicBoolean();
        Feed<IpfsPin> list = Feeds.of(pins.entrySet().stream()
                .filter(e -> modes.contains(e.getValue()))
                .map(e -> new IpfsPin(e.getKey(), status(e.getValue()))).iterator(), () -> closed.set(true));
        return new Feed<>() {
            @Override
            public CompletionStage<List<IpfsPin>> next(int max) {
                onList.run();
                return closed.get() ? CompletableFuture.failedFuture(new ClusterException.NotReady("the listing has been closed", Duration.ZERO))
                        : list.next(max);
            }

            @Override
            public void close() {
                list.close();
            }
        };
    }

    @Override
    public boolean isOrdered() {
        return ordered;
    }

    /** Says from now on that it is this daemon. */
    public void identity(PeerId now) {
        identity = now;
    }

    @Override
    public CompletableFuture<IpfsId> id() {
        return answer(() -> new IpfsId(identity, List.of(), ""));
    }

    @Override
    public CompletableFuture<String> version() {
        return answer(() -> "0.0.0");
    }

    @Override
    public CompletableFuture<RepoStat> repoStat() {
        repoStatCalls.incrementAndGet();
        return answer(() -> repo);
    }

    @Override
    public Feed<RepoGc> repoGc() {
        return Feeds.of(List.of());
    }

    /** The daemon's connections, to be changed as a test likes. */
    public Set<PeerId> swarm() {
        return swarm;
    }

    /** Where connections were asked for, in the order they came. */
    public List<Multiaddr> dialed() {
        return dialed;
    }

    /** Nobody answers at this address. */
    public void unreachable(Multiaddr address) {
        silent.add(address);
    }

    public FakeIpfsConnector connectSwarmsDelay(Duration delay) {
        connectSwarmsDelay = delay;
        return this;
    }

    @Override
    public Duration connectSwarmsDelay() {
        return connectSwarmsDelay;
    }

    @Override
    public CompletableFuture<List<PeerId>> swarmPeers() {
        return answer(() -> List.copyOf(swarm));
    }

    @Override
    public CompletableFuture<Void> swarmConnect(Multiaddr address) {
        dialed.add(address);
        if (silent.contains(address)) {
            return CompletableFuture.failedFuture(new ClusterException.Refused("failed to dial " + address));
        }
        return answer(() -> {
            address.peer().ifPresent(swarm::add);
            return null;
        });
    }

    @Override
    public CompletableFuture<Cid> resolve(String path) {
        return answer(() -> Cid.parse(path.replace("/ipfs/", "")));
    }

    @Override
    public CompletableFuture<Void> putBlock(Cid cid, ByteBuffer data) {
        blocks.put(cid, data);
        return answer(() -> null);
    }

    @Override
    public CompletableFuture<ByteBuffer> getBlock(Cid cid) {
        ByteBuffer data = blocks.get(cid);
        return data == null ? CompletableFuture.failedFuture(new ClusterException.NotFound("no block " + cid)) : answer(data::duplicate);
    }
}
