package onsite.app.exercises.systems;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.Callable;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.systems.run.LaunchOptions;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.SystemGuide;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Unmatched;

@Command(name = "run", description = "Runs a system until you press Ctrl+C.")
public final class SystemRunCommand implements Callable<Integer> {
    enum Storage {
        embedded,
        real
    }

    private final CommandContext context;
    private final InputStream typed;

    @Parameters(index = "0", paramLabel = "SLUG", description = "such as url-shortener")
    private String slug = "";

    @Option(names = "--port", paramLabel = "P", description = "port to listen on (8081)")
    private int port = 8081;

    @Option(names = "--instances", paramLabel = "N", description = "number of servers (1)")
    private int instances = 1;

    @Option(names = "--data", paramLabel = "DIR", description = "folder for its data")
    private Optional<Path> data = Optional.empty();

    @Option(names = "--with", paramLabel = "real", description = "use PostgreSQL, Redis and RabbitMQ")
    private Storage storage = Storage.embedded;

    @Unmatched
    private List<String> options = new ArrayList<>();

    public SystemRunCommand(CommandContext context, InputStream typed) {
        this.context = context;
        this.typed = typed;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        SystemGuide guide = SystemGuide.find(slug)
                .orElseThrow(() -> new BadInputException("There is no system " + slug + ". See ./onsite system list."));
        RunningSystem system = start(guide);

        Runtime.getRuntime().addShutdownHook(new Thread(system::close, "shutdown"));
        var out = context.out();
        out.println(guide.name() + " is ready at " + system.address() + " (press Ctrl+C to stop it)");
        out.println("Send a request from another terminal:");
        guide.on(port).example().command().lines().forEach(line -> out.println("  " + line));
        var console = new SystemConsole(guide, system, out);
        console.help();
        var lines = new Scanner(typed, StandardCharsets.UTF_8);
        while (lines.hasNextLine()) {
            console.run(lines.nextLine().strip());
        }
        Thread.currentThread().join(); // until the JVM exits
        return ExitCode.DONE;
    }

    private RunningSystem start(SystemGuide guide) throws IOException {
        Path folder = data.orElseGet(
                () -> context.home().directory().resolve("systems").resolve(slug));
        try {
            return RunningSystem.start(
                    guide, new LaunchOptions(port, instances, folder, storage == Storage.real, ownOptions()));
        } catch (RunningSystem.PortTaken e) {
            throw new BadInputException(e.getMessage() + " Choose another one with --port.", e);
        } catch (RunningSystem.StartFailed | IllegalArgumentException e) {
            throw new BadInputException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Options that belong to the system itself, such as `--fanout write` or `--fanout=write`.
    private Map<String, String> ownOptions() {
        var found = new LinkedHashMap<String, String>();
        var words = options.iterator();
        while (words.hasNext()) {
            String word = words.next();
            if (!word.startsWith("--")) {
                throw new BadInputException("Unexpected argument: " + word);
            }
            String[] parts = word.substring(2).split("=", 2);
            if (parts.length == 1 && !words.hasNext()) {
                throw new BadInputException("Unknown option or missing value: " + word);
            }
            found.put(parts[0], parts.length == 2 ? parts[1] : words.next());
        }
        return found;
    }
}
