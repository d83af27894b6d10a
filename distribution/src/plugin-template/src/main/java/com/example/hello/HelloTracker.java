package com.example.hello;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.PinType;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.tracker.PinTracker;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs pins on a pool of workers and keeps their statuses in memory. Its ranking of 0 lets it serve only if an operator asks for it. */
@Component(configurationPid = HelloSettings.PID, configurationPolicy = ConfigurationPolicy.REQUIRE,
        property = {Parts.VARIANT + "=hello", "service.ranking:Integer=0"})
public final class HelloTracker implements PinTracker {
    private static final Logger LOG = LoggerFactory.getLogger(HelloTracker.class);

    private final Map<Cid, PinTask> tasks = new ConcurrentSkipListMap<>();
    private final ThreadPoolExecutor workers = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    private final Part<IpfsConnector> ipfs;
    private final Part<State> state;
    private final PeerId self;

    @Activate
    public HelloTracker(@Reference Parts parts, @Reference Node node) {
        this.ipfs = parts.part(IpfsConnector.class);
        this.state = parts.part(State.class);
        this.self = node.id();
    }

    @Activate
    @Modified
    void configure(HelloSettings settings) {
        setWorkers(settings.workers());
        LOG.info("the hello tracker uses {} workers", settings.workers());
    }

    void setWorkers(int count) {
        // the maximum may never be below the core size
        workers.setMaximumPoolSize(Integer.MAX_VALUE);
        workers.setCorePoolSize(count);
        workers.setMaximumPoolSize(count);
    }

    @Deactivate
    synchronized void stop() {
        workers.shutdownNow();
        tasks.values().forEach(PinTask::cancel);
    }

    @Override
    public void track(Pin pin) {
        if (pin.type() == PinType.META) {
            submit(pin, TrackerStatus.SHARDED);
        } else {
            submit(pin, pin.remoteFor(self) ? TrackerStatus.REMOTE : TrackerStatus.PINNED);
        }
    }

    @Override
    public void untrack(Cid cid) {
        submit(Pin.of(cid), TrackerStatus.UNPINNED);
    }

    private synchronized void submit(Pin pin, TrackerStatus goal) {
        if (workers.isShutdown()) {
            throw new ClusterException.NotReady("the hello tracker has stopped", Duration.ofSeconds(1));
        }
        PinTask old = tasks.get(pin.cid());
        if (old != null) {
            if (old.goal == goal && old.pin.equals(pin) && !old.status().isError()) {
                return;
            }
            old.cancel();
        }
        PinTask task = new PinTask(pin, goal);
        tasks.put(pin.cid(), task);
        if (goal != TrackerStatus.SHARDED) {
            workers.execute(() -> run(task));
        }
    }

    private void run(PinTask task) {
        task.run(ipfs);
        if (task.status() == TrackerStatus.UNPINNED) {
            tasks.remove(task.pin.cid(), task);
        }
    }

    @Override
    public CompletionStage<PinInfo> status(Cid cid) {
        PinTask task = tasks.get(cid);
        return CompletableFuture.completedFuture(task != null ? task.info(self)
                : PinInfo.of(Pin.of(cid), self, PinInfoShort.of(TrackerStatus.UNPINNED, Instant.now(), "")));
    }

    @Override
    public Feed<PinInfo> statusAll(StatusFilter filter) {
        return Feeds.of(tasks.values().stream().map(task -> task.info(self)).filter(info -> filter.matches(info.status())).toList());
    }

    @Override
    public long queueSize() {
        return tasks.values().stream().filter(task -> task.status() == TrackerStatus.PIN_QUEUED).count();
    }

    @Override
    public synchronized CompletionStage<PinInfo> recover(Cid cid) {
        PinTask task = tasks.get(cid);
        if (task != null && task.status().isError()) {
            submit(task.pin, task.goal);
        }
        return status(cid);
    }

    @Override
    public CompletionStage<Void> reconcile() {
        return state.call(pinset -> CompletableFuture.runAsync(() -> {
            Set<Cid> cids = new HashSet<>(tasks.keySet());
            try (State.Pins pins = pinset.list(null)) {
                while (pins.next()) {
                    cids.add(pins.pin().cid());
                }
            }
            cids.forEach(cid -> follow(pinset, cid));
        }));
    }

    // reads the pin again under the lock, because it may have changed since the listing
    private synchronized void follow(State pinset, Cid cid) {
        pinset.get(cid).ifPresentOrElse(this::track, () -> untrack(cid));
    }
}
