package onsite.app.study.lessons;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.drawing.ThroughputChart;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlValue;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.ScheduledChange;
import onsite.simulation.run.PhaseReport;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.estimates.UnitCalculator;

/// A `simulate` block: a design, and what the lesson says about its run.
///
/// @param text the design, with the block's changes
/// @param from the start of the time that's measured, in seconds
/// @param expected the first is what the reader predicts
public record SimulationClaim(
        int line,
        Optional<String> ask,
        Path file,
        String text,
        Architecture design,
        double from,
        double to,
        List<Measurement> expected)
        implements LessonBlock.Claim {
    /// The most calls that a run may make before retries, so that the reader waits only for a second or two.
    private static final double CALLS_MAX = 3e6;

    private record Written(
            String design, Optional<YamlValue> with, Optional<String> during, Optional<String> ask, YamlValue expect) {}

    /// @param page the lesson's file, relative to `content`
    /// @throws IllegalArgumentException with a sentence for the author
    static Optional<LessonBlock> read(String block, int line, Path content, Path page, ErrorSink mistakes) {
        return new YamlBinder(mistakes).read(block, Written.class).flatMap(written -> {
            Path beside = content.resolve(page).resolveSibling(written.design);
            Path file = beside.toFile().exists() ? beside : content.resolve(written.design);
            String text = DiagramEditor.patched(text(content, file), block, "with");
            return ArchitectureFile.read(text, (_, sentence) -> mistakes.at(0, written.design + ": " + sentence))
                    .flatMap(design -> of(written, line, file, text, design));
        });
    }

    private static String text(Path content, Path file) {
        String name = content.relativize(file).toString();
        try {
            return UntrustedFolder.open(content).read(name);
        } catch (UnreadableFileException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
    }

    private static Optional<LessonBlock> of(Written written, int line, Path file, String text, Architecture design) {
        if (OfferedLoad.of(design).total() * (design.warmup() + design.duration()) * design.slice() > CALLS_MAX) {
            throw new IllegalArgumentException("this run makes over 3 million calls: shorten it, or add a slice");
        }
        List<Double> during = written.during
                .map(times -> List.of(times.split(" to ", -1)).stream()
                        .map(SimulationClaim::seconds)
                        .toList())
                .orElse(List.of(0.0, design.duration()));
        // The simulator measures in 60 windows.
        if (during.size() != 2
                || during.getLast() - during.getFirst() < design.duration() / 60
                || during.getLast() > design.duration()) {
            throw new IllegalArgumentException("during must be a part of the run, such as 60s to 120s");
        }
        List<Measurement> expected = new ArrayList<>();
        written.expect
                .entries()
                .orElse(Map.of())
                .forEach((name, value) -> value.text()
                        .flatMap(limit -> value.built(() -> Measurement.of(name, limit, design)))
                        .ifPresent(expected::add));
        return expected.isEmpty()
                ? Optional.empty()
                : Optional.of(new SimulationClaim(
                        line, written.ask, file, text, design, during.getFirst(), during.getLast(), expected));
    }

    private static double seconds(String text) {
        return UnitCalculator.calculate(text, Map.of()).inBaseUnits();
    }

    public DesignCanvas canvas() {
        return DesignCanvas.of(text, "", Map.of());
    }

    /// Runs the design.
    ///
    /// @return a sentence for each expectation that it doesn't meet
    List<String> mistakes(long seed) {
        SimulationResult run = Simulation.run(design.withSeed(seed));
        if (run.stopped()) {
            return List.of("the run stops early, because over a million requests are waiting");
        }
        PhaseReport measured = run.between(from, to);
        return expected.stream()
                .filter(each -> !each.holds(measured))
                .map(each -> "%s is %s with seed %d, not %s"
                        .formatted(each.name(), each.in(measured), seed, each.expected()))
                .toList();
    }

    ClaimResult run() {
        SimulationResult run = Simulation.run(design);
        PhaseReport measured = run.stopped() ? run.whole() : run.between(from, to);
        var busy = new HashMap<String, Double>();
        measured.components().forEach((name, part) -> busy.put(name, part.utilization()));
        List<PhaseReport> timeline = run.timeline();
        List<ClaimResult.Fact> facts = expected.stream()
                .map(each -> new ClaimResult.Fact(each.label(), each.in(measured)))
                .toList();
        ThroughputChart chart = ThroughputChart.of(
                run.phases().getFirst().all().sent(),
                timeline.stream().map(part -> part.all().throughput()).toList(),
                timeline.stream().map(part -> part.to() - part.from()).toList(),
                design.events().stream().mapToDouble(ScheduledChange::at).min().orElse(-1));
        Measurement asked = expected.getFirst();
        return new ClaimResult.Simulated(
                facts,
                chart,
                DesignCanvas.of(text, "", busy),
                asked.measure().applyAsDouble(measured),
                asked.expected());
    }
}
