package onsite.app.system;

import java.io.IOException;
import java.util.concurrent.Callable;
import onsite.app.command.Surroundings;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.systems.run.Engine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "engines", description = "Starts or stops PostgreSQL, Redis and RabbitMQ, for --with real.")
public final class EnginesCommand implements Callable<Integer> {
    enum Action {
        start,
        stop,
        status
    }

    private final Surroundings surroundings;

    @Parameters(index = "0", paramLabel = "ACTION", description = "start, stop or status")
    private Action action = Action.status;

    public EnginesCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        boolean done = switch (action) {
            case start -> Engine.allUp() || Engine.start();
            case stop -> Engine.stop();
            case status -> true;
        };
        for (Engine engine : Engine.values()) {
            surroundings
                    .terminal()
                    .out()
                    .printf("%-11s %s%n", engine.title(), engine.isUp() ? engine.address() : "not running");
        }
        if (!done) {
            throw new BadInput(
                    "Some engines didn't " + action + ". On Debian, install them: apt-get install " + Engine.PACKAGES);
        }
        return Exit.DONE;
    }
}
