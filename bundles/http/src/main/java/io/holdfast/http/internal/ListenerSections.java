package io.holdfast.http.internal;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The unchecked sections of one configuration, by PID. */
@NullMarked
record ListenerSections(Map<String, Map<String, Object>> byPid) {
    /** The config bundle publishes all the sections below under this PID, in one update. */
    static final String COMBINED = "io.holdfast.listeners";
    static final String REST = "io.holdfast.api.restapi";
    static final String PINSVC = "io.holdfast.api.pinsvcapi";
    static final String PROXY = "io.holdfast.api.ipfsproxy";
    static final String HTTP = "io.holdfast.http";
    static final String METRICS = "io.holdfast.observations.metrics";

    /** Reads the properties of {@link #COMBINED}, which are named {@code <PID>/<key>}. */
    static ListenerSections split(Map<String, Object> combined) {
        Map<String, Map<String, Object>> byPid = new HashMap<>();
        combined.forEach((name, value) -> {
            int slash = name.indexOf('/');
            if (slash > 0) {
                byPid.computeIfAbsent(name.substring(0, slash), pid -> new HashMap<>()).put(name.substring(slash + 1), value);
            }
        });
        return new ListenerSections(byPid);
    }

    boolean has(String pid) {
        return byPid.containsKey(pid);
    }

    /** Reads these sections through a component property type, as Declarative Services would. */
    <T> T read(Class<T> type, String... pids) {
        Map<String, Object> properties = new HashMap<>();
        for (String pid : pids) {
            properties.putAll(byPid.getOrDefault(pid, Map.of()));
        }
        return type
                .cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, key, args) -> value(key, properties)));
    }

    private static @Nullable Object value(Method key, Map<String, Object> properties) {
        Object value = properties.get(key.getName().replace("__", "_"));
        if (value == null) {
            return key.getDefaultValue();
        }
        if (key.getReturnType() == String[].class) {
            return value instanceof String text ? new String[] {text} : value;
        }
        return key.getReturnType() == int.class && value instanceof Long number ? (Object) number.intValue() : value;
    }
}
