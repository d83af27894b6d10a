package io.holdfast.config.internal;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disables the components of stopped plug-ins. Without this, a component that does not require its configuration would keep running with
 * defaults. The bundle stays active, because the deploy folder owns its state. Not thread-safe.
 */
@NullMarked
final class PluginComponents {
    private static final Logger LOG = LoggerFactory.getLogger(PluginComponents.class);

    private final BundleContext context;
    private final Map<Bundle, Set<String>> disabled = new HashMap<>();

    PluginComponents(BundleContext context) {
        this.context = context;
    }

    /** Disables the components of these bundles, and enables those that it has disabled in other bundles. Does not wait. */
    void disableOnly(List<Bundle> stopped) {
        stopped.forEach(bundle -> disabled.putIfAbsent(bundle, new HashSet<>()));
        if (disabled.isEmpty()) {
            return;
        }
        ServiceReference<ServiceComponentRuntime> reference = context.getServiceReference(ServiceComponentRuntime.class);
        ServiceComponentRuntime runtime = reference == null ? null : context.getService(reference);
        if (runtime == null) {
            return;
        }
        try {
            disabled.forEach((bundle, names) -> {
                for (ComponentDescriptionDTO component : runtime.getComponentDescriptionDTOs(bundle)) {
                    if (stopped.contains(bundle) && runtime.isComponentEnabled(component) && !requiresSettings(component)) {
                        names.add(component.name);
                        runtime.disableComponent(component);
                    } else if (!stopped.contains(bundle) && names.contains(component.name)) {
                        runtime.enableComponent(component);
                    }
                }
            });
            disabled.keySet().retainAll(stopped);
        } catch (IllegalStateException e) {
            LOG.debug("a bundle stopped meanwhile; the next call tries again", e);
        } finally {
            context.ungetService(reference);
        }
    }

    /** Such a component stops and starts with its configuration. */
    private static boolean requiresSettings(ComponentDescriptionDTO component) {
        return "require".equals(component.configurationPolicy)
                && Arrays.stream(component.configurationPid).anyMatch(pid -> pid.startsWith(PluginSchema.PID_PREFIX));
    }
}
