package onsite.app.exercises.linearizability;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TextLayout;
import onsite.linearizability.Linearizability;
import onsite.linearizability.LinearizabilityResult;
import onsite.linearizability.Operation;
import onsite.linearizability.SearchBudget;
import onsite.linearizability.SequentialModel;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "check",
        description = {
            "Checks whether the results that concurrent clients got are linearizable.",
            "Exits with 0 if they are, 1 if they aren't, and 2 if it can't tell in time or can't"
                    + " read the file. docs/histories shows the format, with examples."
        })
public final class HistoryCheckCommand implements Callable<Integer> {
    /// Limit on the states that one search memoizes: 150 to 300 MB.
    private static final int STATES_MAX = 1_000_000;

    /// The same code as for bad usage: either way, there's no result.
    private static final int UNDECIDED = ExitCode.BAD_INPUT;

    private final Terminal terminal;
    private final Clock clock;

    @Option(
            names = "--model",
            required = true,
            paramLabel = "MODEL",
            description = "register, cas-register, kv, queue, set or counter")
    private String model = "";

    @Option(names = "--seconds", paramLabel = "N", description = "give up after this time (default: 60)")
    private int seconds = 60;

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    @Parameters(paramLabel = "FILE", description = "a history, as JSON lines")
    private Path file = Path.of("");

    public HistoryCheckCommand(Terminal terminal, Clock clock) {
        this.terminal = terminal;
        this.clock = clock;
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record Report(
            String result,
            int operations,
            @Nullable String reason,
            @Nullable List<OperationReport> proof) {}

    /// @param endLine null if the operation never ended
    private record OperationReport(
            int process,
            String f,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String key,
            @Nullable Object value,
            @Nullable Object result,
            int line,
            @Nullable Integer endLine) {}

    @Override
    public Integer call() {
        SequentialModel<?> chosen = Optional.ofNullable(SequentialModel.byName().get(model))
                .orElseThrow(() -> new BadInputException("There is no model %s. Use one of: %s."
                        .formatted(
                                model,
                                String.join(
                                        ", ",
                                        new TreeSet<>(SequentialModel.byName().keySet())))));
        if (seconds < 1) {
            throw new BadInputException("--seconds must be at least 1.");
        }
        HistoryFileReader.Content content = HistoryFileReader.read(file, chosen);
        Instant end = clock.instant().plusSeconds(seconds);
        var budget = new SearchBudget(STATES_MAX, () -> clock.instant().isAfter(end));
        LinearizabilityResult result = Linearizability.check(content.history(), chosen, budget);
        if (json) {
            terminal.out()
                    .println(Json.MAPPER.valueToTree(report(result, content)).toString());
        } else {
            print(result, chosen, content);
        }
        return switch (result) {
            case LinearizabilityResult.Linearizable _ -> ExitCode.DONE;
            case LinearizabilityResult.Violation _ -> ExitCode.NOT_ACCEPTED;
            case LinearizabilityResult.Undecided _ -> UNDECIDED;
        };
    }

    private static Report report(LinearizabilityResult result, HistoryFileReader.Content content) {
        int operations = content.history().operations().size();
        return switch (result) {
            case LinearizabilityResult.Linearizable _ -> new Report("linearizable", operations, null, null);
            case LinearizabilityResult.Undecided _ -> new Report("undecided", operations, null, null);
            case LinearizabilityResult.Violation violation ->
                new Report(
                        "violation",
                        operations,
                        violation.reason(),
                        violation.proof().stream()
                                .map(each -> report(each, content.lines()))
                                .toList());
        };
    }

    private static OperationReport report(Operation operation, List<Integer> lines) {
        return new OperationReport(
                operation.process(),
                operation.function(),
                operation.key(),
                operation.argument(),
                operation.result(),
                lines.get(operation.call()),
                operation.finished() ? lines.get(operation.end()) : null);
    }

    private void print(LinearizabilityResult result, SequentialModel<?> chosen, HistoryFileReader.Content content) {
        int operations = content.history().operations().size();
        switch (result) {
            case LinearizabilityResult.Linearizable _ ->
                terminal.out()
                        .println("%s: an order of all %s operations explains every result."
                                .formatted(terminal.paint().good("Linearizable"), operations));
            case LinearizabilityResult.Undecided _ -> {
                terminal.out()
                        .println(terminal.paint().warning("Undecided")
                                + ": there are too many possible orders to try them all.");
                terminal.out().println("Record a shorter history, or use fewer clients.");
            }
            case LinearizabilityResult.Violation violation -> {
                terminal.out().println(terminal.paint().bad("Not linearizable"));
                TextLayout.wrapped(violation.reason(), Terminal.WIDTH).forEach(terminal.out()::println);
                terminal.out().println();
                OperationTimeline.of(chosen, content.lines(), violation.proof()).forEach(terminal.out()::println);
            }
        }
    }
}
