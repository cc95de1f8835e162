package onsite.app.exercises.systems;

import java.io.IOException;
import java.io.PrintStream;
import onsite.app.platform.text.BadInputException;
import onsite.systems.run.LoadGenerator;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.SystemGuide;

/// The interactive terminal console of a running system.
final class SystemConsole {
    private final SystemGuide guide;
    private final SystemController controls;
    private final PrintStream out;

    SystemConsole(SystemGuide guide, RunningSystem system, PrintStream out) {
        this.guide = guide;
        this.controls = new SystemController(guide, system, this::report);
        this.out = out;
    }

    void help() {
        out.println("Type one of these, then press Enter:");
        line("load 1000", "Send 1,000 requests a second", "load 0");
        guide.faults().forEach(fault -> line(fault.on(), fault.name(), fault.off()));
    }

    private void line(String on, String name, String off) {
        out.printf("  %-12s %-32s undo: %s%n", on, name, off);
    }

    void run(String line) throws IOException {
        try {
            if (!controls.run(line)) {
                help();
            }
        } catch (BadInputException | RunningSystem.StartFailed e) {
            out.println(e.getMessage());
        }
    }

    private void report(LoadGenerator.Second second) {
        out.printf(
                "%,7d/s   median %,8.1f ms   p99 %,8.1f ms   %,d failed%n",
                second.succeeded(), second.medianMillis(), second.p99Millis(), second.failed());
    }
}
