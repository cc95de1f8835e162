package onsite.app.exercises.systemdesign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.drawing.WhiteboardView;
import onsite.app.platform.web.PageDraft;
import onsite.simulation.advice.Bottleneck;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.RequestKind;
import onsite.simulation.run.ResponseStats;
import onsite.simulation.run.SimulationResult;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.faults.SimulationRemarks;

/// The view model of the simulator page.
///
/// @param design empty if the text has errors
/// @param result empty before a run
/// @param busy each component's utilization in the last run of this design
/// @param changed whether the text differs from the default, and wasn't drawn on the board
/// @param examples typical failures
public record SimulatorView(
        Sheet sheet,
        String text,
        List<String> mistakes,
        Optional<Architecture> design,
        Optional<Result> result,
        Map<String, Double> busy,
        boolean changed,
        List<Example> examples) {

    /// One of the drawings that the simulator keeps.
    ///
    /// @param example empty for the first design
    /// @param address of the page that shows it
    /// @param starter its text before any edit
    /// @param posted the text of the form that this page answers
    /// @param isSent whether another page has sent the design, which then replaces the draft
    public record Sheet(
            String example, String address, String starter, PageDraft draft, Optional<String> posted, boolean isSent) {}

    /// @param about the first line of its file
    public record Example(String name, String about) {}

    /// @param summary explains the headline
    /// @param measurements the other findings
    /// @param busy each component's utilization in the worst phase of the run
    /// @param advice empty unless it was requested
    public record Result(
            boolean met,
            String headline,
            List<String> summary,
            List<String> measurements,
            Map<String, Double> busy,
            Optional<Advice> advice) {

        static Result of(SimulationResult run, Optional<Advice> advice) {
            Bottleneck bottleneck = Bottleneck.of(run);
            var busy = new HashMap<String, Double>();
            bottleneck.phase().components().forEach((name, visits) -> busy.put(name, visits.utilization()));
            var findings = new ArrayList<>(SimulationResultSentences.of(run, bottleneck));
            ResponseStats all = run.whole().all();
            if (run.meetsObjectives()) {
                findings.addFirst("In %s, it served %s with a p99 of %s."
                        .formatted(
                                SimulationUnitFormat.time(run.architecture().duration()),
                                SimulationUnitFormat.rate(all.throughput()),
                                SimulationUnitFormat.time(all.latency(99).value())));
            }
            double arrivals = bottleneck.visits().arrivalRate();
            if (!run.misses().isEmpty()
                    && bottleneck.isFull()
                    && bottleneck.component().servers() > 0
                    && arrivals > bottleneck.capacity()) {
                String cause = "It gets %s, but can only serve %s."
                        .formatted(
                                SimulationUnitFormat.rate(arrivals), SimulationUnitFormat.rate(bottleneck.capacity()));
                findings.removeLast(); // the same cause, in other words
                String headline = MetricFormat.label(bottleneck.component().name()) + " can't keep up";
                return new Result(false, headline, List.of(cause), findings, busy, advice);
            }
            var summary = Stream.of(findings.getFirst(), findings.getLast())
                    .distinct()
                    .toList();
            findings.removeAll(summary);
            return new Result(
                    run.meetsObjectives(), SimulationResultSentences.verdict(run), summary, findings, busy, advice);
        }
    }

    /// @param advised the text with the changes; empty if they aren't only about servers
    public record Advice(List<String> sentences, String advised) {}

    public SimulatorView {
        mistakes = List.copyOf(mistakes);
        examples = List.copyOf(examples);
    }

    public WhiteboardView whiteboard() {
        List<String> types = design.stream()
                .flatMap(it -> it.requests().stream())
                .map(RequestKind::name)
                .toList();
        return WhiteboardView.of(
                text,
                DesignCanvas.of(text, "", busy),
                false,
                types.size() > 1 ? types : List.of(),
                this::assumptions,
                "");
    }

    private String assumptions(String name) {
        return design.map(it -> it.components().get(name))
                .map(SimulationRemarks::assumptions)
                .orElse("");
    }

    public List<String> remarks() {
        return design.map(SimulationRemarks::of).orElse(List.of());
    }

    public List<String> names() {
        return DiagramShapeExtractor.names(text);
    }

    /// Empty unless every price is known.
    public String cost() {
        return design.flatMap(Architecture::cost).map(MetricFormat::dollars).orElse("");
    }
}
