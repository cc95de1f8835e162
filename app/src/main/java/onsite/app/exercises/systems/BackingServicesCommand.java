package onsite.app.exercises.systems;

import java.io.IOException;
import java.util.concurrent.Callable;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.systems.run.BackingService;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "engines", description = "Starts or stops PostgreSQL, Redis and RabbitMQ, for --with real.")
public final class BackingServicesCommand implements Callable<Integer> {
    enum Action {
        start,
        stop,
        status
    }

    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "ACTION", description = "start, stop or status")
    private Action action = Action.status;

    public BackingServicesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        boolean done = switch (action) {
            case start -> BackingService.allUp() || BackingService.start();
            case stop -> BackingService.stop();
            case status -> true;
        };
        for (BackingService engine : BackingService.values()) {
            context.out().printf("%-11s %s%n", engine.title(), engine.isUp() ? engine.address() : "not running");
        }
        if (!done) {
            throw new BadInputException("Some engines didn't " + action + ". On Debian, install them: apt-get install "
                    + BackingService.PACKAGES);
        }
        return ExitCode.DONE;
    }
}
