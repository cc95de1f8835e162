package onsite.app.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import onsite.app.command.Surroundings;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.app.terminal.ProgressLine;
import onsite.app.terminal.Terminal;
import onsite.exercise.Language;
import onsite.labs.maelstrom.Maelstrom;
import onsite.labs.maelstrom.NodeCommand;
import onsite.labs.maelstrom.RunReport;
import onsite.labs.maelstrom.RunSettings;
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
    private static final int UNKNOWN = Exit.BAD_INPUT;

    private final Surroundings surroundings;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "WORKLOAD",
            hideParamSyntax = true,
            description = "echo, unique-ids, broadcast, g-set, g-counter, pn-counter, kafka, lin-kv or txn-rw-register")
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

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    public MaelstromCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> typed = spec.commandLine().getParseResult().expandedArgs();
        int passed = typed.contains("--") ? typed.size() - typed.indexOf("--") - 1 : 0;
        RunSettings settings = options.settings(workload(words.subList(0, words.size() - passed)));
        RunReport report = run(command(words.subList(words.size() - passed, words.size())), settings);
        var printed = new MaelstromReport(settings, report);
        if (json) {
            surroundings.terminal().out().println(printed.json());
        } else {
            printed.print(surroundings.terminal());
        }
        return switch (report.conclusion().validity()) {
            case VALID -> Exit.DONE;
            case INVALID -> Exit.NOT_ACCEPTED;
            case UNKNOWN -> UNKNOWN;
        };
    }

    /// @param own the positional arguments before `--`
    private String workload(List<String> own) {
        int expected = workload == null ? 1 : 0;
        if (own.size() > expected) {
            throw new BadInput(
                    "%s isn't an option. Put arguments for your node after --.".formatted(own.get(expected)));
        }
        if (own.size() < expected) {
            throw new BadInput("Name a workload, such as: ./onsite lab run echo --bin " + bin);
        }
        return workload == null ? own.getFirst() : workload;
    }

    private NodeCommand command(List<String> arguments) {
        try {
            return NodeCommand.of(bin, arguments, Path.of("").toAbsolutePath());
        } catch (IllegalArgumentException e) {
            throw new BadInput(String.valueOf(e.getMessage()), e);
        }
    }

    private RunReport run(NodeCommand command, RunSettings settings) throws IOException, InterruptedException {
        Terminal terminal = surroundings.terminal();
        // Nodes bring their own runtime, and the program runner for Python starts fastest.
        try (SharedWorkshop shared = surroundings.workshopForOneIn(Language.PYTHON);
                var progress = new ProgressLine(terminal)) {
            return Maelstrom.run(shared.workshop(), command, settings, new Random(), progress::detail);
        }
    }
}
