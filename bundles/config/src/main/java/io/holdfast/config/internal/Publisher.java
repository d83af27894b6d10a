package io.holdfast.config.internal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;

/** Keeps Config Admin as the settings are: what differs is updated, nothing else is touched. */
final class Publisher {
    /** Any bundle may read it. */
    private static final String ANY_LOCATION = "?";
    private static final String LISTENERS = "io.holdfast.listeners";
    private static final List<String> LISTENER_SECTIONS =
            List.of(Schema.RESTAPI, Schema.PINSVCAPI, "api.ipfsproxy", "holdfast.http", "observations.metrics");
    private final ConfigurationAdmin admin;

    Publisher(ConfigurationAdmin admin) {
        this.admin = admin;
    }

    /** Updates, creates and deletes; gives the PIDs that were touched. */
    List<String> publish(Map<String, Map<String, Object>> wanted) throws IOException {
        List<String> touched = new ArrayList<>();
        for (Section section : Schema.sections()) {
            Map<String, Object> properties = wanted.getOrDefault(section.pid(), isAlwaysPublished(section) ? Map.of() : null);
            if (update(section.pid(), properties)) {
                touched.add(section.pid());
            }
        }
        update(LISTENERS, listeners(wanted));
        return touched;
    }

    /** Returns whether the configuration changed. Null deletes it. */
    private boolean update(String pid, Map<String, Object> properties) throws IOException {
        Configuration old = existing(pid);
        if (properties == null) {
            if (old != null) {
                old.delete();
            }
            return old != null;
        }
        boolean differs = old == null || !same(old.getProperties(), properties);
        if (differs) {
            admin.getConfiguration(pid, ANY_LOCATION).update(new Hashtable<>(properties));
        }
        return differs;
    }

    /** Combines the sections of all HTTP listeners as {@code <PID>/<key>}, because Config Admin cannot update several PIDs atomically. */
    private static Map<String, Object> listeners(Map<String, Map<String, Object>> wanted) {
        Map<String, Object> combined = new HashMap<>();
        LISTENER_SECTIONS.stream().map(path -> Schema.section(path).pid()).filter(wanted::containsKey).forEach(pid -> {
            // an empty section switches its listener on, too
            combined.put(pid + "/present", true);
            wanted.get(pid).forEach((key, value) -> combined.put(pid + "/" + key, value));
        });
        return combined;
    }

    /**
     * Felix SCR stops at the first PID of a component that has no configuration, and ignores the PIDs behind it. So an absent section gets an
     * empty one, unless the configuration itself switches a listener on.
     */
    private static boolean isAlwaysPublished(Section section) {
        return section.component() && (!section.path().startsWith("api.") || section.path().equals(Schema.RESTAPI));
    }

    private Configuration existing(String pid) throws IOException {
        try {
            Configuration[] found = admin.listConfigurations("(service.pid=" + pid + ")");
            return found == null ? null : found[0];
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("a PID that is no filter value: " + pid, e);
        }
    }

    private static boolean same(Dictionary<String, Object> old, Map<String, Object> properties) {
        if (old == null) {
            return false;
        }
        Map<String, Object> left = new HashMap<>();
        for (String key : java.util.Collections.list(old.keys())) {
            if (!key.startsWith("service.") && !key.startsWith("felix.") && !key.startsWith(":")) {
                left.put(key, comparable(old.get(key)));
            }
        }
        Map<String, Object> right = new HashMap<>();
        properties.forEach((k, v) -> right.put(k, comparable(v)));
        return left.equals(right);
    }

    private static Object comparable(Object value) {
        return value instanceof Object[] array ? Arrays.asList(array) : value;
    }
}
