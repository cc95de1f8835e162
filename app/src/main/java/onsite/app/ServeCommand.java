package onsite.app;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.BadInputException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Starts the web app. Also the default command.
@Command(name = "serve", description = "Runs the web app until you press Ctrl+C.")
final class ServeCommand implements Callable<Integer> {
    private final CommandContext context;
    private final IntFunction<Integer> server;

    @Mixin
    private Port port = new Port();

    @Option(
            names = "--database",
            paramLabel = "URL",
            description =
                    "serves a group from PostgreSQL: postgresql://USER@HOST/NAME; with a password, set ONSITE_DATABASE instead")
    private @Nullable String database;

    @Option(
            names = "--address",
            paramLabel = "URL",
            description = "for a group: what people open, such as https://onsite.example.org")
    private @Nullable String address;

    @Option(
            names = "--listen",
            paramLabel = "IP",
            description = "for a group: the network interface; default: 127.0.0.1")
    private @Nullable String listen;

    @Option(names = "--name", paramLabel = "NAME", description = "for a group: what it's called")
    private @Nullable String name;

    @Option(names = "--no-judging", description = "for a group: leaves all submissions to workers")
    private boolean noJudging;

    /// Shared with the root command, so that `--port` works with and without `serve`.
    static final class Port {
        @Option(
                names = "--port",
                paramLabel = "PORT",
                defaultValue = FastPathLauncher.PORT + "",
                description = "default: ${DEFAULT-VALUE}; 0 picks a free port")
        int number;
    }

    /// @param server serves on a port until shutdown
    ServeCommand(CommandContext context, IntFunction<Integer> server) {
        this.context = context;
        this.server = server;
    }

    @Override
    public Integer call() {
        Map<String, String> options = new HashMap<>();
        options.put(GroupSettings.DATABASE, database);
        options.put(GroupSettings.ADDRESS, address);
        options.put(GroupSettings.LISTEN, listen);
        options.put(GroupSettings.NAME, name);
        options.put(GroupSettings.JUDGING, noJudging ? "no" : null);
        options.values().removeIf(Objects::isNull);
        if (options.isEmpty()) {
            return serve(server, port);
        }
        Map<String, String> settings = new HashMap<>(context.environment());
        settings.putAll(options);
        if (GroupSettings.of(settings).isEmpty()) {
            throw new BadInputException(
                    "A group's server needs a database: add --database postgresql://USER@HOST/NAME.");
        }
        return serve(number -> ServerLauncher.untilStopped(context, settings, number), port);
    }

    static Integer serve(IntFunction<Integer> server, Port port) {
        if (port.number < 0 || port.number > FastPathLauncher.PORT_MAX) {
            throw new BadInputException(
                    "--port takes 0 to " + FastPathLauncher.PORT_MAX + ", not " + port.number + ".");
        }
        return server.apply(port.number);
    }
}
