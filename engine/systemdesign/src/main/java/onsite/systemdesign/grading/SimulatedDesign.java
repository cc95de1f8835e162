package onsite.systemdesign.grading;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.Invariant;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.ServiceObjective.Measure;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.RepeatedEffects;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.ResultAssumptions;
import onsite.systemdesign.routes.RouteWording;
import onsite.systemdesign.routes.UnderstoodDesign;
import onsite.systemdesign.session.DesignSession;

/// Reports what the simulator saw in the final design.
final class SimulatedDesign {
    private final DesignSession session;
    private final DesignInterview interview;
    private final CandidateDesign design;
    private final SimulationOutcome peak;
    private final ResultAssumptions assumptions;

    /// The most serious come first.
    private final List<DesignFinding> findings = new ArrayList<>();

    private final List<DeepDiveQuestion> failedDives = new ArrayList<>();

    private SimulatedDesign(DesignSession session, CandidateDesign design, SimulationOutcome peak) {
        this.session = session;
        this.design = design;
        this.peak = peak;
        interview = session.interview();
        assumptions = session.review().assumptions().orElseThrow();
        // Without a required path, the numbers describe a system that doesn't do the work.
        design.broken()
                .ifPresentOrElse(
                        need -> findings.add(missing("Required path", need).atMost(Grade.NO)), this::addRuns);
        addRisks();
        addReading();
    }

    /// Empty unless the final design was simulated.
    static Optional<SimulatedDesign> of(DesignSession over) {
        return over.design()
                .drawn((_, _) -> {})
                .flatMap(design -> over.measuredPeak().map(peak -> new SimulatedDesign(over, design, peak)));
    }

    List<DesignFinding> findings() {
        return List.copyOf(findings);
    }

    boolean works() {
        return findings.stream().noneMatch(DesignFinding::isFatal);
    }

    /// A fatal failure comes first, and a confirmed one comes before one that's assumed.
    Optional<DesignFinding> worstFailure() {
        Stream<DesignFinding> confirmed = findings.stream().filter(each -> each.isFatal() && !each.isAssumed());
        Stream<DesignFinding> fatal = findings.stream().filter(DesignFinding::isFatal);
        Stream<DesignFinding> own = findings.stream().filter(each -> !each.isAssumed());
        return Stream.of(confirmed, fatal, own, findings.stream())
                .flatMap(it -> it)
                .filter(each -> each.failure().isPresent())
                .findFirst();
    }

    Optional<DeepDiveQuestion> failedDive() {
        return failedDives.stream().findFirst();
    }

    boolean ranMainFaults() {
        return interview.faults().stream().allMatch(dive -> outcome(dive).isPresent());
    }

    boolean isSuccessAssumed() {
        return !assumptions.ofSuccess().isEmpty();
    }

    List<String> headline() {
        Optional<DesignFinding> worst = worstFailure();
        String sentence = worst.flatMap(DesignFinding::failure).orElseGet(this::success);
        boolean isAssumed = worst.map(DesignFinding::isAssumed).orElseGet(this::isSuccessAssumed);
        if (!isAssumed) {
            return List.of(sentence);
        }
        String hedge = worst.isPresent()
                ? "But Onsite had to assume some things, so that may not be true of your design."
                : "That result depends on Onsite's assumptions.";
        return List.of(sentence, hedge);
    }

    private String success() {
        List<DeepDiveQuestion> run = FinalMeasurement.faults(session).stream()
                .filter(dive -> outcome(dive).isPresent())
                .toList();
        long survived = run.stream()
                .filter(dive -> survives(dive, outcome(dive).orElseThrow()))
                .count();
        String handled = "Your design handled the peak load";
        if (run.isEmpty()) {
            return handled + ", but wasn't tested with a fault.";
        }
        if (survived < run.size()) {
            return handled
                    + " and survived %d of the %s that you ran."
                            .formatted(survived, HumanFormat.count(run.size(), "fault"));
        }
        return handled + " and survived %s.".formatted(HumanFormat.count(run.size(), "fault"));
    }

    private void addRuns() {
        findings.add(peak());
        repeats().ifPresent(findings::add);
        design.unmet(RequestPathRequirement.PEAK)
                .filter(need -> !RepeatedEffectCheck.isAboutRepeats(need))
                .ifPresent(need -> findings.add(missing("Requirement", need)));
        if (!peak.overloaded()) {
            FinalMeasurement.faults(session).forEach(this::addFault);
            lostMachine().ifPresent(findings::add);
        }
        findings.add(cost());
    }

    private DesignFinding missing(String name, RequestPathRequirement need) {
        String text = "As Onsite read your drawing, it misses a requirement: %s.".formatted(need.says());
        return DesignFinding.of(name, "Missing", text, ofUnmet(need))
                .failing(need.missing().map(SimulatedDesign::asRead).orElse(text));
    }

    private List<String> ofUnmet(RequestPathRequirement need) {
        return RepeatedEffectCheck.isAboutRepeats(need)
                ? assumptions.ofRepeatedEffect()
                : assumptions.ofMissingPath(need.machines().isPresent());
    }

    private static String asRead(String claim) {
        boolean startsWithAcronym = claim.matches("[A-Z]{2}.*");
        return "As Onsite read your drawing, "
                + (startsWithAcronym ? claim : Character.toLowerCase(claim.charAt(0)) + claim.substring(1));
    }

    private DesignFinding peak() {
        String name = "Peak load";
        String text =
                "At %s requests a second, %s failed, and the p99 was %s. %s maxes out first, at %s requests a second."
                        .formatted(
                                MetricFormat.count(peak.load()),
                                MetricFormat.share(peak.errors()).toLowerCase(Locale.ROOT),
                                MetricFormat.time(peak.latency()),
                                MetricFormat.label(peak.bottleneck()),
                                MetricFormat.count(peak.capacity()));
        if (peak.overloaded()) {
            return DesignFinding.of(name, "Overloaded", text, assumptions.ofFailedRun(peak))
                    .failing("Your design couldn't handle the peak load.")
                    .atMost(Grade.NO);
        }
        List<String> missed = Stream.of(Measure.ERRORS, Measure.LATENCY, Measure.FRESHNESS)
                .filter(measure -> !peak.meets(interview.objectives(), measure, session.scale()))
                .map(measure -> switch (measure) {
                    case ERRORS -> "errors";
                    case LATENCY -> "latency";
                    case FRESHNESS -> "finishing background work";
                    case COST -> "cost";
                })
                .toList();
        if (missed.isEmpty() && peak.capacity() >= peak.load()) {
            return DesignFinding.of(name, "Handled", text, assumptions.ofSuccess());
        }
        String failure = missed.isEmpty()
                ? "Your design fell behind at peak load."
                : "At peak load, your design missed its target for %s.".formatted(String.join(" and ", missed));
        return DesignFinding.of(name, "Missed a target", text + " " + failure, assumptions.ofFailedRun(peak))
                .failing(failure);
    }

    private Optional<DesignFinding> repeats() {
        return new RepeatedEffectCheck(session, design, assumptions).finding();
    }

    private Optional<SimulationOutcome> outcome(DeepDiveQuestion dive) {
        return Optional.ofNullable(session.measured().get(dive.id()));
    }

    private Optional<RequestPathRequirement> unmet(DeepDiveQuestion dive) {
        return design.unmet(dive.id())
                .or(() -> RepeatedEffects.unkeyedRetry(design.architecture(), interview)
                        .filter(need -> need.costs().equals(Optional.of(dive.id()))));
    }

    private boolean survives(DeepDiveQuestion dive, SimulationOutcome outcome) {
        return unmet(dive).isEmpty() && outcome.survives(interview.objectives(dive), session.scale());
    }

    /// Only the main faults count as failures, because the reference design may fail the others, too.
    private void addFault(DeepDiveQuestion dive) {
        boolean isMain = interview.faults().contains(dive);
        String when = session.fitted(dive).happened();
        Optional<SimulationOutcome> measured = outcome(dive);
        if (measured.isEmpty()) {
            if (isMain) {
                findings.add(DesignFinding.of(
                        "Fault", "Not run", "No run shows what happened when %s.".formatted(when), List.of()));
            }
            return;
        }
        SimulationOutcome outcome = measured.get();
        String text = "When %s, %s."
                .formatted(when, MetricFormat.clause(dive, outcome, interview.objectives(dive), session.scale()));
        if (survives(dive, outcome)) {
            boolean wasFixed = session.runs()
                    .first(dive)
                    .filter(run -> session.results().failed(dive, run))
                    .isPresent();
            findings.add(DesignFinding.of(
                    "Fault",
                    "Survived",
                    text + (wasFixed ? " The first run had failed." : ""),
                    assumptions.ofSuccess()));
            return;
        }
        DesignFinding failed =
                unmet(dive).map(need -> unmetIn(when, need)).orElseGet(() -> failedRun(dive, outcome, text));
        findings.add(
                isMain
                        ? failed.atMost(Grade.YES)
                        : DesignFinding.of("Extra fault", failed.value(), failed.text(), failed.assumptions()));
        if (isMain) {
            failedDives.add(dive);
        }
    }

    private DesignFinding unmetIn(String when, RequestPathRequirement need) {
        DesignFinding missing = missing("Fault", need);
        List<String> assumed = RepeatedEffectCheck.isAboutRepeats(need)
                ? repeats().orElseThrow().assumptions()
                : missing.assumptions();
        return DesignFinding.of("Fault", "Failed", "%s That mattered when %s.".formatted(missing.text(), when), assumed)
                .failing(missing.failure().orElseThrow());
    }

    private DesignFinding failedRun(DeepDiveQuestion dive, SimulationOutcome outcome, String text) {
        Stream<String> ofRepeats =
                repeats().filter(_ -> outcome.twice() > 0).stream().flatMap(it -> it.assumptions().stream());
        List<String> assumed = Stream.concat(assumptions.ofFailedFault(dive, outcome).stream(), ofRepeats)
                .distinct()
                .toList();
        boolean isOnlySlow = outcome.twice() == 0
                && outcome.meets(interview.objectives(dive), Measure.ERRORS, session.scale())
                && outcome.meets(interview.objectives(dive), Measure.FRESHNESS, session.scale());
        String verdict = isOnlySlow ? "Your design was too slow when %s." : "Your design failed when %s.";
        return DesignFinding.of("Fault", isOnlySlow ? "Too slow" : "Failed", text, assumed)
                .failing(verdict.formatted(session.fitted(dive).happened()));
    }

    private Optional<DesignFinding> lostMachine() {
        String name = "Losing a machine";
        return session.measured().entrySet().stream()
                .filter(run -> run.getKey().startsWith(DesignSimulator.MACHINE))
                .findFirst()
                .map(run -> {
                    String lost = run.getKey().substring(DesignSimulator.MACHINE.length());
                    String part = MetricFormat.label(lost);
                    String text = "When %s lost a machine, %s."
                            .formatted(
                                    part, MetricFormat.clause(run.getValue(), interview.objectives(), session.scale()));
                    return DesignFinding.of(name, "Failed", text, assumptions.ofLostMachine(lost, run.getValue()))
                            .failing(text);
                })
                .or(() -> Optional.of(DesignFinding.of(
                        name,
                        "Survived",
                        "Your design keeps working if any one machine goes down.",
                        assumptions.ofSuccess())));
    }

    private DesignFinding cost() {
        boolean hasBudget = Double.isFinite(session.budget());
        String budget = MetricFormat.dollars(session.budget());
        String cost = MetricFormat.dollars(design.cost()) + " a month";
        if (design.cost() <= session.budget()) {
            return DesignFinding.of(
                    "Cost",
                    cost,
                    hasBudget ? "That's within your budget of %s.".formatted(budget) : "",
                    assumptions.ofSuccess());
        }
        return DesignFinding.of("Cost", cost, "That's over your budget of %s.".formatted(budget), assumptions.ofCost())
                .failing("Your design costs %s, and your budget is %s.".formatted(cost, budget));
    }

    private void addRisks() {
        List<String> assumed = new ArrayList<>(assumptions.ofRoutes());
        assumed.add("A rule found this, and used defaults for whatever the drawing leaves open.");
        for (Invariant invariant : session.invariants()) {
            invariant
                    .risk(session)
                    .ifPresent(risk -> findings.add(DesignFinding.of("Risk", invariant.name(), risk, assumed)));
        }
    }

    /// What was simulated besides the drawing, which the timeline doesn't show. A guessed route isn't theirs, so it's
    /// left out.
    private void addReading() {
        UnderstoodDesign understood = assumptions.understood();
        String routes = new RouteWording(understood, session.scale())
                .routes().entrySet().stream()
                        .filter(route -> route.getKey().stream().noneMatch(assumptions.guessedRoutes()::contains))
                        .map(Map.Entry::getValue)
                        .collect(Collectors.joining(" "));
        if (!routes.isEmpty()) {
            findings.add(DesignFinding.of("Routes, as read back to you", "", routes, List.of()));
        }
        String settings = understood.decisions().stream()
                .filter(each -> !assumptions.notes().contains(each))
                .map(Decision::sentence)
                .collect(Collectors.joining(" "));
        if (!settings.isEmpty()) {
            findings.add(DesignFinding.of("Confirmed settings", "", settings, List.of()));
        }
    }
}
