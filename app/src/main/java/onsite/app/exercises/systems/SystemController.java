package onsite.app.exercises.systems;

import java.io.IOException;
import java.util.function.Consumer;
import onsite.app.platform.text.BadInputException;
import onsite.systems.run.LoadGenerator;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.SystemGuide;
import org.jspecify.annotations.Nullable;

/// Runs load and fault commands, such as `load 1000` or `kill 1`, against a running system.
final class SystemController implements AutoCloseable {
    private final SystemGuide guide;
    private final RunningSystem system;
    private final Consumer<LoadGenerator.Second> report;
    private @Nullable LoadGenerator load;

    /// @param report receives the statistics of each second under load
    SystemController(SystemGuide guide, RunningSystem system, Consumer<LoadGenerator.Second> report) {
        this.guide = guide;
        this.system = system;
        this.report = report;
    }

    /// @return whether the command is recognized
    /// @throws BadInputException if there is no server with this number
    boolean run(String line) throws IOException, RunningSystem.StartFailed {
        if (!line.matches("[a-z]+ \\d{1,7}")) {
            return false;
        }
        String word = line.split(" ")[0];
        int number = Integer.parseInt(line.split(" ")[1]);
        switch (word) {
            case "load" -> load(number);
            case "hot" -> load().hot(number > 0);
            case "kill" -> system.kill(server(number));
            case "restart" -> system.restart(server(number));
            default -> {
                if (guide.faults().stream().noneMatch(each -> each.on().startsWith(word + " "))) {
                    return false;
                }
                system.tell(line);
            }
        }
        return true;
    }

    void load(int perSecond) {
        load().rate(perSecond);
    }

    private synchronized LoadGenerator load() {
        LoadGenerator current = load;
        if (current == null) {
            current = new LoadGenerator(system.traffic(), report);
            load = current;
        }
        return current;
    }

    /// Converts a one-based server number to an index.
    private int server(int number) {
        int servers = system.serverPorts().size();
        if (number < 1 || number > servers) {
            throw new BadInputException("Choose a server from 1 to " + servers + ".");
        }
        return number - 1;
    }

    @Override
    public synchronized void close() {
        if (load != null) {
            load.close();
        }
    }
}
