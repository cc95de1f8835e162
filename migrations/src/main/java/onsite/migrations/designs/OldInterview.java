package onsite.migrations.designs;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import onsite.catalog.yaml.ErrorSink;
import onsite.exercise.interview.Level;
import onsite.migrations.designs.DesignEvents.Event;
import onsite.migrations.estimates.EstimateReading;
import onsite.migrations.json.Fields;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.Invariant;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.ScaleRandomizer;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.EstimateGrader;
import onsite.systemdesign.estimates.RequiredEstimates;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.FallbackFaultTarget;
import onsite.systemdesign.faults.FaultFactory;
import onsite.systemdesign.faults.SimulationOutcome;

/// The state of an interview from before format 228. [Replay] writes it, and [OldGrader] reads it.
final class OldInterview {
    private static final double PETABYTE = 1e15;

    /// The candidate's questions and estimates when they began to draw.
    record Snapshot(Set<String> asked, Map<String, String> estimates, Instant at) {}

    final Set<String> asked = new HashSet<>();
    final Map<String, String> estimates = new HashMap<>();
    final Map<String, SimulationOutcome> measured = new TreeMap<>();
    final List<Instant> countedHelp = new ArrayList<>();
    Optional<Snapshot> frozen = Optional.empty();
    String drawing;
    Instant latest;
    boolean isRehearsal;

    /// As they were stored at the end; empty if there was no measurement.
    String points = "";

    private final DesignInterview interview;
    private final Event begin;
    private final Level level;
    private final ScaleParameters scale;
    private final Quiz quiz;
    private final Runs runs = new Runs();

    OldInterview(DesignInterview interview, Event begin) {
        this.interview = interview;
        this.begin = begin;
        level = Level.of(begin.text("level")).orElse(Level.SENIOR);
        scale = interview.scale(level).with(ScaleRandomizer.read(begin.text("numbers")));
        List<String> questions = needsReader() ? List.of() : Fields.split(begin.text("walkthrough"));
        quiz = new Quiz(interview.walkthrough().stream()
                .filter(it -> questions.contains(it.id()))
                .toList());
        drawing = DiagramLayout.without(begin.text("drawing"));
        latest = began();
    }

    /// From format 226 on.
    boolean needsReader() {
        return begin.has("reader");
    }

    /// In format 227, hints cost points, the interviewer asked about invariants, and an estimate could be in words.
    boolean converses() {
        return begin.has("conversation");
    }

    /// Whether arrows were read by the conventions, and a fault named the parts that it hit.
    boolean interpretsDrawings() {
        return converses() || isRepair();
    }

    boolean isRepair() {
        return begin.has("drawing");
    }

    boolean isRehearsal() {
        return isRehearsal;
    }

    DesignInterview interview() {
        return interview;
    }

    Level level() {
        return level;
    }

    ScaleParameters scale() {
        return scale;
    }

    Quiz walkthrough() {
        return quiz;
    }

    Runs runs() {
        return runs;
    }

    String drawing() {
        return drawing;
    }

    Instant began() {
        return begin.entry().at();
    }

    Instant latest() {
        return latest;
    }

    Duration used(Instant until) {
        return Duration.between(began(), until);
    }

    double budget() {
        return interview.objectives().cost().map(it -> it.limit(scale)).orElse(Double.POSITIVE_INFINITY);
    }

    List<Instant> hints() {
        return converses() ? countedHelp : List.of();
    }

    Map<String, SimulationOutcome> measured() {
        return measured;
    }

    Optional<SimulationOutcome> measuredPeak() {
        return Optional.ofNullable(measured.get(DesignSimulator.PEAK));
    }

    boolean failed(DeepDiveQuestion dive, DiveRun run) {
        return !run.unmet().isEmpty() || !run.outcome().survives(interview.objectives(dive), scale);
    }

    /// Whether the design didn't survive the latest run of a deep dive.
    boolean failed(DeepDiveQuestion dive) {
        return runs.last(dive).filter(run -> failed(dive, run)).isPresent();
    }

    /// Empty if the drawing is invalid.
    Optional<CandidateDesign> drawn(ErrorSink mistakes) {
        return new LiteralDrawings(interview, scale).read(drawing, interpretsDrawings(), mistakes);
    }

    boolean hasDrawn() {
        return DiagramShapeExtractor.of(drawing)
                .map(shapes -> !shapes.isEmpty())
                .orElse(true);
    }

    private static DeepDiveQuestion withoutCache(DeepDiveQuestion dive, String part) {
        return new DeepDiveQuestion(
                dive.id(),
                dive.levels(),
                "You have no cache, so %s does that job. It loses a machine. What happens?".formatted(part),
                Optional.of(part + " lost a machine"),
                dive.after(),
                dive.predict(),
                dive.event(),
                List.of(),
                Optional.of("{result} What would you change?"),
                Optional.empty(),
                "Without a cache, %s has to handle every request with one fewer machine.".formatted(part));
    }

    /// Rewords a deep dive to match the design.
    DeepDiveQuestion fitted(DeepDiveQuestion dive) {
        return dive.event()
                .filter(FaultFactory::killsCaches)
                .flatMap(_ -> drawn((_, _) -> {}))
                .flatMap(it -> FallbackFaultTarget.forCache(it.architecture()))
                .map(part -> withoutCache(dive, MetricFormat.label(part.name())))
                .or(() ->
                        interpretsDrawings() ? FaultWording.of(this, dive).map(FaultWording::fitted) : Optional.empty())
                .orElse(dive);
    }

    /// What the drawing does that endangers an invariant.
    Optional<String> risk(Invariant invariant) {
        return new LiteralDrawings(interview, scale)
                .asDrawn(drawing)
                .flatMap(design -> invariant.drawing().stream()
                        .flatMap(rule -> rule.find(design).stream())
                        .findFirst())
                .map(clause -> "In your drawing, " + clause + ".");
    }

    Snapshot counted() {
        return frozen.orElseGet(() -> new Snapshot(Set.copyOf(asked), Map.copyOf(estimates), latest));
    }

    Set<String> countedQuestions() {
        return counted().asked();
    }

    Map<String, String> countedEstimates() {
        return counted().estimates();
    }

    Instant frozenAt() {
        return counted().at();
    }

    boolean hasAsked(HiddenRequirement fact) {
        return asked.contains(fact.id());
    }

    Map<String, String> estimates() {
        return estimates;
    }

    List<EstimateGrader.Grade> grades() {
        return EstimateGrader.ofTexts(interview, scale, calculations(estimates));
    }

    RequiredEstimates groundwork(Map<String, String> texts) {
        return RequiredEstimates.of(interview, scale, calculations(texts), begin.has("groundwork"));
    }

    RequiredEstimates groundwork() {
        return groundwork(countedEstimates());
    }

    /// Whether the candidate calculated enough before drawing for the design to count.
    boolean didGroundwork() {
        return isRepair() || groundwork().isDone();
    }

    /// Before format 227, an estimate was a formula, in which `EB` could be an exabyte only in a huge one.
    private Map<String, String> calculations(Map<String, String> texts) {
        if (converses()) {
            return EstimateReading.calculations(interview, texts);
        }
        Map<String, String> formulas = new HashMap<>();
        for (Estimate estimate : interview.estimates()) {
            String text = texts.getOrDefault(estimate.id(), "");
            formulas.put(
                    estimate.id(), estimate.one().value() < PETABYTE ? text.replaceAll("(?<=\\d ?)EB\\b", "eb") : text);
        }
        return formulas;
    }
}
