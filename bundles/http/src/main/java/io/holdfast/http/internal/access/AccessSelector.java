package io.holdfast.http.internal.access;

import io.holdfast.spi.api.Access;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the {@link Access} with the highest ranking. Selects none while the Access of an installed bundle is missing: the built-in rules
 * may have no password, and must not stand in for a plug-in that restarts or fails to start.
 */
@NullMarked
@Component(service = AccessSelector.class)
public final class AccessSelector {
    private static final Logger LOG = LoggerFactory.getLogger(AccessSelector.class);

    private final BundleContext context;
    private final SynchronousBundleListener listener = event -> select();
    private final Map<ServiceReference<Access>, Access> services = new HashMap<>();
    /** The IDs of the bundles that have registered an Access. Not every manifest declares its services. */
    private final Set<Long> providers = new HashSet<>();
    private volatile Optional<Access> selected = Optional.empty();
    private volatile List<Bundle> missing = List.of();
    private volatile List<Bundle> reported = List.of();

    @Activate
    public AccessSelector(BundleContext context) {
        this.context = context;
    }

    @Activate
    void start() {
        context.addBundleListener(listener);
        select();
    }

    @Deactivate
    void stop() {
        context.removeBundleListener(listener);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    synchronized void addAccess(Access added, ServiceReference<Access> reference) {
        services.put(reference, added);
        providers.add((Long) reference.getProperty(Constants.SERVICE_BUNDLEID));
        select();
    }

    synchronized void removeAccess(ServiceReference<Access> reference) {
        services.remove(reference);
        select();
    }

    /** The service that decides at the moment; empty = nobody may pass. Does not block. */
    public Optional<Access> selected() {
        List<Bundle> absent = missing;
        if (!absent.equals(reported)) {
            reported = absent;
            absent.forEach(bundle -> LOG.warn("all HTTP requests get 503 until {} provides its Access service or is removed",
                    bundle.getSymbolicName()));
        }
        return selected;
    }

    private synchronized void select() {
        missing = Arrays.stream(context.getBundles()).filter(this::isMissing).toList();
        selected = missing.isEmpty() ? services.entrySet().stream().max(Map.Entry.comparingByKey()).map(Map.Entry::getValue)
                : Optional.empty();
    }

    private boolean isMissing(Bundle bundle) {
        return (providers.contains(bundle.getBundleId()) || declaresAccess(bundle))
                && services.keySet().stream().noneMatch(service -> bundle.equals(service.getBundle()));
    }

    private static boolean declaresAccess(Bundle bundle) {
        BundleRevision revision = bundle.adapt(BundleRevision.class);
        return revision != null && revision.getDeclaredCapabilities("osgi.service").stream()
                .map(capability -> capability.getAttributes().get(Constants.OBJECTCLASS))
                .anyMatch(types -> types instanceof List<?> names && names.contains(Access.class.getName()));
    }
}
