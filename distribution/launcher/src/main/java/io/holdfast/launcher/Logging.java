package io.holdfast.launcher;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs to standard error, one line per event. In code, because reading an XML file takes a tenth of the start; who wants
 * something else puts a {@code logback.xml} into the data folder.
 */
public final class Logging extends ContextAwareBase implements Configurator {
    /** Environment variable and system property: {@code info}, or {@code component:level,...}. */
    static final String LEVEL = "IPFS_CLUSTER_LOG_LEVEL";
    /** System property: the data folder. */
    static final String DATA = "holdfast.data";
    private static final String PATTERN = "%d{\"yyyy-MM-dd'T'HH:mm:ss.SSS'Z'\",UTC} %-5level %logger{0}: %msg%nopex";
    /** The libraries of the distribution log warnings only. Every other logger belongs to Holdfast or to a plug-in. */
    private static final List<String> LIBRARIES = List.of("felix", "org.apache.felix", "org.osgi", "org.eclipse.jetty", "io.netty", "org.jgroups");
    private static final Map<String, Level> LEVELS = Map.of("debug", Level.DEBUG, "info", Level.INFO, "warn", Level.WARN,
            "warning", Level.WARN, "error", Level.ERROR, "fatal", Level.ERROR, "critical", Level.ERROR);

    /** Sets logging up beside whatever comes next. What is logged meanwhile is kept for it. */
    static void begin() {
        new Thread(LoggerFactory::getILoggerFactory, "logging").start();
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        Path file = Path.of(System.getProperty(DATA, ""), "logback.xml");
        if (System.getProperty(DATA) == null || Files.notExists(file) || !read(context, file)) {
            console(context);
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static boolean read(LoggerContext context, Path file) {
        JoranConfigurator reader = new JoranConfigurator();
        reader.setContext(context);
        try {
            reader.doConfigure(file.toFile());
            return true;
        } catch (JoranException e) {
            context.reset();
            System.err.println("holdfast: " + file + " is ignored: " + e.getMessage());
            return false;
        }
    }

    private static void console(LoggerContext context) {
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setLayout(layout(context));
        encoder.start();
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setContext(context);
        appender.setEncoder(encoder);
        // not System.err: in a console command, and in each thread that it starts, Gogo sends that to the client
        appender.setOutputStream(new PrintStream(new FileOutputStream(FileDescriptor.err)));
        appender.start();
        ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(appender);
        levels(context, System.getProperty(LEVEL, ""));
    }

    /** One line for each event. A stack trace follows only if the event's logger is at DEBUG. */
    static PatternLayout layout(LoggerContext loggers) {
        PatternLayout layout = new PatternLayout() {
            @Override
            public String doLayout(ILoggingEvent event) {
                IThrowableProxy thrown = event.getThrowableProxy();
                String line = withCauses(super.doLayout(event), thrown).lines().map(String::strip).collect(Collectors.joining(" ", "", "\n"));
                boolean trace = thrown != null && loggers.getLogger(event.getLoggerName()).isDebugEnabled();
                return trace ? line + ThrowableProxyUtil.asString(thrown) : line;
            }
        };
        layout.setContext(loggers);
        layout.setPattern(PATTERN);
        layout.start();
        return layout;
    }

    /** Appends the causes that the text does not name yet, and the place where the root cause was thrown. */
    private static String withCauses(String text, IThrowableProxy thrown) {
        StringBuilder line = new StringBuilder(text);
        for (IThrowableProxy t = thrown; t != null; t = t.getCause()) {
            if (t.getMessage() == null || line.indexOf(t.getMessage()) < 0) {
                line.append(": ").append(t.getClassName()).append(t.getMessage() == null ? "" : ": " + t.getMessage());
            }
            if (t.getCause() == null && t.getStackTraceElementProxyArray().length > 0) {
                line.append('\t').append(t.getStackTraceElementProxyArray()[0]);
            }
        }
        return line.toString();
    }

    /** A component is a package below {@code io.holdfast}, or the full name of a package. */
    static void levels(LoggerContext context, String text) {
        ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        LIBRARIES.forEach(name -> context.getLogger(name).setLevel(Level.WARN));
        // it warns on a host with only loopback, where random channel ids do as well
        context.getLogger("io.netty.util.internal.MacAddressUtil").setLevel(Level.ERROR);
        for (String part : text.split(",")) {
            String[] words = part.strip().split(":", 2);
            Level level = LEVELS.get(words[words.length - 1].toLowerCase(java.util.Locale.ROOT));
            if (level != null && (words.length == 1 || words[0].equals("*"))) {
                root.setLevel(level);
            } else if (level != null) {
                context.getLogger("io.holdfast." + words[0]).setLevel(level);
                context.getLogger(words[0]).setLevel(level);
            }
        }
    }

    /** Whether {@link #LEVEL} may have this value. */
    static boolean isLevel(String text) {
        for (String part : text.split(",")) {
            String[] words = part.strip().split(":", 2);
            if (!text.isEmpty() && !LEVELS.containsKey(words[words.length - 1].toLowerCase(java.util.Locale.ROOT))) {
                return false;
            }
        }
        return true;
    }
}
