package onsite.app.exercises.systemdesign;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import onsite.app.platform.command.InputFile;
import onsite.app.platform.terminal.BadInputException;
import onsite.app.platform.terminal.ExitCode;
import onsite.app.platform.terminal.ProgressLine;
import onsite.app.platform.terminal.Terminal;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.SizeLimit;
import onsite.app.platform.text.TextFileDecoder;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.simulation.advice.SuggestedFix;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "simulate",
        description = {
            "Simulates an architecture under load.",
            "docs/designs.md shows the format, and content/failures has examples."
        })
public final class SimulateCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(paramLabel = "FILE", description = "an architecture in YAML")
    private Path file = Path.of("");

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    @Option(names = "--explain", description = "look for a small change that would meet the objective")
    private boolean explain;

    public SimulateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws JsonProcessingException {
        Architecture architecture = architecture();
        SimulationResult run;
        Optional<SuggestedFix> remedy = Optional.empty();
        try (var progress = new ProgressLine(terminal)) {
            progress.detail("simulating");
            run = Simulation.run(architecture);
            if (explain && !run.meetsObjectives()) {
                progress.detail("trying changes");
                remedy = SuggestedFix.find(run);
            }
        }
        if (json) {
            terminal.out().println(Json.MAPPER.writeValueAsString(SimulationJson.of(run, remedy)));
        } else {
            SimulationTerminalFormatter.of(run, terminal.paint()).forEach(terminal.out()::println);
            if (explain && !run.meetsObjectives()) {
                terminal.out().println();
                SimulationTerminalFormatter.of(architecture, remedy).forEach(terminal.out()::println);
            }
        }
        return run.meetsObjectives() || !SimulationResultSentences.hasObjective(run.architecture())
                ? ExitCode.DONE
                : ExitCode.NOT_ACCEPTED;
    }

    private Architecture architecture() {
        var diagnostics = new Diagnostics();
        if (!Files.exists(file)) {
            throw new BadInputException(file + ": there is no such file");
        }
        var limit = new SizeLimit(1, "a design", "Is it the right file?");
        String text = TextFileDecoder.decode(InputFile.read(file, limit));
        var architecture = ArchitectureFile.read(text, diagnostics.in(file));
        if (architecture.isPresent()) {
            return architecture.get();
        }
        throw new BadInputException(
                diagnostics.all().stream().map(Diagnostic::toString).collect(Collectors.joining("\n")));
    }
}
