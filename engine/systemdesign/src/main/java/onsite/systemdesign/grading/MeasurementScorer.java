package onsite.systemdesign.grading;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.simulation.design.Deployment;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.ServiceObjective.Measure;
import onsite.systemdesign.drawing.ClientArrow;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.RepeatedEffects;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.DesignScorecard.Flaw;
import onsite.systemdesign.grading.DesignScorecard.Row;
import onsite.systemdesign.grading.DesignScorecard.Topic;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.DesignSession.DiveRun;
import onsite.systemdesign.session.FaultWording;

/// Scores a working design from measurements of its final version.
final class MeasurementScorer {
    static final String DIVIDE =
            "Divide the requests per second by what one machine can do. That's how many machines you need.";

    private static final String TWICE = "It did the same work twice.";

    /// Four of the five requirements are enough, because the interviewer may misunderstand one.
    private static final int QUESTIONS = 4;

    /// The highest cost that earns both cost points, as a multiple of the reference design's.
    private static final double FRUGAL = 1.5;

    private final DesignSession session;
    private final DesignInterview interview;
    private final CandidateDesign drawing;
    private final SimulationOutcome peak;

    /// Present if the results rest on a size that Onsite chose.
    private final Optional<String> unsized;

    MeasurementScorer(DesignSession session, CandidateDesign drawing) {
        this.session = session;
        this.drawing = drawing;
        interview = session.interview();
        peak = session.measuredPeak().orElseThrow();
        unsized = session.review().unsized().map(MetricFormat::label);
    }

    private boolean meets(Measure measure) {
        return peak.meets(interview.objectives(), measure, session.scale());
    }

    private boolean keepsUp() {
        return unsized.isEmpty()
                && meets(Measure.ERRORS)
                && peak.twice() == 0
                && peak.capacity() >= peak.load()
                && drawing.unmet(RequestPathRequirement.PEAK).isEmpty();
    }

    private boolean isFast() {
        return unsized.isEmpty() && meets(Measure.LATENCY) && meets(Measure.FRESHNESS);
    }

    private boolean survived(DeepDiveQuestion dive) {
        SimulationOutcome outcome = session.measured().get(dive.id());
        return outcome != null
                && unmet(dive, outcome).isEmpty()
                && outcome.survives(interview.objectives(dive), session.scale());
    }

    /// A retry without a key is left for the run to show, and named only if the run got lucky.
    private Optional<RequestPathRequirement> unmet(DeepDiveQuestion dive, SimulationOutcome outcome) {
        return drawing.unmet(dive.id())
                .or(() -> RepeatedEffects.unkeyedRetry(drawing.architecture(), interview)
                        .filter(need -> outcome.twice() == 0 && need.costs().equals(Optional.of(dive.id()))));
    }

    private String clause(SimulationOutcome outcome) {
        return MetricFormat.clause(outcome, interview.objectives(), session.scale());
    }

    private Row unsizedRow(Topic topic) {
        String measured = "You never said how many machines %s needs, so this would only measure Onsite's guess."
                .formatted(unsized.orElseThrow());
        return row(topic, 0, 2, measured, new Flaw("You didn't size your design.", measured, DIVIDE, session.latest()));
    }

    Row peak() {
        if (unsized.isPresent()) {
            return unsizedRow(Topic.PEAK);
        }
        int points = (keepsUp() ? 1 : 0) + (isFast() ? 1 : 0);
        String measured = "At %s requests a second, %s.".formatted(MetricFormat.count(peak.load()), clause(peak));
        Optional<RequestPathRequirement> unmet = drawing.unmet(RequestPathRequirement.PEAK);
        Flaw flaw = unmet.map(need -> missing(need, Optional.empty()))
                .orElse(new Flaw(
                        peak.twice() > 0 ? TWICE : "It fell behind at the busiest hour.",
                        measured,
                        peak.twice() > 0
                                ? "A call that timed out can still take effect. Retry it with an idempotency key, and never somewhere else."
                                : "The busiest part was %s.".formatted(MetricFormat.label(peak.bottleneck())),
                        session.latest()));
        return row(
                Topic.PEAK,
                points,
                2,
                measured + unmet.map(it -> " " + it.hint()).orElse(""),
                flaw);
    }

    private Flaw missing(RequestPathRequirement need, Optional<DeepDiveQuestion> dive) {
        return new Flaw(asRead(need.missing().orElse("A part is missing.")), need.hint(), "", session.latest(), dive);
    }

    /// Onsite may have missed a route that the candidate meant.
    static String asRead(String claim) {
        boolean startsWithAcronym = claim.matches("[A-Z]{2}.*");
        return "As Onsite read your drawing, "
                + (startsWithAcronym ? claim : Character.toLowerCase(claim.charAt(0)) + claim.substring(1));
    }

    Row faults() {
        List<String> sentences = new ArrayList<>();
        List<Flaw> flaws = new ArrayList<>();
        for (DeepDiveQuestion dive : interview.faults()) {
            Flaw flaw = fault(session.fitted(dive));
            sentences.add(flaw.measured());
            if (!survived(dive)) {
                flaws.add(flaw);
            }
        }
        flaws.sort(Comparator.comparing(flaw -> !isOutage(flaw)));
        int most = 2 * interview.faults().size();
        return new Row(Topic.FAULTS, most - 2 * flaws.size(), most, String.join("\n", sentences), Flaw.first(flaws));
    }

    /// Whether the design failed a fault that was run, rather than skipped.
    boolean isOutage(Flaw flaw) {
        return flaw.dive()
                .filter(dive -> session.measured().containsKey(dive.id()))
                .isPresent();
    }

    /// Describes a deep dive's result, as the flaw to report if the design failed it.
    private Flaw fault(DeepDiveQuestion dive) {
        SimulationOutcome outcome = session.measured().get(dive.id());
        if (outcome == null) {
            return new Flaw(
                    "You skipped a fault.",
                    "You never tested what happened when " + dive.happened() + ".",
                    "Run every fault before you wrap up.",
                    session.latest(),
                    Optional.of(dive));
        }
        boolean hasOtherCause = FaultWording.of(session, dive)
                .filter(it -> it.isContradictedBy(outcome))
                .isPresent();
        String advice = hasOtherCause
                ? "Nothing behind a cache was overloaded. Follow one request, and look for a part that's too small or a call that's too slow."
                : dive.strong();
        return unmet(dive, outcome)
                .map(need -> missing(need, Optional.of(dive)))
                .orElse(new Flaw(
                        hasOtherCause
                                ? "It missed its objective when " + dive.happened() + "."
                                : headline(dive, outcome),
                        "When %s, %s."
                                .formatted(
                                        dive.happened(),
                                        MetricFormat.clause(
                                                dive, outcome, interview.objectives(dive), session.scale())),
                        advice,
                        session.runs().first(dive).map(DiveRun::at).orElse(session.latest()),
                        Optional.of(dive)));
    }

    /// A deep dive's own headline describes an outage, so a design that was only slow gets a different one.
    private String headline(DeepDiveQuestion dive, SimulationOutcome outcome) {
        if (outcome.twice() > 0) {
            return TWICE;
        }
        if (session.runs()
                .first(dive)
                .filter(run -> !session.results().failed(dive, run))
                .isPresent()) {
            return "It held when " + dive.happened() + ", but your final design doesn't.";
        }
        boolean isOnlySlow = outcome.meets(interview.objectives(), Measure.ERRORS, session.scale())
                && outcome.meets(interview.objectives(dive), Measure.FRESHNESS, session.scale());
        return isOnlySlow
                ? "It was too slow when " + dive.happened() + "."
                : dive.headline().orElse("It failed when " + dive.happened() + ".");
    }

    Row machines() {
        if (unsized.isPresent()) {
            return unsizedRow(Topic.MACHINES);
        }
        Optional<Flaw> flaw = session.measured().entrySet().stream()
                .filter(each -> each.getKey().startsWith(DesignSimulator.MACHINE))
                .findFirst()
                .map(each -> {
                    String name = each.getKey().substring(DesignSimulator.MACHINE.length());
                    String part = MetricFormat.label(name);
                    boolean isCluster = Optional.ofNullable(
                                    drawing.architecture().components().get(name))
                            .filter(it -> it.deployment() instanceof Deployment.Cluster)
                            .isPresent();
                    return new Flaw(
                            "It can't survive losing a machine.",
                            "When %s lost a machine, %s.".formatted(part, clause(each.getValue())),
                            isCluster
                                    ? "Give %s one more replica.".formatted(part)
                                    : "Give %s one more machine.".formatted(part),
                            session.latest());
                });
        return new Row(
                Topic.MACHINES,
                flaw.isPresent() ? 0 : 2,
                2,
                flaw.map(Flaw::measured).orElse("It keeps working if any one machine goes down."),
                flaw);
    }

    Row cost() {
        if (unsized.isPresent()) {
            return unsizedRow(Topic.COST);
        }
        double ours = ReferenceDesign.of(interview, session.scale()).drawing().cost();
        boolean affordable = drawing.cost() <= session.budget();
        int points = (affordable ? 1 : 0) + (drawing.cost() <= FRUGAL * ours ? 1 : 0);
        String measured = "It costs %s a month. You have %s, and our own design costs %s."
                        .formatted(
                                MetricFormat.dollars(drawing.cost()),
                                MetricFormat.dollars(session.budget()),
                                MetricFormat.dollars(ours))
                + upgrades();
        List<String> idle = drawing.idle().stream()
                .filter(name -> !isUsedByClients(name))
                .map(MetricFormat::label)
                .toList();
        if (!idle.isEmpty()) {
            String useless = measured + " No request uses %s.".formatted(String.join(" or ", idle));
            Flaw flaw = new Flaw(
                    "You drew a part that does nothing.",
                    useless,
                    "Connect each part to what it needs, or remove it.",
                    session.latest());
            return row(Topic.COST, Math.max(0, points - 1), 2, useless, flaw);
        }
        String headline = affordable ? "It costs more than it has to." : "It's over budget.";
        return row(Topic.COST, points, 2, measured, new Flaw(headline, measured, DIVIDE, session.latest()));
    }

    /// Such as a CDN for images, which none of the interview's requests load.
    private boolean isUsedByClients(String part) {
        return ClientArrow.stored(session.drawing()).stream()
                .anyMatch(arrow -> arrow.part().equals(part));
    }

    /// A sentence, with a leading space, about the parts that cost more because of the candidate's assumptions.
    private String upgrades() {
        List<String> parts = drawing.architecture().components().values().stream()
                .filter(part ->
                        part.dollars().orElse(0.0) > CandidateDesign.kind(part).dollars())
                .map(part -> MetricFormat.label(part.name()))
                .toList();
        return parts.isEmpty()
                ? ""
                : " You assumed better figures for %s, so you pay for larger machines."
                        .formatted(String.join(" and ", parts));
    }

    /// By requirement, whether the design meets it.
    private Map<String, Boolean> requirementsMet() {
        Map<String, Boolean> met = new LinkedHashMap<>();
        met.put(HiddenRequirement.PEAK, keepsUp());
        met.put(HiddenRequirement.SPEED, isFast());
        interview.faults().forEach(dive -> met.put(dive.id(), survived(dive)));
        met.put(HiddenRequirement.COST, unsized.isEmpty() && drawing.cost() <= session.budget());
        return met;
    }

    /// Scores clarifying questions. One counts if it came in time, and the final design meets its
    /// requirement.
    Row questions() {
        Map<String, Boolean> met = requirementsMet();
        Map<String, String> unasked = new LinkedHashMap<>();
        List<String> late = new ArrayList<>();
        int asked = 0;
        int points = 0;
        for (var requirement : met.entrySet()) {
            List<HiddenRequirement> facts = interview.facts(session.level()).stream()
                    .filter(fact -> fact.requirement().equals(Optional.of(requirement.getKey())))
                    .toList();
            if (facts.stream().anyMatch(fact -> session.countedQuestions().contains(fact.id()))) {
                asked++;
                points += requirement.getValue() ? 1 : 0;
            } else if (facts.stream().anyMatch(session::hasAsked)) {
                late.add(requirement.getKey());
            } else if (!facts.isEmpty()) {
                unasked.put(requirement.getKey(), "“" + facts.getFirst().asks().getFirst() + "”");
            }
        }
        String measured = "";
        if (asked > 0) {
            measured +=
                    "You asked about %d of %d requirements before the first simulation".formatted(asked, met.size());
            measured += points < asked ? ", and your design meets %d of these. ".formatted(points) : ". ";
        }
        if (!late.isEmpty()) {
            measured += "You asked about %s too late, after the first simulation. ".formatted(topics(late));
        }
        if (!unasked.isEmpty()) {
            measured += "You didn't ask " + unasked.values().stream().limit(2).collect(Collectors.joining(" or "));
        }
        String headline = "It misses requirements you asked about.";
        String advice = "Check your design against each answer before you call it done.";
        if (asked < QUESTIONS) {
            headline = "You didn't ask enough questions.";
            advice = "Before you draw, ask about "
                    + topics(Stream.concat(late.stream(), unasked.keySet().stream())
                            .toList()) + ".";
        }
        Flaw flaw = new Flaw(headline, measured.strip(), advice, session.frozenAt());
        return row(Topic.QUESTIONS, Math.min(QUESTIONS, points), QUESTIONS, measured.strip(), flaw);
    }

    private static String topics(List<String> requirements) {
        Map<String, String> topics = Map.of(
                HiddenRequirement.PEAK,
                "peak traffic",
                HiddenRequirement.SPEED,
                "latency",
                HiddenRequirement.COST,
                "the budget");
        List<String> left = requirements.stream()
                .map(each -> topics.getOrDefault(each, "failure cases"))
                .distinct()
                .toList();
        return String.join(", ", left).replaceFirst("(.*), ", left.size() > 2 ? "$1, and " : "$1 and ");
    }

    private static Row row(Topic topic, int points, int most, String measured, Flaw flaw) {
        return new Row(topic, points, most, measured, points < most ? Optional.of(flaw) : Optional.empty());
    }
}
