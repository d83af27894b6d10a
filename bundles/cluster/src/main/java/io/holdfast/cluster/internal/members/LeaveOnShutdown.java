package io.holdfast.cluster.internal.members;

import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.Constants;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ComponentPropertyType;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes this peer out of the members when the node stops, while everything still runs; not when a bundle is updated. Source: IPFS Cluster
 * 1.1.6, cluster.go ({@code Shutdown}).
 */
@Component(immediate = true, service = {}, configurationPid = "io.holdfast.cluster")
public final class LeaveOnShutdown implements SynchronousBundleListener {
    private static final Logger LOG = LoggerFactory.getLogger(LeaveOnShutdown.class);
    /** A clean stop as a whole takes 4.5 s at most. */
    private static final Duration LIMIT = Duration.ofMillis(2_500);

    private final BundleContext context;
    private final Node node;
    private final Part<Consensus> consensus;
    private volatile boolean leaves;

    /** The key as the configuration has it. */
    @ComponentPropertyType
    @interface Key {
        boolean leave__on__shutdown() default false;
    }

    @Activate
    public LeaveOnShutdown(BundleContext context, @Reference Node node, @Reference Parts parts, Key key) {
        this.context = context;
        this.node = node;
        consensus = parts.part(Consensus.class);
        leaves = key.leave__on__shutdown();
    }

    @Activate
    void start() {
        context.addBundleListener(this);
    }

    @Modified
    void configure(Key key) {
        leaves = key.leave__on__shutdown();
    }

    @Deactivate
    void stop() {
        context.removeBundleListener(this);
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        if (leaves && hasStarted() && event.getType() == BundleEvent.STOPPING
                && event.getBundle().getBundleId() == Constants.SYSTEM_BUNDLE_ID) {
            leave();
        }
    }

    /** A start that failed is no shutdown. */
    private boolean hasStarted() {
        return System.getProperty(Node.EXIT_CODE) == null && node.started().toCompletableFuture().isDone();
    }

    private void leave() {
        try {
            consensus.call(c -> leave(c, node.id())).toCompletableFuture().get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            LOG.warn("leave_on_shutdown: this peer could not leave the cluster: {}", ClusterException.of(e.getCause()).getMessage());
        } catch (TimeoutException e) {
            LOG.warn("leave_on_shutdown: this peer may still be a member of the cluster: no answer within {} ms", LIMIT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A member tries even if it is not ready, because an election or a catch-up can end within the limit. */
    static CompletionStage<Void> leave(Consensus c, PeerId self) {
        List<PeerId> members = c.peers();
        if (members.size() == 1 || !members.contains(self)) {
            return CompletableFuture.completedFuture(null);
        }
        LOG.info("leave_on_shutdown: leaving the cluster");
        return c.rmPeer(self);
    }
}
