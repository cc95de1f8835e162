package onsite.app.admin.setup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TextLayout;
import onsite.exercise.Language;
import onsite.runner.Checkup;
import onsite.runner.JudgeEnvironment;
import onsite.runner.language.Toolchain;
import onsite.runner.selftest.Capability;
import picocli.CommandLine.Command;

@Command(name = "doctor", description = "Checks the sandbox and the programming languages on this computer.")
public record DoctorCommand(CommandContext context) implements Runnable {
    private static final int LABEL = 11;
    private static final String INDENT = " ".repeat(LABEL);

    @Override
    public void run() {
        try (SharedProgramRunner shared = context.programRunner()) {
            JudgeEnvironment environment = shared.environment();
            line("sandbox", environment.sandbox());
            context.out().flush();
            try (var checkup = shared.checkup()) {
                for (Language language : Language.values()) {
                    print(checkup.await(language));
                }
                printNetwork(checkup);
            }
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

    private void printNetwork(Checkup checkup) {
        var paint = context.terminal().paint();
        try {
            List<String> leaks = checkup.networkLeaks();
            if (leaks.isEmpty()) {
                line("network", "self-test passed: programs reach only their own exercise's servers");
            } else {
                line("network", paint.bad("open: a test program reached " + String.join(", ", leaks)));
            }
        } catch (IOException | UncheckedIOException e) {
            line("network", paint.bad("not tested"));
            paragraph(INDENT, String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void print(Checkup.Result result) {
        Toolchain toolchain = result.toolchain();
        String id = toolchain.language().id();
        var paint = context.terminal().paint();
        if (toolchain.isPresent()) {
            line(
                    id,
                    toolchain.version().orElseThrow()
                            + toolchain.home().map(path -> ", " + path).orElse(""));
        } else {
            line(id, paint.bad(toolchain.isBroken() ? "broken" : "missing"));
            paragraph(INDENT, toolchain.advice());
        }
        if (!result.passed().isEmpty()) {
            line("", "self-test passed: " + labels(result.passed()));
        }
        if (!result.failed().isEmpty()) {
            line("", paint.bad("self-test failed: " + labels(result.failed())));
        }
        result.remarks().forEach(remark -> paragraph(INDENT, remark));
        context.out().flush();
    }

    private static String labels(List<Capability> capabilities) {
        return capabilities.stream().map(Capability::label).collect(Collectors.joining(", "));
    }

    private void line(String label, String value) {
        context.out().println(TextLayout.padded(label, LABEL) + value);
    }

    private void paragraph(String margin, String text) {
        var out = context.out();
        TextLayout.wrapped(text, Terminal.WIDTH - LABEL).forEach(line -> out.println(margin + line));
    }
}
