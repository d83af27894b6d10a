package io.holdfast.config.internal;

import java.io.IOException;
import java.lang.reflect.Array;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.FrameworkUtil;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.ComponentConstants;
import org.osgi.service.metatype.MetaTypeService;
import org.osgi.util.tracker.BundleTracker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each plug-in its checked settings through Config Admin, and stops a plug-in while one of them is wrong.
 *
 * <p>The thread that starts a bundle publishes its settings. They are therefore in place before its components are created, and before
 * a starting node chooses its parts.
 */
@NullMarked
final class PluginSettings extends BundleTracker<Bundle> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PluginSettings.class);

    private final ConfigurationAdmin admin;
    private final Map<String, String> env;
    private final PluginComponents components;
    /** Guards the fields below. */
    private final Object lock = new Object();
    private final Map<Bundle, List<PluginSchema>> schemas = new LinkedHashMap<>();
    private final Map<String, PluginSchema.Checked> published = new HashMap<>();
    private final Set<String> seen = new HashSet<>();
    private Map<String, Object> sections = Map.of();

    PluginSettings(BundleContext context, ConfigurationAdmin admin, Map<String, String> env) {
        super(context, Bundle.STARTING | Bundle.ACTIVE, null);
        this.admin = admin;
        this.env = env;
        this.components = new PluginComponents(context);
    }

    @Override
    public @Nullable Bundle addingBundle(Bundle bundle, @Nullable BundleEvent event) {
        List<PluginSchema> found = schemasOf(bundle);
        if (found.isEmpty()) {
            return bundle;
        }
        synchronized (lock) {
            schemas.put(bundle, found);
            for (PluginSchema schema : found) {
                seen.add(schema.name());
                published.remove(schema.name());
                schema.unknownVariables(env).forEach(name -> LOG.warn("{}: ignored: plug-in {} has no such key", name, schema.name()));
            }
            publishChanges();
        }
        return bundle;
    }

    /** Leaves the configuration in Config Admin: deleting it would disturb the bundle's next version, which may be starting. */
    @Override
    public void removedBundle(Bundle bundle, @Nullable BundleEvent event, Bundle tracked) {
        synchronized (lock) {
            // another version may still be running; there is no event when the tracker closes
            if (schemas.remove(bundle) != null && event != null) {
                publishChanges();
            }
        }
    }

    private static List<PluginSchema> schemasOf(Bundle bundle) {
        // saves a search through the large libraries at each start
        if (bundle.getHeaders("").get(ComponentConstants.SERVICE_COMPONENT) == null) {
            return List.of();
        }
        Enumeration<URL> documents = bundle.findEntries(MetaTypeService.METATYPE_DOCUMENTS_LOCATION, "*.xml", false);
        try {
            return documents == null ? List.of() : PluginSchema.read(Collections.list(documents));
        } catch (IOException e) {
            LOG.error("{} gets no settings, because its Metatype description cannot be read: {}", bundle.getSymbolicName(), e.getMessage());
            return List.of();
        }
    }

    /** Takes the content of {@code holdfast.plugins}, and returns the PIDs that changed. */
    List<String> update(Map<String, Object> next) {
        synchronized (lock) {
            sections = next;
            return publishChanges();
        }
    }

    /** Reports sections without a plug-in, and keeps stopped plug-ins stopped. One thread calls it regularly once the node has started. */
    void poll() {
        List<Bundle> stopped;
        synchronized (lock) {
            for (String name : sections.keySet()) {
                if (seen.add(name)) {
                    LOG.info("{}: {}.{} is kept until a plug-in of that name is deployed", ConfigFiles.SERVICE, Schema.PLUGINS, name);
                }
            }
            stopped = schemas.entrySet().stream().filter(e -> e.getValue().stream().anyMatch(this::isStopped)).map(Map.Entry::getKey)
                    .toList();
        }
        components.disableOnly(stopped);
    }

    private boolean isStopped(PluginSchema schema) {
        PluginSchema.Checked checked = published.get(schema.name());
        return checked != null && !checked.problems().isEmpty();
    }

    private List<String> publishChanges() {
        // if two bundles describe one name, the one that started last counts
        Map<String, PluginSchema> newest = new LinkedHashMap<>();
        schemas.values().forEach(ofBundle -> ofBundle.forEach(schema -> newest.put(schema.name(), schema)));
        List<String> changed = new ArrayList<>();
        for (PluginSchema schema : newest.values()) {
            PluginSchema.Checked checked = schema.check(sections.get(schema.name()), env);
            if (!checked.equals(published.get(schema.name()))) {
                try {
                    publish(schema, checked);
                    published.put(schema.name(), checked);
                    changed.add(schema.pid());
                } catch (IOException | IllegalArgumentException e) {
                    LOG.error("the settings of plug-in {} cannot be stored: {}", schema.name(), e.toString());
                }
            }
        }
        return changed;
    }

    private void publish(PluginSchema schema, PluginSchema.Checked checked) throws IOException {
        Configuration configuration = admin.getConfiguration(schema.pid(), "?");
        if (!checked.problems().isEmpty()) {
            checked.problems().forEach(problem -> LOG.error("plug-in {} is stopped: {}", schema.name(), problem));
            configuration.delete();
            return;
        }
        if (isStopped(schema)) {
            LOG.info("plug-in {} starts again: its settings are valid", schema.name());
        }
        Map<String, Object> properties = new HashMap<>(checked.values());
        properties.replaceAll((id, value) -> value instanceof List<?> list ? array(list) : value);
        configuration.updateIfDifferent(FrameworkUtil.asDictionary(properties));
    }

    private static Object[] array(List<?> list) {
        return list.toArray((Object[]) Array.newInstance(list.isEmpty() ? String.class : list.get(0).getClass(), 0));
    }
}
