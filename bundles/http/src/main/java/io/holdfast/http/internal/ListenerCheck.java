package io.holdfast.http.internal;

import io.holdfast.spi.node.ConfigurationCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Checks the values and files of all listeners. It binds no address, so {@code holdfast check} can use it beside a running node. */
@NullMarked
public final class ListenerCheck implements ConfigurationCheck {
    private static final Map<String, String> LOG_KEYS =
            Map.of(ListenerSections.REST, "http_log_file", ListenerSections.PINSVC, "http_log_file", ListenerSections.PROXY, "log_file");

    private final Path folder;

    /** @param folder what relative paths in the configuration are relative to */
    public ListenerCheck(Path folder) {
        this.folder = folder;
    }

    @Override
    public void check(Map<String, Map<String, Object>> configuration) {
        checkedPlan(configuration);
    }

    ListenerPlan checkedPlan(Map<String, Map<String, Object>> configuration) {
        LOG_KEYS.forEach((pid, key) -> {
            if (configuration.getOrDefault(pid, Map.of()).get(key) instanceof String file && !file.isEmpty() && !isWritable(file)) {
                throw new IllegalArgumentException(key + ": found '" + file + "', expected a file that the node can write");
            }
        });
        return ListenerPlan.of(new ListenerSections(configuration), folder);
    }

    private boolean isWritable(String name) {
        Path file = folder.resolve(name).toAbsolutePath();
        if (Files.exists(file)) {
            return Files.isWritable(file) && !Files.isDirectory(file);
        }
        Path parent = file.getParent();
        return parent != null && Files.isDirectory(parent) && Files.isWritable(parent);
    }
}
