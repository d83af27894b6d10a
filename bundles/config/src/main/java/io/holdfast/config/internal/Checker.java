package io.holdfast.config.internal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Turns the file and the environment into {@link Settings}, or says everything that is wrong with them. */
final class Checker {
    private final String file;
    private final Variables variables;
    private final List<String> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Map<String, Map<String, Object>> raw = new LinkedHashMap<>();
    private final UnknownKeys unknown = new UnknownKeys();
    // paths of the keys that have a value
    private final Set<String> valued = new HashSet<>();

    private Checker(String file, Map<String, String> env) {
        this.file = file;
        this.variables = new Variables(env);
    }

    /**
     * Checks.
     *
     * @param file for messages
     * @param tree of the file; null when there is none
     * @throws ConfigException with all problems
     */
    static Settings check(String file, Map<String, Object> tree, Map<String, String> env) {
        return new Checker(file, env).run(tree);
    }

    private Settings run(Map<String, Object> tree) {
        if (tree != null) {
            split(tree);
        }
        oneOf("consensus");
        oneOf("datastore");
        Map<String, Map<String, Object>> values = new LinkedHashMap<>();
        // kept unchecked: only a plug-in's bundle knows its keys
        Optional.ofNullable(raw.remove(Schema.PLUGINS)).ifPresent(plugins -> values.put(Schema.PLUGINS, plugins));
        Set<String> said = new LinkedHashSet<>(raw.keySet());
        for (Section section : Schema.sections()) {
            Map<String, Object> checked = section(section, said, tree != null);
            if (!checked.isEmpty() || said.contains(section.path())) {
                values.put(section.path(), checked);
            }
        }
        unknown.addVariables(variables.unknown());
        problems.addAll(unknown.problems(file, valued::contains));
        Optional.ofNullable(unknown.warning(file)).ifPresent(warnings::add);
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
        return new Settings(tree != null, said, values, warnings);
    }

    // IPFS Cluster takes the keys of the top level, and those within a section, in any letter case; the sections' names only as they are
    private void split(Map<String, Object> tree) {
        tree.forEach((name, value) -> {
            String top = anyCase(name, Schema.tops());
            if (top == null) {
                unknown(name, value);
            } else if (Schema.section(top) != null) {
                put(top, value);
            } else if (!top.equals("state") && !top.equals(Schema.SOURCE)) {
                group(top, value);
            }
        });
    }

    private static String anyCase(String name, Collection<String> names) {
        return names.contains(name) ? name : names.stream().filter(name::equalsIgnoreCase).findFirst().orElse(null);
    }

    private void group(String top, Object value) {
        object(top, value).forEach((name, section) -> {
            if (Schema.section(top + "." + name) != null || Schema.PLUGINS.equals(top + "." + name)) {
                put(top + "." + name, section);
            } else {
                unknown(top + "." + name, section);
            }
        });
    }

    // null stands for absent everywhere, as in Go
    private void put(String path, Object value) {
        if (value != null) {
            raw.put(path, object(path, value));
        }
    }

    @SuppressWarnings("unchecked")
    private Map<String, Object> object(String path, Object value) {
        if (value instanceof Map<?, ?> map) {
            return (Map<String, Object>) map;
        }
        if (value != null) {
            problems.add(file + ": " + path + ": found " + Values.shown(path, value) + ", expected an object");
        }
        return Map.of();
    }

    /** Ignored, but not among our own keys: there it is a mistake. */
    private void unknown(String path, Object value) {
        if (Schema.isOwn(path)) {
            int dot = path.lastIndexOf('.');
            List<String> known = Schema.names(path.substring(0, Math.max(dot, 0)));
            String nearest = Nearest.of(path.substring(dot + 1), known);
            problems.add(file + ": " + path + ": found an unknown key, expected "
                    + (nearest == null ? "one of " + String.join(", ", known) : nearest));
        } else {
            unknown.addKey(path, value);
        }
    }

    private void oneOf(String top) {
        List<String> found = raw.keySet().stream().filter(p -> p.startsWith(top + ".")).toList();
        if (found.size() > 1) {
            problems.add(file + ": " + top + ": found " + String.join(" and ", found) + ", expected one of them");
        }
    }

    private Map<String, Object> section(Section section, Set<String> said, boolean hasFile) {
        Map<String, Object> in = new LinkedHashMap<>(raw.getOrDefault(section.path(), Map.of()));
        Map<String, String> names = variables.names(section);
        boolean here = said.contains(section.path());
        if (!here && hasFile && startsOnlyWhenSaid(section)) {
            names.values().forEach(n -> warnings.add(n + ": ignored: " + file + " has no section " + section.path()));
            names = Map.of();
        }
        boolean chosen = section.path().equals(Schema.IPFSHTTP) || section.path().equals(Schema.CRDT) && !said.contains(Schema.RAFT);
        if (!here && !names.isEmpty() && chosen) {
            said.add(section.path());
        }
        names.forEach((path, name) -> override(section, in, path, name));
        Map<String, Object> out = new LinkedHashMap<>();
        int before = problems.size();
        keys(section.path(), section.keys(), in, names, "", out);
        if (problems.size() == before) {
            cross(section, out, names);
        }
        if (here) {
            fill(section.keys(), out);
        }
        return out;
    }

    private static void fill(List<Key> keys, Map<String, Object> out) {
        keys.stream().filter(k -> k.absent() != null).forEach(k -> out.putIfAbsent(k.name(), k.absent()));
    }

    private static boolean startsOnlyWhenSaid(Section section) {
        return section.path().startsWith("api.") || section.path().startsWith("informer.");
    }

    @SuppressWarnings("unchecked")
    private void override(Section section, Map<String, Object> in, String path, String name) {
        int dot = path.indexOf('.');
        Key key = section.key(dot < 0 ? path : path.substring(0, dot)).orElseThrow();
        if (dot < 0) {
            Object value = variables.value(name, key.kind());
            // an empty variable does not take the file's value away where it stands for the default
            if (!Values.isEmpty(value) || key.absent() != null || key.standard() == null || Values.isEmpty(key.standard())) {
                in.put(path, value);
            }
            return;
        }
        Map<String, Object> inner = new LinkedHashMap<>();
        if (in.get(key.name()) instanceof Map<?, ?> map) {
            inner.putAll((Map<String, Object>) map);
        }
        String subName = path.substring(dot + 1);
        Key sub = key.keys().stream().filter(k -> k.name().equals(subName)).findFirst().orElseThrow();
        inner.put(subName, variables.value(name, sub.kind()));
        in.put(key.name(), inner);
    }

    private void keys(String where, List<Key> keys, Map<String, Object> in, Map<String, String> names, String above,
            Map<String, Object> out) {
        Map<String, Key> table = new HashMap<>();
        keys.forEach(k -> table.put(k.name(), k));
        in.forEach((name, value) -> {
            Key key = table.get(anyCase(name, table.keySet()));
            if (key == null) {
                unknown(where + "." + name, value);
            } else if (value != null) {
                String origin = Optional.ofNullable(names.get(above + key.name())).orElse(file + ": " + where + "." + name);
                one(key, value, where, origin, names, above, out);
            }
        });
    }

    private void one(Key key, Object value, String where, String origin, Map<String, String> names, String above, Map<String, Object> out) {
        try {
            if (key.kind() == Kind.DURATION && value.equals("")) {
                out.remove(key.name());
                return;
            }
            Object canonical = Values.of(key.kind(), value);
            if (key.kind() == Kind.OBJECT) {
                Map<String, Object> inner = new LinkedHashMap<>();
                keys(where + "." + key.name(), key.keys(), object(where, canonical), names, above + key.name() + ".", inner);
                fill(key.keys(), inner);
                out.put(key.name(), inner);
            } else if (Values.isEmpty(canonical) && !key.isRequired() && !Schema.isOwn(where)) {
                empty(key, canonical, out);
            } else if (!key.rule().accepts(canonical)) {
                throw new Values.WrongForm();
            } else {
                out.put(key.name(), canonical);
                valued.add(where + "." + key.name());
            }
        } catch (Values.WrongForm e) {
            String problem = origin + ": found " + Values.shown(key.name(), value) + ", expected " + key.expected();
            if (key.forgives(value)) {
                warnings.add(problem + ": " + forgiven(key, value, out) + " holds");
            } else {
                problems.add(problem);
            }
        }
    }

    /** What holds instead: the default, or the rest of a list. */
    private static Object forgiven(Key key, Object value, Map<String, Object> out) {
        if (!(value instanceof List<?> list)) {
            return key.standard();
        }
        List<?> rest = list.stream().filter(v -> v instanceof String && key.rule().accepts(List.of(v))).toList();
        out.put(key.name(), rest);
        return rest;
    }

    /** An empty value counts as none: the default holds, or what this key is without a value. */
    private static void empty(Key key, Object value, Map<String, Object> out) {
        if (key.absent() != null) {
            out.put(key.name(), key.absent());
        } else if (value.equals(key.standard()) || key.standard() == null) {
            out.put(key.name(), value);
        } else {
            out.remove(key.name());
        }
    }

    private void cross(Section section, Map<String, Object> out, Map<String, String> names) {
        Map<String, Object> all = new LinkedHashMap<>();
        for (Key key : section.keys()) {
            if (key.kind() == Kind.OBJECT) {
                Map<String, Object> inner = new LinkedHashMap<>();
                key.keys().forEach(k -> inner.put(k.name(), k.standard()));
                inner.putAll(object(section.path(), out.get(key.name())));
                all.put(key.name(), inner);
            } else {
                all.put(key.name(), out.getOrDefault(key.name(), key.standard()));
            }
        }
        section.check().run(all, (key, problem) -> problems.add(
                Optional.ofNullable(names.get(key)).orElse(file + ": " + section.path() + "." + key) + ": " + problem));
    }
}
