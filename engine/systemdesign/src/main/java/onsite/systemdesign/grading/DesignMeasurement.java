package onsite.systemdesign.grading;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.coach.memory.Rating;
import onsite.debrief.Ceiling;
import onsite.debrief.Fact;
import onsite.debrief.Measured;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.DesignTranscript;

/// The facts about a finished design interview, and the ceiling that they set. A grade takes a reader.
///
/// | ceiling | for |
/// |---|---|
/// | no | no drawing, or more than two hints |
/// | no | a missing required path, an overload at peak, or a repeated effect |
/// | yes | one or two hints, or a main fault that the design didn't survive |
///
/// A result that rests on an assumption sets none.
public final class DesignMeasurement {
    private static final int HINTS_MAX = 2;
    private static final String NO_DRAWING = "You didn't draw a design.";

    private final DesignSession session;
    private final Optional<SimulatedDesign> simulated;
    private final int hints;

    private DesignMeasurement(DesignSession session) {
        this.session = session;
        simulated = SimulatedDesign.of(session);
        hints = session.isRepair()
                ? 0
                : (int) session.transcript().help().stream()
                        .filter(DesignTranscript.Help::counts)
                        .count();
    }

    /// Runs no simulation: it reads those that [FinalMeasurement] stored.
    public static DesignMeasurement of(DesignSession over) {
        return new DesignMeasurement(over);
    }

    public Measured measured() {
        List<Fact> facts = new ArrayList<>();
        simulated.ifPresent(design -> design.findings().forEach(each -> facts.add(each.fact())));
        mistake()
                .ifPresent(
                        it -> facts.add(new Fact("Drawing", "Not simulated", "Onsite couldn't run it: " + it + ".")));
        if (!session.isRepair()) {
            new CandidateNumbers(session).findings().forEach(each -> facts.add(each.fact()));
            facts.add(new Fact("Hints", hints == 0 ? "None" : String.valueOf(hints), ""));
        }
        return new Measured(headline(), facts, ceiling(), Optional.empty());
    }

    /// Whether the design met its required paths and the peak load in the simulator, and repeats no effect. False if
    /// nothing was simulated, as for a pasted question.
    public boolean works() {
        return simulated.filter(SimulatedDesign::works).isPresent();
    }

    /// Whether the interview gets a grade. If not, the headline says why.
    public boolean counts() {
        return whyUngraded().isEmpty();
    }

    /// For spaced repetition. A failure that rests on an assumption is never `AGAIN`.
    public Rating rating() {
        if (!isRunnable() || ceiling().filter(it -> !it.allows(Grade.YES)).isPresent()) {
            return Rating.AGAIN;
        }
        Optional<SimulatedDesign> flawless =
                simulated.filter(it -> it.worstFailure().isEmpty() && it.ranMainFaults());
        if (flawless.isEmpty() || hints > 0 || session.isRehearsal()) {
            return Rating.HARD;
        }
        return !flawless.get().isSuccessAssumed() && new CandidateNumbers(session).areRight()
                ? Rating.EASY
                : Rating.GOOD;
    }

    /// The first main fault that the final design didn't survive, on an assumption or not.
    public Optional<DeepDiveQuestion> failedDive() {
        return simulated.flatMap(SimulatedDesign::failedDive);
    }

    /// Whether there's a drawing that can't run, fails a simulation, misses a requirement or is over budget.
    public boolean needsRepair() {
        return mistake().isPresent()
                || simulated.flatMap(SimulatedDesign::worstFailure).isPresent();
    }

    /// The question, its numbers and invariants, and strong answers to the deep dives that were asked.
    public String task() {
        return new DesignTask(session).text();
    }

    private List<String> headline() {
        List<String> seen = simulated.map(SimulatedDesign::headline).orElseGet(() -> List.of(whyUnsimulated()));
        return whyUngraded().map(why -> List.of(String.join(" ", seen), why)).orElse(seen);
    }

    private String whyUnsimulated() {
        if (!session.design().hasDrawn()) {
            return NO_DRAWING;
        }
        if (!session.isSimulated()) {
            return "Onsite doesn't simulate a question that you bring.";
        }
        return isRunnable() ? "Your final design wasn't simulated." : "Onsite couldn't run your drawing.";
    }

    private Optional<String> whyUngraded() {
        if (session.isRepair()) {
            return Optional.of("A repair gets no grade.");
        }
        if (session.isRehearsal()) {
            return Optional.of("You read the worked design first, so this interview gets no grade.");
        }
        Duration third = Duration.ofMinutes(session.interview().minutes()).dividedBy(3);
        boolean isEarly = session.used(session.latest()).compareTo(third) < 0;
        return isEarly && !isRunnable() ? Optional.of("The interview ended too early for a grade.") : Optional.empty();
    }

    private boolean isRunnable() {
        return session.design().hasDrawn()
                && (!session.isSimulated() || session.design().understood().isPresent());
    }

    /// Why the drawing can't run, as a clause.
    private Optional<String> mistake() {
        if (!session.design().hasDrawn() || isRunnable()) {
            return Optional.empty();
        }
        List<String> mistakes = new ArrayList<>();
        session.design().drawn((_, clause) -> mistakes.add(clause));
        return mistakes.stream().findFirst();
    }

    private Optional<Ceiling> ceiling() {
        List<Ceiling> ceilings = new ArrayList<>();
        if (!session.design().hasDrawn()) {
            ceilings.add(new Ceiling(Grade.NO, NO_DRAWING));
        }
        simulated.ifPresent(
                design -> design.findings().forEach(each -> each.ceiling().ifPresent(ceilings::add)));
        if (hints > 0) {
            ceilings.add(new Ceiling(
                    hints > HINTS_MAX ? Grade.NO : Grade.YES, "You took " + HumanFormat.count(hints, "hint") + "."));
        }
        return Ceiling.lowest(ceilings.stream());
    }
}
