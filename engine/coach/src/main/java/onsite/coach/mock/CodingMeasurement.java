package onsite.coach.mock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import onsite.coach.evidence.ExpectedTime;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.debrief.Ceiling;
import onsite.debrief.Fact;
import onsite.debrief.Measured;
import onsite.exercise.Bound;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;

/// Turns the record of a coding problem into facts and a ceiling. It knows nothing of what the candidate said.
public final class CodingMeasurement {

    /// Each wrong answer reveals a test, and code can be fitted to them one by one.
    private static final int WRONG_ANSWERS_THAT_TELL = 6;

    private static final Set<Verdict> BUGS = Set.of(Verdict.WRONG_ANSWER, Verdict.RUN_TIME_ERROR);

    /// Interviewers accept a sort or a heap where a linear solution exists.
    private static final Map<ComplexityClass, ComplexityClass> WITH_LOG = Map.of(
            ComplexityClass.CONSTANT, ComplexityClass.LOGARITHMIC,
            ComplexityClass.LINEAR, ComplexityClass.LINEARITHMIC,
            ComplexityClass.QUADRATIC, ComplexityClass.QUADRATIC_LOG);

    private final CodingEvidence round;
    private final Attempt best;
    private final List<Attempt> before;
    private final int hints;
    private final ComplexityClass growth;

    private CodingMeasurement(CodingEvidence round, Attempt best) {
        this.round = round;
        this.best = best;
        this.before = round.attempts().subList(0, round.attempts().indexOf(best));
        this.hints = (int) round.hints().stream()
                .filter(at -> at.compareTo(best.at()) <= 0)
                .count();
        this.growth = best.growth(round.expected());
    }

    public static Measurement of(CodingEvidence round) {
        return round.best()
                .map(best -> new CodingMeasurement(round, best).solved())
                .orElseGet(() -> unsolved(round));
    }

    private static Measurement unsolved(CodingEvidence round) {
        if (round.attempts().isEmpty()) {
            return Measurement.unfinished("You didn't submit any code.", round.early());
        }
        Attempt last = round.attempts().getLast();
        boolean slow = last.verdict() == Verdict.TIME_LIMIT_EXCEEDED;
        String result = last.reason().isEmpty()
                ? "The last one passed %s of %s tests%s.".formatted(last.passed(), last.tests(), slow ? " in time" : "")
                : last.reason();
        return Measurement.failed(
                slow ? "Your code is too slow." : "Your code wasn't accepted.",
                List.of(
                        new Fact("Submissions", String.valueOf(round.attempts().size()), result),
                        Hints.fact(round.hints().size())),
                "None of your submissions was accepted.",
                !round.early() || round.attempts().stream().anyMatch(Attempt::ran));
    }

    private Measurement solved() {
        Optional<Ceiling> ceiling = Ceiling.lowest(
                Stream.of(openedSolution(), Hints.ceiling(hints), missedBug()).flatMap(Optional::stream));
        boolean passes = isFastEnough()
                && isInTime()
                && ceiling.filter(it -> !it.allows(Grade.YES)).isEmpty();
        List<String> headline = new ArrayList<>();
        headline.add("Accepted in %s, with %s.".formatted(minutes(best.at()), Hints.words(hints)));
        shortfall().ifPresent(headline::add);
        List<Fact> facts = new ArrayList<>(
                List.of(submissions(), new Fact("Complexity", "", complexity()), time(), Hints.fact(hints)));
        best.followUp().ifPresent(open -> facts.add(new Fact("Follow-up", "Open", open.question())));
        return new Measurement(
                new Measured(headline, facts, ceiling, Optional.of(passes ? Grade.YES : Grade.NO)), true);
    }

    static String minutes(Duration time) {
        return time.toMinutes() == 0 ? "under a minute" : HumanFormat.count(time.toMinutes(), "minute");
    }

    /// Why accepted code doesn't pass, if the hints don't say that already.
    private Optional<String> shortfall() {
        return openedSolution()
                .or(() -> missedBug().filter(it -> !it.allows(Grade.YES)))
                .map(Ceiling::reason)
                .or(() -> isFastEnough() ? Optional.empty() : Optional.of("A faster solution exists."))
                .or(() -> isInTime() ? Optional.empty() : Optional.of("That's too long for this problem."));
    }

    private Optional<Ceiling> openedSolution() {
        return round.readSolution()
                ? Optional.of(new Ceiling(Grade.NO, "You had just opened the solution."))
                : Optional.empty();
    }

    /// A failed run of the candidate's own tests doesn't count.
    private Optional<Ceiling> missedBug() {
        long wrong = before.stream()
                .filter(it -> it.verdict() == Verdict.WRONG_ANSWER)
                .count();
        if (wrong >= WRONG_ANSWERS_THAT_TELL) {
            return Optional.of(new Ceiling(Grade.NO, "It took " + wrong + " wrong answers to get there."));
        }
        if (before.stream().anyMatch(each -> BUGS.contains(each.verdict()))) {
            return Optional.of(new Ceiling(Grade.YES, "The judge found a bug in code that you had submitted."));
        }
        return hadCounterexample()
                ? Optional.of(new Ceiling(Grade.YES, "The interviewer showed you an input that your code failed on."))
                : Optional.empty();
    }

    private boolean hadCounterexample() {
        return round.counterexamples().stream().anyMatch(at -> at.compareTo(best.at()) <= 0);
    }

    private boolean isFastEnough() {
        ComplexityClass expected = round.expected();
        return !best.isBruteForce()
                && (growth.compareTo(expected) <= 0 || growth == WITH_LOG.get(expected) || best.isSlow());
    }

    private long aim() {
        return ExpectedTime.minutesWithin(round.difficulty(), round.allotted());
    }

    /// Without runs, no time goes to debugging, so the problem's share of the round is the measure.
    private boolean isInTime() {
        long usual =
                round.traced() ? aim() : ExpectedTime.of(round.difficulty()).toMinutes();
        return 2 * best.at().toMinutes() <= 3 * usual;
    }

    private Fact time() {
        return new Fact("Time", HumanFormat.clock(best.at()), "Aim for " + aim() + " minutes or less.");
    }

    private Fact submissions() {
        long failed = before.stream().filter(each -> !each.accepted()).count();
        var text = new StringJoiner(" ");
        text.add(failed == 0 ? "The first one passed every test." : failed + " failed before one passed every test.");
        if (hadCounterexample()) {
            text.add("Before that, the interviewer showed you an input that your code failed on.");
        }
        if (!round.attempts().getLast().accepted()) {
            text.add("Your last submission failed, but your best one counts.");
        }
        return new Fact("Submissions", String.valueOf(round.attempts().size()), text.toString());
    }

    /// The judge can't tell a sort from a heap of size k. So where it doesn't measure the bound itself, this keeps the
    /// growth on the tests apart from what our solution takes.
    private String complexity() {
        TargetComplexity goal = round.goal();
        boolean fast = growth.compareTo(goal.total()) <= 0;
        String aim = goal.unmeasuredBound().map(Bound::describeTime).orElse(goal.words(goal.total()));
        String ours = " Our solution takes " + aim + ".";
        if (fast && best.isSlow()) {
            return "It's too slow for larger inputs." + ours;
        }
        if (best.measured().isEmpty()) {
            return "Onsite couldn't measure it." + ours;
        }
        if (fast && growth == ComplexityClass.EXPONENTIAL) {
            return "Its time grows exponentially, and Onsite can't tell which of two such solutions is better." + ours;
        }
        if (goal.unmeasuredBound().isPresent()) {
            return fast
                    ? "Our tests can't tell its growth from that of our solution, which takes " + aim + "."
                    : "Its time " + goal.grows(growth) + "." + ours;
        }
        return "It takes " + goal.words(growth) + (fast ? ", as it should." : ", and " + aim + " is possible.");
    }
}
