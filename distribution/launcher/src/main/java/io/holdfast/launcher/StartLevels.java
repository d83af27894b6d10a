package io.holdfast.launcher;

import java.util.List;
import java.util.Set;

/** When a bundle starts; they stop the other way round. */
final class StartLevels {
    /** What others are built on. */
    static final int LIBRARIES = 1;
    /** The configuration, so that no component starts with the wrong one. */
    static final int CONFIGURATION = 2;
    /** Everything that is swapped; bundles in the deploy folders too. */
    static final int PLUG_INS = 3;
    /** The consensus and the core: a leader hands over while it can still apply what was agreed on. */
    static final int CORE = 4;
    /** Nothing starts here: reached, it says that every plug-in there is has started, so that the best can be chosen. */
    static final int COMPLETE = 5;
    /** Listeners: open last, and let go first, so that requests in flight find what they need. */
    static final int FRONT = 6;
    /** What changes the node while it runs. */
    static final int LAST = 7;

    private static final String OURS = "io.holdfast.";
    private static final Set<String> BASE = Set.of("config", "parts", "model", "spi", "unixfs", "rocksdb");
    private static final Set<String> CONTROL = Set.of("shell", "console");

    /** What only a node that serves needs, or what would change the pinset past a log that is not there. */
    private static final List<String> SERVING = List.of("http", "api-", "libp2p", "rpc", "ipfs-", "tracker-", "consensus-raft", "consensus-crdt",
            "deploy", "web", "keeper");

    private StartLevels() {
    }

    /** Whether it is started when only the pinset of a stopped node is wanted. */
    static boolean isForOffline(String symbolicName) {
        if (!symbolicName.startsWith(OURS)) {
            return !symbolicName.equals("org.apache.felix.fileinstall");
        }
        return SERVING.stream().noneMatch(symbolicName.substring(OURS.length())::startsWith);
    }

    static int of(String symbolicName) {
        if (!symbolicName.startsWith(OURS)) {
            return symbolicName.equals("org.apache.felix.fileinstall") ? LAST : LIBRARIES;
        }
        String name = symbolicName.substring(OURS.length());
        if (BASE.contains(name)) {
            return CONFIGURATION;
        }
        if (CONTROL.contains(name)) {
            return LAST;
        }
        if (name.equals("cluster") || name.startsWith("consensus-")) {
            return CORE;
        }
        return name.equals("http") ? FRONT : PLUG_INS;
    }
}
