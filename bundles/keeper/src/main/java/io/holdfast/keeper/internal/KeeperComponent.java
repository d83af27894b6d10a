package io.holdfast.keeper.internal;

import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.event.EventListener;
import io.holdfast.spi.event.EventListeners;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.rpc.Rpc;
import io.holdfast.spi.rpc.RpcEndpoint;
import io.holdfast.spi.store.OrderedStores;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** Runs the {@link Keeper} on a node, and offers its services. */
@NullMarked
@Component(service = {}, immediate = true, configurationPid = "io.holdfast.keeper")
public final class KeeperComponent {

    private static final long ROOM_FOR_STORE = 32 << 20;
    /** Always this one: each variant has its own folder, so another would lack the kept copies and the protection of running adds. */
    private static final String STORES = "(" + Parts.VARIANT + "=mvstore)";

    private final BundleContext context;
    private final Keeper.Setup setup;
    private final EventListeners events = new EventListeners();
    private final AtomicReference<@Nullable Rpc> rpc = new AtomicReference<>();
    private final List<ServiceRegistration<?>> services = new ArrayList<>();
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1, task -> {
        Thread created = new Thread(null, task, "holdfast-keeper", 0, false);
        created.setDaemon(true);
        return created;
    });
    private volatile KeeperConfig config;
    private @Nullable Keeper keeper;

    @Activate
    public KeeperComponent(BundleContext context, @Reference Node node, @Reference Parts parts,
            @Reference(target = STORES) OrderedStores stores, KeeperConfig.Keys keys) {
        this.context = context;
        this.config = KeeperConfig.of(keys);
        this.setup = new Keeper.Setup(node.id(), parts, stores, rpc::get, events, () -> config, thread, Clock.systemUTC(),
                () -> node.data().toFile().getUsableSpace() > ROOM_FOR_STORE);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addRpc(Rpc added) {
        rpc.set(added);
    }

    void removeRpc(Rpc removed) {
        rpc.compareAndSet(removed, null);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addListener(EventListener listener) {
        events.add(listener);
    }

    void removeListener(EventListener listener) {
        events.remove(listener);
    }

    /** The part is registered last and goes first: a peer whose tracker gets answers must also answer the keeper's RPC methods. */
    @Activate
    void start() {
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        Keeper started = new Keeper(setup);
        keeper = started;
        started.start();
        services.add(context.registerService(
                new String[] {RpcEndpoint.class.getName(), EventListener.class.getName(), MetricSource.class.getName()}, started, null));
        services.add(0, context.registerService(CopyKeeper.class, started,
                FrameworkUtil.asDictionary(Map.of(Parts.VARIANT, "proof", Constants.SERVICE_RANKING, 100))));
    }

    @Modified
    void configure(KeeperConfig.Keys keys) {
        config = KeeperConfig.of(keys);
    }

    /** Does not interrupt the thread, because that would close the files of the store. */
    @Deactivate
    void stop() throws InterruptedException {
        services.forEach(ServiceRegistration::unregister);
        services.clear();
        thread.shutdown();
        try {
            thread.awaitTermination(1, TimeUnit.SECONDS);
        } finally {
            if (keeper != null) {
                keeper.close();
            }
        }
    }
}
