package onsite.app.exercises.systemdesign;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import onsite.app.platform.command.InputFile;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.ProgressLine;
import onsite.app.platform.text.SizeLimit;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TextFileDecoder;
import onsite.app.platform.text.TextLayout;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.simulation.advice.SuggestedFix;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.imports.DrawingImporter;
import onsite.systemdesign.imports.DrawingReader;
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
    private static final String MISSING = "Nothing was simulated, because a drawing has no load, sizes or objective. "
            + "This design file assumes 100 requests a second, one machine for each part, and 90% cache hits. "
            + "Every request follows every arrow, and waits for the answer. "
            + "Save it as design.yaml, correct these assumptions, and simulate that file.";

    private final Terminal terminal;

    @Parameters(
            paramLabel = "FILE",
            description = "an architecture in YAML, or a draw.io, Excalidraw or Mermaid drawing to convert")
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
        String text = read();
        if (DrawingReader.isDrawio(text)) {
            return printAsDesign(text);
        }
        var diagnostics = new Diagnostics();
        Optional<Architecture> design = ArchitectureFile.read(text, diagnostics.in(file));
        if (design.isPresent()) {
            return simulate(design.get());
        }
        if (DrawingReader.isDrawing(text)) {
            return printAsDesign(text);
        }
        throw new BadInputException(
                diagnostics.all().stream().map(Diagnostic::toString).collect(Collectors.joining("\n")));
    }

    private int simulate(Architecture architecture) throws JsonProcessingException {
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

    private String read() {
        if (!Files.exists(file)) {
            throw new BadInputException(file + ": there is no such file");
        }
        return TextFileDecoder.decode(InputFile.read(file, limit()));
    }

    /// A drawing's file includes its images.
    private SizeLimit limit() {
        String name = file.toString().toLowerCase(Locale.ROOT);
        if (name.matches(".*\\.(drawio|dio|xml|svg)")) {
            return new SizeLimit(
                    DrawingReader.DRAWIO_MEGABYTES_MAX, "a draw.io file", "Save the page that you need by itself.");
        }
        return new SizeLimit(name.endsWith(".excalidraw") ? 50 : 1, "a design", "Is it the right file?");
    }

    /// A drawing has no load and no sizes, so a result would only show our guesses.
    private int printAsDesign(String drawing) {
        DrawingImporter.Result imported;
        try {
            imported = DrawingImporter.into(DrawingImporter.ASSUMED_LOAD, DrawingReader.read(drawing), false);
        } catch (IllegalArgumentException e) {
            throw new BadInputException(file + ": " + e.getMessage(), e);
        }
        if (DiagramShapeExtractor.names(imported.text()).isEmpty()) {
            throw new BadInputException(
                    (file + ": this drawing only has notes, and no parts. " + imported.notice()).strip());
        }
        if (json) {
            throw new BadInputException(
                    file + ": a drawing has no load to simulate. Leave out --json to print it as a design file.");
        }
        terminal.out().print(imported.text());
        terminal.out().flush();
        String advice = (imported.notice() + " " + MISSING).strip();
        throw new BadInputException(String.join("\n", TextLayout.wrapped(advice, Terminal.WIDTH)));
    }
}
