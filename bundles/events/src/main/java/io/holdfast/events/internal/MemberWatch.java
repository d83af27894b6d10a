package io.holdfast.events.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.Metric;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinFilter;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.event.EventListener;
import io.holdfast.spi.event.EventListeners;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.State;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports drains and removals of members, as events and in the log. Every member reports them, whoever was asked to do them. */
@NullMarked
@Component(service = MemberWatch.class, immediate = true)
public final class MemberWatch {
    private static final Logger LOG = LoggerFactory.getLogger(MemberWatch.class);
    private static final long LOOK_MILLIS = 250;
    private static final String DRAINING = "draining";
    private static final int PAGE = 256;
    private static final long KEEPER_SECONDS = 2;

    private final Part<Consensus> consensus;
    private final Part<Monitor> monitor;
    private final Part<State> state;
    private final Part<CopyKeeper> keeper;
    private final Clock clock;
    private final EventListeners listeners = new EventListeners();
    private final ScheduledExecutorService timer = new ScheduledThreadPoolExecutor(1, work -> {
        Thread thread = new Thread(work, "holdfast-member-watch");
        thread.setDaemon(true);
        return thread;
    });
    // Only the timer's thread uses the rest.
    private final Map<PeerId, Drain> drains = new HashMap<>();
    private List<PeerId> members = List.of();

    private static final class Drain {
        /** When the peer's metric expires. If it goes before that, the peer has withdrawn it. */
        Instant expires = Instant.EPOCH;
        Instant nextCheck = Instant.EPOCH;
        boolean isDone;
    }

    @Activate
    public MemberWatch(@Reference Parts parts) {
        this(parts, Clock.systemUTC());
    }

    MemberWatch(Parts parts, Clock clock) {
        consensus = parts.part(Consensus.class);
        monitor = parts.part(Monitor.class);
        state = parts.part(State.class);
        keeper = parts.part(CopyKeeper.class);
        this.clock = clock;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addListener(EventListener listener) {
        listeners.add(listener);
    }

    void removeListener(EventListener listener) {
        listeners.remove(listener);
    }

    @Activate
    void start() {
        Future<?> unused = timer.scheduleWithFixedDelay(this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Deactivate
    void stop() {
        timer.shutdownNow();
    }

    void look() {
        try {
            // A consensus that is not ready may know only this peer.
            List<PeerId> now = consensus.get(serving -> serving.isReady() ? serving.peers() : members);
            List<PeerId> before = members;
            members = now;
            before.stream().filter(peer -> !now.contains(peer)).forEach(this::removed);
            lookAtDrains(monitor.get(serving -> serving.latest(DRAINING)));
        } catch (RuntimeException e) {
            LOG.debug("cannot check the members now: {}", e.toString());
        }
    }

    private void removed(PeerId peer) {
        Drain drain = drains.remove(peer);
        if (drain != null && !drain.isDone && !hasAllocations(peer)) {
            report(peer, "done");
        }
        LOG.info("{} was removed from the cluster", peer);
        listeners.happened(Event.of(EventKind.PEER_REMOVED, clock.instant(), Map.of("peer", peer.toString())));
    }

    private void lookAtDrains(List<Metric> draining) {
        Instant now = clock.instant();
        List<PeerId> peers = draining.stream().map(Metric::peer).toList();
        Map.copyOf(drains).forEach((peer, drain) -> {
            // The monitor also drops the metrics of a peer that was removed.
            if (!peers.contains(peer) && drain.expires.isAfter(now) && consensus.get(Consensus::peers).contains(peer)) {
                drains.remove(peer);
                report(peer, "stopped");
            }
        });
        draining.stream().filter(metric -> members.contains(metric.peer())).forEach(metric -> advance(metric, now));
    }

    private void advance(Metric metric, Instant now) {
        PeerId peer = metric.peer();
        Drain drain = drains.computeIfAbsent(peer, key -> {
            report(peer, "begun");
            return new Drain();
        });
        drain.expires = Instant.EPOCH.plusNanos(metric.expire());
        if (!drain.isDone && !now.isBefore(drain.nextCheck)) {
            drain.isDone = !hasAllocations(peer) && !keepsNeededCopy(peer);
            drain.nextCheck = clock.instant().plusSeconds(1);
            if (drain.isDone) {
                report(peer, "done");
            }
        }
    }

    private boolean hasAllocations(PeerId peer) {
        PinFilter filter = new PinFilter("", "", Map.of(), peer);
        return state.get(serving -> {
            try (State.Pins pins = serving.candidates(filter, null)) {
                while (pins.next()) {
                    if (!pins.pin().everywhere() && filter.matches(pins.pin())) {
                        return true;
                    }
                }
                return false;
            }
        });
    }

    /** A copy that waits for proof may be the last one, so the peer must keep running. Without an answer, there may be one. */
    private boolean keepsNeededCopy(PeerId peer) {
        try {
            for (List<CopyRecord> page = kept(peer, null); !page.isEmpty(); page = kept(peer, page.get(page.size() - 1).cid())) {
                if (page.stream().anyMatch(copy -> state.get(serving -> serving.get(copy.cid())).isPresent())) {
                    return true;
                }
            }
            return false;
        } catch (CompletionException e) {
            return true;
        }
    }

    private List<CopyRecord> kept(PeerId peer, @Nullable Cid after) {
        return keeper.call(serving -> serving.kept(peer, after, PAGE)).toCompletableFuture().copy()
                .orTimeout(KEEPER_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private void report(PeerId peer, String phase) {
        LOG.info("the drain of {} {} {}", peer, phase.equals("done") ? "is" : "has", phase);
        listeners.happened(Event.of(EventKind.DRAIN, clock.instant(), Map.of("peer", peer.toString(), "phase", phase)));
    }
}
