package io.holdfast.jgroups;

import org.jgroups.logging.CustomLogFactory;
import org.jgroups.logging.Log;
import org.jgroups.logging.LogFactory;
import org.jgroups.logging.Slf4jLogImpl;

/**
 * A log that puts a message together only if somebody reads it. The stock one formats each first, and raft has one for every message and
 * every commit: an eighth of a follower's work.
 */
public final class LazyLog extends Slf4jLogImpl {
    /** "Unable to find an address other than loopback": harmless, because raft runs over libp2p and JGroups binds no socket. */
    private static final String ONLY_LOOPBACK = "JGRP000026";
    /** "No physical address, dropping message": normal just after a peer has joined. JGroups looks the address up and sends again. */
    private static final String ADDRESS_NOT_YET_KNOWN = "JGRP000032";

    private LazyLog(Class<?> of) {
        super(of);
    }

    private LazyLog(String name) {
        super(name);
    }

    /** Has all protocols that are made from now on log in this way. */
    public static void use() {
        LogFactory.setCustomLogFactory(new CustomLogFactory() {
            @Override
            public Log getLog(Class<?> of) {
                return new LazyLog(of);
            }

            @Override
            public Log getLog(String name) {
                return new LazyLog(name);
            }
        });
    }

    @Override
    public void trace(String format, Object... args) {
        if (isTraceEnabled()) {
            super.trace(format, args);
        }
    }

    @Override
    public void debug(String format, Object... args) {
        if (isDebugEnabled()) {
            super.debug(format, args);
        }
    }

    @Override
    public void warn(String format, Object... args) {
        if (format != null && (format.startsWith(ONLY_LOOPBACK) || format.startsWith(ADDRESS_NOT_YET_KNOWN))) {
            debug(format, args);
        } else {
            super.warn(format, args);
        }
    }
}
