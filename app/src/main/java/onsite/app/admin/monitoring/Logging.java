package onsite.app.admin.monitoring;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import org.slf4j.Logger;

/// Configures Logback. Logs go to stderr, because stdout is for results. `ONSITE_LOG` is plain or json.
///
/// Logback finds this class through its service file and skips the XML configuration, which is slower to load.
public final class Logging extends ContextAwareBase implements Configurator {
    public static final String FORM = "ONSITE_LOG";

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        var appender = new ConsoleAppender<ILoggingEvent>();
        appender.setContext(context);
        appender.setTarget("System.err");
        appender.setEncoder("json".equals(System.getenv(FORM)) ? json(context) : plain(context));
        appender.start();
        ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.WARN);
        root.addAppender(appender);
        // Onsite reports a failed server start itself, in one sentence.
        context.getLogger("io.javalin.Javalin").setLevel(Level.OFF);
        // While a group's database is down, these would log every retry. Onsite logs the outage once.
        context.getLogger("com.github.kagkarlsson").setLevel(Level.OFF);
        context.getLogger("com.zaxxer.hikari.pool").setLevel(Level.ERROR);
        // Likewise for the Redis client of a live system.
        context.getLogger("io.lettuce.core.protocol.ConnectionWatchdog").setLevel(Level.ERROR);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static Encoder<ILoggingEvent> plain(LoggerContext context) {
        var encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n");
        encoder.start();
        return encoder;
    }

    private static Encoder<ILoggingEvent> json(LoggerContext context) {
        var encoder = new LayoutWrappingEncoder<ILoggingEvent>();
        encoder.setContext(context);
        encoder.setLayout(new JsonLogLayout());
        encoder.start();
        return encoder;
    }
}
