package io.holdfast.simulation.runtime;

import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** Writes the product's log into the trace. An error with an unchecked exception of the JDK is a bug, and fails the history. */
final class SimulatedLogger extends LegacyAbstractLogger {

    @Override
    protected void handleNormalizedLoggingCall(Level level, Marker marker, String pattern, Object[] arguments, Throwable failure) {
        EventLoop loop = EventLoop.current();
        if (!loop.running().isAlive()) {
            return;
        }
        String text = loop.running() + " logs: " + MessageFormatter.basicArrayFormat(pattern, arguments);
        loop.trace().detail(text);
        if (failure instanceof RuntimeException && failure.getClass().getName().startsWith("java.lang.")) {
            loop.fail(text + ": " + Trace.describe(failure));
        }
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    public boolean isTraceEnabled() {
        return false;
    }

    @Override
    public boolean isDebugEnabled() {
        return false;
    }

    @Override
    public boolean isInfoEnabled() {
        return true;
    }

    @Override
    public boolean isWarnEnabled() {
        return true;
    }

    @Override
    public boolean isErrorEnabled() {
        return true;
    }
}
