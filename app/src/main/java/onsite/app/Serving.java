package onsite.app;

import ch.qos.logback.classic.Level;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import onsite.app.command.Surroundings;
import onsite.app.terminal.BadInput;
import org.slf4j.LoggerFactory;

/// Starts a server, and blocks until the JVM shuts down.
final class Serving {
    private Serving() {}

    /// @param settings see [GroupSettings]
    /// @return the exit code
    static int untilStopped(Surroundings surroundings, Map<String, String> settings, int port) {
        String form = surroundings.environment().getOrDefault(Logging.FORM, "plain");
        if (!form.equals("plain") && !form.equals("json")) {
            throw new BadInput(Logging.FORM + " is plain or json, not '" + form + "'.");
        }
        if (LoggerFactory.getLogger("onsite") instanceof ch.qos.logback.classic.Logger logger) {
            logger.setLevel(Level.INFO);
        }
        var ended = new CountDownLatch(1);
        Optional<Path> templates =
                Optional.ofNullable(System.getProperty("onsite.templates")).map(Path::of);
        Optional<GroupSettings> group = GroupSettings.of(settings);
        Server server = group.isPresent()
                ? Server.start(surroundings, new ForGroup(surroundings, group.get(), port), templates)
                : Server.start(surroundings, port, templates);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            server.close();
                            ended.countDown();
                        },
                        "shutdown"));
        server.greeting().forEach(surroundings.terminal().out()::println);
        if (group.isEmpty()) { // a group's heap can be so large that people would notice the pause
            Resting.watch();
        }
        try {
            ended.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }
}
