package io.holdfast.config.internal;

import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.felix.metatype.AD;
import org.apache.felix.metatype.Designate;
import org.apache.felix.metatype.MetaData;
import org.apache.felix.metatype.MetaDataReader;
import org.apache.felix.metatype.OCD;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The keys of the section {@code holdfast.plugins.<name>}, from the Metatype description of the PID {@code io.holdfast.plugins.<name>}. */
@NullMarked
record PluginSchema(String name, List<PluginKey> keys) {
    static final String PID_PREFIX = "io." + Schema.PLUGINS + ".";

    /** The result of a check. The values, by attribute ID, are complete only if there is no problem. */
    record Checked(Map<String, Object> values, List<String> problems) {}

    /** Reads the Metatype documents of one bundle. It uses Felix's reader, because the Metatype service does not reveal ranges. */
    static List<PluginSchema> read(List<URL> documents) throws IOException {
        Map<Object, Object> classes = new HashMap<>();
        List<Object> designates = new ArrayList<>();
        for (URL document : documents) {
            MetaData data = new MetaDataReader().parse(document);
            if (data != null && data.getObjectClassDefinitions() != null) {
                classes.putAll((Map<?, ?>) data.getObjectClassDefinitions());
            }
            if (data != null && data.getDesignates() != null) {
                designates.addAll((List<?>) data.getDesignates());
            }
        }
        List<PluginSchema> schemas = new ArrayList<>();
        for (Object each : designates) {
            if (each instanceof Designate designate && designate.getPid() != null && designate.getPid().startsWith(PID_PREFIX)) {
                if (designate.getObject() == null || !(classes.get(designate.getObject().getOcdRef()) instanceof OCD definition)) {
                    throw new IOException(designate.getPid() + ": found no object class definition, expected one");
                }
                schemas.add(new PluginSchema(designate.getPid().substring(PID_PREFIX.length()), keysOf(definition)));
            }
        }
        return schemas;
    }

    private static List<PluginKey> keysOf(OCD definition) {
        Map<?, ?> attributes = definition.getAttributeDefinitions();
        return attributes == null ? List.of() : attributes.values().stream().map(attribute -> new PluginKey((AD) attribute)).toList();
    }

    String pid() {
        return PID_PREFIX + name;
    }

    /** Checks the plug-in's section, which is null if the file has none. A variable overrides the file, and the file the default. */
    Checked check(@Nullable Object section, Map<String, String> env) {
        String where = ConfigFiles.SERVICE + ": " + Schema.PLUGINS + "." + name;
        if (section != null && !(section instanceof Map)) {
            return new Checked(Map.of(), List.of(where + ": found " + Values.shown(name, section) + ", expected an object"));
        }
        Map<?, ?> file = section instanceof Map<?, ?> map ? map : Map.of();
        Map<String, Object> values = new HashMap<>();
        List<String> problems = unknownKeys(where, file);
        for (PluginKey key : keys) {
            String variable = variable(key.name());
            boolean isVariable = env.containsKey(variable);
            String origin = isVariable ? variable : where + "." + key.name();
            Object given = isVariable ? new Variables(env).value(variable, key.variableKind()) : Json.value(file, key.name());
            Object value = given == null ? key.defaultValue() : given;
            if (value != null) {
                try {
                    values.put(key.attribute().getID(), key.convert(value));
                } catch (Values.WrongForm e) {
                    problems.add(origin + ": found " + key.shown(value) + ", expected " + key.expected());
                }
            } else if (key.attribute().isRequired()) {
                problems.add(origin + ": found nothing, expected " + key.expected());
            }
        }
        return new Checked(values, problems);
    }

    private List<String> unknownKeys(String where, Map<?, ?> file) {
        List<String> known = keys.stream().map(PluginKey::name).toList();
        List<String> problems = new ArrayList<>();
        for (Object key : file.keySet()) {
            if (known.stream().noneMatch(key.toString()::equalsIgnoreCase)) {
                String nearest = Nearest.of(key.toString(), known);
                problems.add(where + "." + key + ": found an unknown key, expected "
                        + (nearest == null ? "one of " + String.join(", ", known) : nearest));
            }
        }
        return problems;
    }

    /** The variables that have this plug-in's prefix but name none of its keys. */
    List<String> unknownVariables(Map<String, String> env) {
        String prefix = variable("");
        List<String> known = keys.stream().map(key -> variable(key.name())).toList();
        return env.keySet().stream().filter(each -> each.startsWith(prefix) && !known.contains(each)).sorted().toList();
    }

    private String variable(String key) {
        return "HOLDFAST_PLUGINS_" + capitals(name) + "_" + capitals(key);
    }

    private static String capitals(String text) {
        return text.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "");
    }
}
