package onsite.migrations.designs;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;
import onsite.migrations.designs.Marks.Flaw;
import onsite.migrations.designs.Marks.Row;
import onsite.migrations.designs.Marks.Topic;
import onsite.migrations.rounds.Scorecard;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.EstimateGrader;
import onsite.systemdesign.estimates.RequiredEstimates;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.RepeatedEffects;
import onsite.systemdesign.faults.SimulationOutcome;

/// Decides whether a design works, and totals its [MeasurementScorer] into [Marks].
final class OldGrader {
    /// Each hint costs a point. As in a coding round, more than this many rule out a yes.
    private static final int HINTS_MAX = 2;

    private final OldInterview session;
    private final List<String> mistakes = new ArrayList<>();
    private final Optional<CandidateDesign> drawing;
    private final RequiredEstimates work;

    OldGrader(OldInterview session) {
        this.session = session;
        drawing = session.drawn((_, sentence) -> mistakes.add(sentence));
        work = session.groundwork();
    }

    Marks marks() {

        List<Row> rows = new ArrayList<>();
        Optional<Flaw> stop = stop();
        if (stop.isPresent()) {
            if (!session.isRepair()) {
                rows.add(estimates());
            }
            return new Marks(rows, List.of(stop.get().headline()), stop, stopped(), false, "");
        }
        var measured = new MeasurementScorer(session, drawing.orElseThrow());
        if (!session.isRepair()) {
            rows.addAll(List.of(measured.questions(), estimates()));
        }
        rows.addAll(List.of(measured.peak(), measured.faults(), measured.machines()));
        if (!session.isRepair()) {
            rows.add(new PredictionScorer(session, drawing.get()).row());
        }
        rows.add(measured.cost());
        if (!hints().isEmpty()) {
            rows.add(hintsRow(rows.stream().mapToInt(Row::points).sum()));
        }
        // An outage, at the peak or else in a fault, matters more than any points, and no praise comes before it.
        Optional<Flaw> outage = rows.stream()
                .flatMap(
                        row -> row.flaw().filter(flaw -> row.topic() == Topic.PEAK || measured.isOutage(flaw)).stream())
                .findFirst();
        Optional<Flaw> weakest = outage.or(() -> rows.stream()
                .filter(row -> row.flaw().isPresent())
                .min(Comparator.comparingInt((Row row) -> row.points() - row.most())
                        .thenComparing(Row::topic))
                .flatMap(Row::flaw));
        List<String> headline = new ArrayList<>();
        rows.stream()
                .filter(row -> outage.isEmpty() && row.topic() != Topic.HINTS && row.points() == row.most())
                .map(Row::topic)
                .min(Comparator.naturalOrder())
                .map(this::praise)
                .ifPresent(headline::add);
        weakest.map(Flaw::headline).ifPresent(headline::add);
        int points = rows.stream().mapToInt(Row::points).sum();
        List<String> lacks = lacks(rows);
        Grade earned = Scorecard.vote(points, lacks.isEmpty());
        boolean isVetoed = !session.isRepair()
                && (earned == Grade.YES || earned == Grade.STRONG_YES)
                && (repeats() || hints().size() > HINTS_MAX);
        Grade grade = isVetoed ? Grade.NO : earned;
        // A repair gets no hiring vote, because the debrief has already shown a working design.
        Optional<Grade> vote = session.isRepair() ? Optional.empty() : Optional.of(grade);
        String needed = repeats() ? "a design that never does the same work twice" : "to get by with at most two hints";
        String withheld = isVetoed ? "To get a yes, you need " + needed + "." : Scorecard.withheld(points, lacks);
        return new Marks(rows, headline, weakest, vote, true, withheld);
    }

    private List<Instant> hints() {
        return session.hints();
    }

    private Row hintsRow(int earned) {
        String took = "You took " + HumanFormat.count(hints().size(), "hint") + ".";
        var flaw = new Flaw(
                "You needed help.", took, "Try it again with new numbers, and without hints.", hints().getFirst());
        return new Row(Topic.HINTS, -Math.min(hints().size(), earned), 0, took, Optional.of(flaw));
    }

    private boolean repeats() {
        return session.measured().values().stream().anyMatch(outcome -> outcome.twice() > 0)
                || drawing.orElseThrow().unmet().stream()
                        .anyMatch(need -> need.says().equals(RequestPathRequirement.ONCE))
                || RepeatedEffects.unkeyedRetry(drawing.orElseThrow().architecture(), session.interview())
                        .isPresent();
    }

    private String praise(Topic topic) {
        boolean repaired = session.interview().faults().stream()
                .anyMatch(dive -> session.runs()
                        .first(dive)
                        .filter(run -> session.failed(dive, run))
                        .isPresent());
        if (topic == Topic.FAULTS
                && session.interview().deepDives().stream()
                        .anyMatch(dive -> !dive.isGrowth()
                                && session.failed(dive)
                                && !session.interview().faults().contains(dive))) {
            return "Your design survived the two faults that count.";
        }
        return topic == Topic.FAULTS && repaired
                ? "You fixed your design until it survived every fault."
                : topic.praise();
    }

    /// Returns the unmet conditions for a strong yes, other than points.
    private List<String> lacks(List<Row> rows) {
        boolean survives = rows.stream()
                .filter(row -> row.topic() == Topic.FAULTS || row.topic() == Topic.MACHINES)
                .allMatch(row -> row.points() == row.most());
        List<String> lacks = new ArrayList<>();
        if (!survives) {
            lacks.add("a design that survives every failure");
        }
        if (!session.walkthrough().isStrong()) {
            lacks.add("at most one wrong answer about how it works");
        }
        if (!hints().isEmpty()) {
            lacks.add("a design without hints");
        }
        return lacks;
    }

    /// Returns the vote for a design that doesn't count: strong no, or none if the interview ended in its first
    /// third, the design couldn't run, or it's a repair.
    private Optional<Grade> stopped() {
        boolean isEarly = Scorecard.isEarly(
                session.used(session.latest()),
                Duration.ofMinutes(session.interview().minutes()));
        boolean couldRun = drawing.isPresent() || !session.hasDrawn();
        if (isEarly || !couldRun || session.isRepair()) {
            return Optional.empty();
        }
        return Optional.of(Grade.STRONG_NO);
    }

    private Row estimates() {
        List<EstimateGrader.Grade> all = work.counted();
        List<EstimateGrader.Grade> wrong =
                all.stream().filter(it -> !work.earns(it)).toList();
        String measured = wrong.isEmpty()
                ? all.stream()
                        .map(it -> it.estimate().label() + ": " + it.estimate().words(it.right()) + ".")
                        .collect(Collectors.joining(" ", "All were close enough. ", ""))
                : mistakes(wrong, all.size());
        return new Row(
                Topic.ESTIMATES,
                all.size() - wrong.size(),
                all.size(),
                measured,
                Flaw.first(wrong.stream().map(this::estimateFlaw).toList()));
    }

    private Flaw estimateFlaw(EstimateGrader.Grade grade) {
        String headline;
        if (grade.close()) {
            headline = "You didn't show how you got an estimate.";
        } else if (grade.written().isPresent()) {
            headline = "An estimate was far off.";
        } else {
            headline = "You left out an estimate.";
        }
        String advice = "Estimate the load and the storage of two other systems on paper.";
        return new Flaw(headline, mistake(grade), advice, session.frozenAt());
    }

    /// Lists each wrong estimate with its calculation, then the skipped ones in one sentence.
    private String mistakes(List<EstimateGrader.Grade> wrong, int asked) {
        List<String> lines = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        for (EstimateGrader.Grade grade : wrong) {
            if (grade.written().isEmpty() && isBlank(grade.estimate())) {
                skipped.add("“" + grade.estimate().label() + "”");
            } else {
                lines.add(mistake(grade) + "\n" + grade.calculation());
            }
        }
        if (!skipped.isEmpty()) {
            lines.add(
                    skipped.size() == asked
                            ? "You skipped every estimate."
                            : "You didn't estimate " + String.join(" or ", skipped) + ".");
        }
        return String.join("\n", lines);
    }

    private boolean isBlank(Estimate estimate) {
        return session.estimates().getOrDefault(estimate.id(), "").isBlank();
    }

    private String mistake(EstimateGrader.Grade grade) {
        Estimate estimate = grade.estimate();
        String typed =
                session.countedEstimates().getOrDefault(estimate.id(), "").strip();
        boolean lacksUnit = estimate.one().bytes() > 0 && typed.matches("[\\d.,]+");
        String wrote = grade.written()
                .map(estimate::words)
                .map(it -> lacksUnit ? typed + " without a unit, which we read as " + it : it)
                .map(it -> "you wrote " + it)
                .orElse(
                        isBlank(estimate)
                                ? "you didn't estimate this"
                                : "you didn't have a number before you started drawing");
        String guess = "";
        if (grade.close()) {
            guess = ", but didn't derive it from this interview's numbers";
        } else if (grade.written().isPresent()) {
            guess = ", which is far off";
        }
        return "%s: %s%s.".formatted(estimate.label(), wrote, guess);
    }

    /// Returns the flaw that disqualifies the design, if any.
    private Optional<Flaw> stop() {
        if (!session.hasDrawn()) {
            return flaw(
                    "There's no design to grade yet.",
                    "You wrapped up without a drawing.",
                    "Draw what one request passes through, from the client to the stored data.");
        }
        Optional<SimulationOutcome> peak = session.measuredPeak();
        if (drawing.isEmpty() || peak.isEmpty()) {
            return flaw(
                    "Your design couldn't run.",
                    mistakes.stream()
                            .findFirst()
                            .map(it -> "It has a mistake: " + it + ".")
                            .orElse(""),
                    "Fix the drawing, and run it again.");
        }
        return drawing.get()
                .broken()
                .flatMap(need -> flaw(
                        need.missing().orElse("Your design doesn't do its job."),
                        "It misses this requirement: “" + need.says() + ".”",
                        need.hint()))
                .or(() -> tooSmall(peak.get()))
                .or(() -> tooExpensive(drawing.get().cost()))
                .or(this::ungrounded)
                .or(this::unexplained);
    }

    private Optional<Flaw> unexplained() {
        Quiz walk = session.walkthrough();
        if (walk.isPassed()) {
            return Optional.empty();
        }
        int missed = walk.answers().size() - walk.right();
        if (walk.size() - missed >= walk.needed()) {
            return flaw(
                    "You ended before explaining how your design works.",
                    "You answered %d of the %d questions about it."
                            .formatted(walk.answers().size(), walk.size()),
                    "Leave a few minutes for the questions that come after the drawing.");
        }
        return flaw(
                "You drew the parts, but couldn't explain how they work.",
                "You got %d of %d questions about your design right. It counts once you get %d."
                        .formatted(walk.right(), walk.size(), walk.needed()),
                "Read the strong answers below, and follow one request through your drawing.");
    }

    private Optional<Flaw> tooSmall(SimulationOutcome peak) {
        if (!peak.overloaded()) {
            return Optional.empty();
        }
        String measured = "%s requests a second arrive, and %s maxes out at %s."
                .formatted(
                        MetricFormat.count(peak.load()),
                        MetricFormat.label(peak.bottleneck()),
                        MetricFormat.count(peak.capacity()));
        if (peak.errors() > 0.1) {
            measured += " " + MetricFormat.share(peak.errors()) + " of them failed.";
        }
        return flaw(
                "Your design can't handle the busiest hour.",
                measured,
                "Find the bottleneck, and calculate how many machines it needs.");
    }

    private Optional<Flaw> tooExpensive(double cost) {
        double budget = session.budget();
        if (cost <= 2 * budget) {
            return Optional.empty();
        }
        return flaw(
                "Your design costs %s times the budget.".formatted(MetricFormat.count(cost / budget)),
                "It costs %s a month, and you have %s."
                        .formatted(MetricFormat.dollars(cost), MetricFormat.dollars(budget)),
                MeasurementScorer.DIVIDE);
    }

    private Optional<Flaw> ungrounded() {
        if (session.didGroundwork()) {
            return Optional.empty();
        }
        if (work.hasLoad()) {
            return Optional.of(new Flaw(
                    "You drew before sizing the system.",
                    "You worked out the load, but neither of the other estimates.",
                    "A design counts once you've calculated the load and one more of them.",
                    session.frozenAt()));
        }
        EstimateGrader.Grade load = work.load();
        String advice = "Calculate the load first, and then draw a design for it.";
        if (load.written().isEmpty()) {
            return Optional.of(new Flaw(
                    "You drew without knowing the load.",
                    "You had no number for the requests at peak when you started drawing.",
                    advice,
                    session.frozenAt()));
        }
        String headline = load.close() ? "You guessed the load." : "You designed for the wrong load.";
        return Optional.of(new Flaw(headline, mistake(load), advice, session.frozenAt()));
    }

    private Optional<Flaw> flaw(String headline, String measured, String advice) {
        return Optional.of(new Flaw(headline, measured, advice, session.latest()));
    }
}
