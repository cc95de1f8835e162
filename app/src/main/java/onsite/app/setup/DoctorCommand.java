package onsite.app.setup;

import onsite.app.command.CommandContext;
import onsite.app.submissions.SharedProgramRunner;
import onsite.app.terminal.Terminal;
import onsite.app.text.TextLayout;
import onsite.workshop.JudgeEnvironment;
import onsite.workshop.language.Toolchain;
import picocli.CommandLine.Command;

@Command(name = "doctor", description = "Checks the sandbox and the programming languages on this computer.")
public record DoctorCommand(CommandContext context) implements Runnable {
    private static final int LABEL = 11;

    @Override
    public void run() {
        try (SharedProgramRunner shared = context.programRunner()) {
            JudgeEnvironment environment = shared.environment();
            line("sandbox", environment.sandbox());
            environment.toolchains().forEach(this::toolchain);
            line("home", context.home().directory().toString());
            line("content", context.content().toString());
            line("runs on", "JDK " + Runtime.version() + ", " + System.getProperty("java.home"));
            for (String warning : environment.warnings()) {
                paragraph(context.terminal().paint().warning("! "), warning);
            }
            if (!environment.isolates()) {
                paragraph(
                        "",
                        shared.mayRun()
                                ? "You've allowed code to run without a sandbox. It can read and"
                                        + " change your files."
                                : "Onsite will ask before it runs code without a sandbox.");
            }
        }
    }

    private void toolchain(Toolchain report) {
        String id = report.language().id();
        if (report.version().isPresent()) {
            String home = report.home().map(path -> ", " + path).orElse("");
            line(id, report.version().get() + home);
            report.remarks().forEach(remark -> paragraph(" ".repeat(LABEL), remark));
        } else {
            var terminal = context.terminal();
            terminal.out()
                    .println(TextLayout.padded(id, LABEL) + terminal.paint().bad("missing"));
            paragraph(" ".repeat(LABEL), report.advice());
        }
    }

    private void line(String label, String value) {
        context.out().println(TextLayout.padded(label, LABEL) + value);
    }

    private void paragraph(String margin, String text) {
        var out = context.out();
        TextLayout.wrapped(text, Terminal.WIDTH - LABEL).forEach(line -> out.println(margin + line));
    }
}
