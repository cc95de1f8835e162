package onsite.app.exercises.labs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.ProgressLine;
import onsite.exercise.Language;
import onsite.labs.maelstrom.MaelstromRunner;
import onsite.labs.maelstrom.NodeLaunchSpec;
import onsite.labs.maelstrom.RunListener;
import onsite.labs.maelstrom.RunReport;
import onsite.labs.maelstrom.RunSettings;
import onsite.labs.maelstrom.RunVerdict;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "run",
        sortOptions = false,
        customSynopsis = "onsite lab run WORKLOAD --bin CMD [OPTIONS] [-- ARGS…]",
        description = {
            "Tests a node that speaks Maelstrom's protocol, in real time.",
            "Exits with 0 for valid, 1 for invalid, and 2 for unknown or bad usage."
                    + " docs/maelstrom.md says what each workload checks."
        })
public final class MaelstromCommand implements Callable<Integer> {
    /// Shares its exit code with bad usage: either way, there's no result.
    private static final int UNKNOWN = ExitCode.BAD_INPUT;

    private final CommandContext context;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "WORKLOAD",
            hideParamSyntax = true,
            description =
                    "echo, unique-ids, broadcast, g-set, g-counter, pn-counter, kafka, lin-kv, txn-rw-register or txn-list-append")
    private List<String> words = List.of();

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            description = "the workload, as Maelstrom takes it")
    private @Nullable String workload;

    @Option(names = "--bin", required = true, paramLabel = "CMD", description = "your node; it gets the ARGS after --")
    private String bin = "";

    @Mixin
    private MaelstromOptions options = new MaelstromOptions();

    @Mixin
    private MaelstromOnlyOptions missing = new MaelstromOnlyOptions();

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    public MaelstromCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> typed = spec.commandLine().getParseResult().expandedArgs();
        int passed = typed.contains("--") ? typed.size() - typed.indexOf("--") - 1 : 0;
        missing.refuse();
        RunSettings settings = options.settings(workload(words.subList(0, words.size() - passed)));
        int runs = options.testCount();
        RunReport report = repeat(command(words.subList(words.size() - passed, words.size())), settings, runs);
        return switch (report.conclusion().validity()) {
            case VALID -> ExitCode.DONE;
            case INVALID -> ExitCode.NOT_ACCEPTED;
            case UNKNOWN -> UNKNOWN;
        };
    }

    /// @param own the positional arguments before `--`
    private String workload(List<String> own) {
        int expected = workload == null ? 1 : 0;
        if (own.size() > expected) {
            throw new BadInputException(
                    "%s isn't an option. Put arguments for your node after --.".formatted(own.get(expected)));
        }
        if (own.size() < expected) {
            throw new BadInputException("Name a workload, such as: ./onsite lab run echo --bin " + bin);
        }
        return workload == null ? own.getFirst() : workload;
    }

    private NodeLaunchSpec command(List<String> arguments) {
        try {
            return NodeLaunchSpec.of(bin, arguments, Path.of("").toAbsolutePath());
        } catch (IllegalArgumentException e) {
            throw new BadInputException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Runs until a result isn't valid, and returns the last report. With `--json`, prints only that one.
    private RunReport repeat(NodeLaunchSpec command, RunSettings settings, int runs)
            throws IOException, InterruptedException {
        // Nodes bring their own runtime, and the program runner for Python starts fastest.
        try (SharedProgramRunner shared = context.runnerForOneSubmission(Language.PYTHON)) {
            for (int run = 1; ; run++) {
                RunReport report;
                try (var progress = new ProgressLine(context.terminal())) {
                    report = MaelstromRunner.run(shared.runner(), command, settings, new Random(), listener(progress));
                }
                boolean last = run == runs || report.conclusion().validity() != RunVerdict.Validity.VALID;
                var printed = new MaelstromReport(settings, report);
                if (!json) {
                    if (runs > 1) {
                        context.out().println((run > 1 ? "\n" : "") + "Run " + run + " of " + runs);
                    }
                    printed.print(context.terminal());
                } else if (last) {
                    context.out().println(runs > 1 ? printed.json().put("run", run) : printed.json());
                }
                if (last) {
                    return report;
                }
            }
        }
    }

    private RunListener listener(ProgressLine progress) {
        return new RunListener() {
            @Override
            public void phase(String description) {
                progress.detail(description);
            }

            @Override
            public void sent(Supplier<String> message) {
                if (options.logsSent()) {
                    log("sent " + message.get());
                }
            }

            @Override
            public void received(Supplier<String> message) {
                if (options.logsReceived()) {
                    log("recv " + message.get());
                }
            }

            private void log(String line) {
                progress.erase();
                context.terminal().err().println(line);
            }
        };
    }
}
