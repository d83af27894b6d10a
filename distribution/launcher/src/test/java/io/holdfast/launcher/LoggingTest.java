package io.holdfast.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class LoggingTest {
    private final LoggerContext context = new LoggerContext();

    @Test
    void plugInsLogAtInfoAndLibrariesAtWarn() {
        Logging.levels(context, "");
        assertThat(level("com.example.Tracker")).isEqualTo(Level.INFO);
        assertThat(level("org.eclipse.jetty.Server")).isEqualTo(Level.WARN);
        assertThat(level("io.netty.util.internal.MacAddressUtil")).isEqualTo(Level.ERROR);
    }

    @Test
    void aPlugInHasALevelOfItsOwn() {
        Logging.levels(context, "error,com.example:debug,cluster:info");
        assertThat(level("com.example.Tracker")).isEqualTo(Level.DEBUG);
        assertThat(level("io.holdfast.cluster.Core")).isEqualTo(Level.INFO);
        assertThat(level("com.other.Tracker")).isEqualTo(Level.ERROR);
    }

    @Test
    void anExceptionIsOneLineExceptAtDebug() {
        Throwable thrown = new IllegalStateException("no write", new IOException("disk\nfull"));
        LoggingEvent event = new LoggingEvent("", context.getLogger("a.Store"), Level.WARN, "failed: no write", thrown, null);
        Logging.levels(context, "");
        assertThat(Logging.layout(context).doLayout(event)).hasLineCount(1)
                .contains("WARN  Store: failed: no write: java.io.IOException: disk full\tat io.holdfast.launcher.LoggingTest");
        Logging.levels(context, "debug");
        assertThat(Logging.layout(context).doLayout(event)).contains("\nCaused by: ").endsWith("\n");
    }

    private Level level(String logger) {
        return context.getLogger(logger).getEffectiveLevel();
    }
}
