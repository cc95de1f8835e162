package onsite.app.setup;

import java.util.concurrent.Callable;
import onsite.app.command.Surroundings;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.terminal.Exit;
import onsite.app.terminal.Terminal;
import onsite.app.text.Text;
import onsite.workshop.Environment;
import onsite.workshop.language.Toolchain;
import picocli.CommandLine.Command;

@Command(name = "doctor", description = "Checks the sandbox and the programming languages on this computer.")
public final class DoctorCommand implements Callable<Integer> {
    private static final int LABEL = 10;
    private final Surroundings surroundings;

    public DoctorCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() {
        try (SharedWorkshop shared = surroundings.workshop()) {
            Environment environment = shared.environment();
            line("sandbox", environment.sandbox());
            environment.toolchains().forEach(this::toolchain);
            line("home", surroundings.home().directory().toString());
            line("content", surroundings.content().toString());
            line("runs on", "JDK " + Runtime.version() + ", " + System.getProperty("java.home"));
            for (String warning : environment.warnings()) {
                paragraph(surroundings.terminal().paint().warning("! "), warning);
            }
            if (!environment.isolates()) {
                paragraph(
                        "",
                        shared.mayRun()
                                ? "You've allowed code to run without a sandbox. It can read and"
                                        + " change your files."
                                : "Onsite will ask before it runs code without a sandbox.");
            }
            return Exit.DONE;
        }
    }

    private void toolchain(Toolchain report) {
        String id = report.language().id();
        if (report.version().isPresent()) {
            String home = report.home().map(path -> ", " + path).orElse("");
            line(id, report.version().get() + home);
            report.remarks().forEach(remark -> paragraph(" ".repeat(LABEL), remark));
        } else {
            var terminal = surroundings.terminal();
            terminal.out().println(Text.padded(id, LABEL) + terminal.paint().bad("missing"));
            paragraph(" ".repeat(LABEL), report.advice());
        }
    }

    private void line(String label, String value) {
        surroundings.terminal().out().println(Text.padded(label, LABEL) + value);
    }

    private void paragraph(String margin, String text) {
        var out = surroundings.terminal().out();
        Text.wrapped(text, Terminal.WIDTH - LABEL).forEach(line -> out.println(margin + line));
    }
}
