package onsite.app.exercises.systemdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.catalog.yaml.ErrorSink;
import onsite.debrief.Tool;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.session.DesignSession;

/// Lets the coach run the final drawing, or a changed one, at the peak or under one of the interview's faults.
record SimulatorTool(DesignSession over) {

    private static final String PEAK = "peak";

    /// Empty unless the interview has a simulator.
    List<Tool> tools() {
        if (!over.isSimulated()) {
            return List.of();
        }
        String faults = faults().map(dive ->
                        "`" + dive.id() + "` (" + over.scale().fill(dive.ask()).strip() + ")")
                .collect(Collectors.joining(", "));
        return List.of(new Tool(
                "simulate",
                "simulates their final design. The input's first line is `" + PEAK + "` or a fault: " + faults
                        + ". To try a change, add the whole changed drawing below that line, in the notation of theirs.",
                this::run));
    }

    private Stream<DeepDiveQuestion> faults() {
        return over.interview().deepDives().stream().filter(dive -> dive.event().isPresent() && !dive.isGrowth());
    }

    private String run(String input) {
        String[] parts = input.split("\\R", 2);
        String name = parts[0].strip();
        String changed = parts.length == 1 ? "" : parts[1].stripTrailing();
        Optional<DeepDiveQuestion> fault =
                faults().filter(dive -> dive.id().equals(name)).findFirst();
        if (fault.isEmpty() && !name.equals(PEAK)) {
            return "This interview has no such fault.";
        }
        List<String> mistakes = new ArrayList<>();
        ErrorSink sink = (_, sentence) -> mistakes.add(sentence);
        Optional<CandidateDesign> design =
                changed.isEmpty() ? over.design().drawn(sink) : over.design().changedTo(changed, sink);
        if (design.isEmpty()) {
            return "That drawing can't run"
                    + mistakes.stream().findFirst().map(it -> ": " + it).orElse("") + ".";
        }

        String which = changed.isEmpty() ? "Your final design" : "````\n" + changed + "\n````\n\nThis drawing";
        String result = simulate(design.get(), fault);
        return which + result + " Where the drawing leaves something open, the simulator assumes it.";
    }

    private String simulate(CandidateDesign design, Optional<DeepDiveQuestion> fault) {
        // Without a required path, the numbers describe a system that doesn't do the work.
        Optional<RequestPathRequirement> broken = design.broken();
        if (broken.isPresent()) {
            return " misses a requirement: " + broken.get().says() + ".";
        }
        var simulator = new DesignSimulator(over.interview(), over.scale(), design);
        return fault.map(dive -> underFault(dive, simulator.run(dive), design.hint(fault)))
                .orElseGet(() -> atPeak(simulator.peak()));
    }

    private String underFault(DeepDiveQuestion dive, SimulationOutcome outcome, String unmet) {
        var run = new DesignSession.DiveRun(Map.of(), outcome, unmet, over.latest());
        return ", under “" + over.scale().fill(dive.ask()).strip() + "”: "
                + over.results().result(dive, run);
    }

    private static String atPeak(SimulationOutcome outcome) {
        return ", at the peak: %s requests a second arrive, and %s fail. The busiest part is %s, which maxes out at %s."
                .formatted(
                        MetricFormat.count(outcome.load()),
                        MetricFormat.share(outcome.errors()).toLowerCase(Locale.ROOT),
                        MetricFormat.label(outcome.bottleneck()),
                        MetricFormat.count(outcome.capacity()));
    }
}
