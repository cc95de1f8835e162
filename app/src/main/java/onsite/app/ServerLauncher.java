package onsite.app;

import ch.qos.logback.classic.Level;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import onsite.app.admin.jvm.IdleGarbageCollector;
import onsite.app.admin.monitoring.Logging;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.BadInputException;
import org.slf4j.LoggerFactory;

/// Starts a server, and blocks until the JVM shuts down.
final class ServerLauncher {
    private ServerLauncher() {}

    /// @param settings see [GroupSettings]
    /// @return the exit code
    static int untilStopped(CommandContext context, Map<String, String> settings, int port) {
        String form = context.environment().getOrDefault(Logging.FORM, "plain");
        if (!form.equals("plain") && !form.equals("json")) {
            throw new BadInputException(Logging.FORM + " is plain or json, not '" + form + "'.");
        }
        if (LoggerFactory.getLogger("onsite") instanceof ch.qos.logback.classic.Logger logger) {
            logger.setLevel(Level.INFO);
        }

        Optional<Path> templates =
                Optional.ofNullable(System.getProperty("onsite.templates")).map(Path::of);
        Optional<GroupSettings> group = GroupSettings.of(settings);
        Server server = group.isPresent()
                ? Server.start(context, new GroupDeployment(context, group.get(), port), templates)
                : Server.start(context, port, templates);
        Runtime.getRuntime().addShutdownHook(new Thread(server::close, "shutdown"));
        server.startupMessage().forEach(context.out()::println);
        if (group.isEmpty()) { // a group's heap can be so large that people would notice the pause
            IdleGarbageCollector.watch();
        }
        try {
            Thread.currentThread().join(); // until the JVM exits
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }
}
