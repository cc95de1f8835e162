package onsite.migrations.rounds;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.coach.evidence.ExpectedTime;
import onsite.coach.mock.StatedCost;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Difficulty;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Grade;
import onsite.migrations.rounds.CodingEvidence.Attempt;
import onsite.migrations.rounds.CodingEvidence.Plan;
import onsite.migrations.rounds.CodingEvidence.Questioned;
import onsite.migrations.rounds.CodingEvidence.Tested;
import onsite.migrations.rounds.Scorecard.Mark;

/// The points for a coding problem in a round from before format 227. Code that doesn't work gets at most 4 points.
final class CodingScore {
    private static final int HINTS_THAT_TELL = 3;

    /// Each wrong answer reveals a test, and code can be fitted to them one by one.
    private static final int WRONG_ANSWERS_THAT_TELL = 6;

    private static final Set<Verdict> BUGS = Set.of(Verdict.WRONG_ANSWER, Verdict.RUN_TIME_ERROR);

    private static final String AGAIN = "Solve it again in a few days, without help.";
    private static final String TRACE = "Trace your code with a small input before you submit.";
    private static final String REPEATED = "Look for work that your code repeats.";

    /// Interviewers accept a sort or a heap where a linear solution exists, but don't rave about
    /// it.
    private static final Map<ComplexityClass, ComplexityClass> WITH_LOG = Map.of(
            ComplexityClass.CONSTANT, ComplexityClass.LOGARITHMIC,
            ComplexityClass.LINEAR, ComplexityClass.LINEARITHMIC,
            ComplexityClass.QUADRATIC, ComplexityClass.QUADRATIC_LOG);

    private final CodingEvidence round;
    private final Attempt best;
    private final List<Attempt> before;
    private final List<Duration> hints;
    private final ComplexityClass growth;
    private final ComplexityRemarks remarks;

    private CodingScore(CodingEvidence round, Attempt best) {
        this.round = round;
        this.best = best;
        this.before = round.attempts().subList(0, round.attempts().indexOf(best));
        this.hints = round.hints().stream()
                .filter(at -> at.compareTo(best.at()) <= 0)
                .toList();
        this.growth = best.growth(round.expected());
        this.remarks = new ComplexityRemarks(round.goal(), best);
    }

    static Scorecard of(CodingEvidence round) {
        boolean telling = !round.early() || round.attempts().stream().anyMatch(Attempt::ran);
        return round.best()
                .map(best -> new CodingScore(round, best).score())
                .orElseGet(() -> stopped(round, unsolved(round), telling));
    }

    private static Scorecard stopped(CodingEvidence round, Mark solution, boolean telling) {
        List<Mark> marks = List.of(solution, question(round), test(round));
        return new Scorecard(
                marks,
                telling ? Optional.of(Grade.STRONG_NO) : Optional.empty(),
                List.of(solution.flaw()),
                Optional.of(solution));
    }

    private static Mark unsolved(CodingEvidence round) {
        if (round.attempts().isEmpty()) {
            return solution(
                    0,
                    round.used(),
                    "The round ended without a submission.",
                    "You didn't submit any code.",
                    "Submit the simplest solution you can think of. You can improve it later.");
        }
        Attempt last = round.attempts().getLast();
        if (!last.reason().isEmpty()) {
            return solution(0, last.at(), last.reason(), "Your code wasn't accepted.", "");
        }
        boolean slow = last.verdict() == Verdict.TIME_LIMIT_EXCEEDED;
        return solution(
                last.tests() > 0 && 10 * last.passed() >= 9 * last.tests() ? 2 : 0,
                last.at(),
                "It passed %s of %s tests%s.".formatted(last.passed(), last.tests(), slow ? " in time" : ""),
                slow ? "Your code is too slow." : "Your code isn't right yet.",
                slow ? REPEATED : "Work through a failing test by hand, and compare each step.");
    }

    private static Mark solution(int points, Duration at, String said, String flaw, String advice) {
        return new Mark("Solution", points, 4, at, said, flaw, advice);
    }

    private Scorecard score() {
        if (round.readSolution()) {
            String said = "Accepted, but you had just opened the solution.";
            String flaw = "You had seen the solution.";
            return stopped(round, solution(2, best.at(), said, flaw, AGAIN), false);
        }
        if (hints.size() >= HINTS_THAT_TELL) {
            String said = "Accepted, but only after " + hints.size() + " hints.";
            String flaw = "It works, but the hints told you how.";
            return stopped(round, solution(2, hints.getLast(), said, flaw, AGAIN), true);
        }
        long wrong = before.stream()
                .filter(it -> it.verdict() == Verdict.WRONG_ANSWER)
                .count();
        if (wrong >= WRONG_ANSWERS_THAT_TELL) {
            String said = "Accepted, but only after " + wrong + " wrong answers.";
            String flaw = "It passes, but the judge found your bugs for you.";
            return stopped(round, solution(2, best.at(), said, flaw, AGAIN), true);
        }
        return table();
    }

    private Scorecard table() {
        Mark complexity = complexity();
        Mark solved = solved();
        // No hire unless the candidate explains their code, if only afterward.
        boolean explained = round.plans().stream().anyMatch(Plan::named);
        List<Mark> marks = complexity.points() == 0 || !explained
                ? List.of(solved, complexity, approach(), question(round), test(round))
                : List.of(solved, complexity, time(), help(), tries(), approach(), question(round), test(round));
        int points = marks.stream().mapToInt(Mark::points).sum();
        List<String> lacks = lacks();
        Optional<Mark> weakest =
                marks.stream().filter(mark -> mark.lost() > 0).max(Comparator.comparingInt(Mark::lost));
        String worked = complexity.lost() > 0 || solved.lost() > 0
                ? "Your code is right."
                : wasSlow()
                        ? "You made slow code fast."
                        : isShownFast() ? "Your code is right and fast." : "Your code is right.";
        return new Scorecard(
                marks,
                Optional.of(Scorecard.vote(points, lacks.isEmpty())),
                Stream.concat(Stream.of(worked), weakest.map(Mark::flaw).or(this::unscoredFlaw).stream())
                        .toList(),
                weakest,
                Scorecard.withheld(points, lacks));
    }

    /// A brute force measures as exponential, just like the best search.
    private boolean isShownFast() {
        return best.measured().isPresent() && growth != ComplexityClass.EXPONENTIAL;
    }

    /// What went wrong after the points were earned. Only a reader can tell whether the last answers were right, so
    /// nothing praises the whole round.
    private Optional<String> unscoredFlaw() {
        return endedOnFailure() ? Optional.of("Your last submission failed.") : Optional.empty();
    }

    private boolean endedOnFailure() {
        return !round.attempts().getLast().accepted();
    }

    /// A follow-up about speed costs its points under Complexity.
    private Mark solved() {
        String later = endedOnFailure() ? " Your last submission failed, but your best one counts." : "";
        return best.followUp()
                .map(open -> solution(
                        open.slow() ? 4 : 3,
                        best.at(),
                        "Accepted, with a follow-up left open: " + open.question() + later,
                        "You left the follow-up open.",
                        "Once your code is accepted, use the time left for the follow-up."))
                .orElseGet(() -> solution(4, best.at(), "Accepted. It passed every test." + later, "", ""));
    }

    /// The requirements for a strong yes, other than points, that the candidate missed.
    private List<String> lacks() {
        return Stream.of(
                        round.difficulty() == Difficulty.EASY ? "a medium or hard problem" : "",
                        complexity().lost() > 0 ? "the best complexity" : "",
                        solved().lost() > 0 ? "a solution to the follow-up" : "",
                        hints.isEmpty() ? "" : "a solution without hints",
                        hasMissedBug() ? "finding your bugs yourself" : "",
                        approach().points() == 0 ? "an approach before the code" : "")
                .filter(lack -> !lack.isEmpty())
                .toList();
    }

    /// Whether the interviewer or a submission found a bug. A failed run of the candidate's own tests doesn't count.
    private boolean hasMissedBug() {
        return counterexample().isPresent() || before.stream().anyMatch(each -> BUGS.contains(each.verdict()));
    }

    private Optional<Duration> counterexample() {
        return round.counterexamples().stream()
                .filter(at -> at.compareTo(best.at()) <= 0)
                .findFirst();
    }

    private boolean wasSlow() {
        return before.stream()
                .filter(each -> each.followUp().isEmpty() || each.isSlow())
                .anyMatch(each -> each.accepted() || each.verdict() == Verdict.TIME_LIMIT_EXCEEDED);
    }

    private Mark complexity() {
        ComplexityClass expected = round.expected();
        boolean fast = growth.compareTo(expected) <= 0;
        int ifSlow = best.isBruteForce() ? 0 : 2;
        int points = best.isSlow() ? ifSlow : fast ? 4 : growth == WITH_LOG.get(expected) ? ifSlow : 0;
        return new Mark("Complexity", points, 4, best.at(), remarks.onCode(), "It could be faster.", REPEATED);
    }

    private Mark time() {
        long aim = ExpectedTime.minutesWithin(round.difficulty(), round.allotted());
        // Without runs, no time goes to debugging, so the problem's share of the round is the limit.
        long usual = round.traced() ? aim : ExpectedTime.of(round.difficulty()).toMinutes();
        long took = best.at().toMinutes();
        return new Mark(
                "Time",
                took <= usual ? 4 : 2 * took <= 3 * usual ? 2 : 0,
                4,
                best.at(),
                "You took %s. Aim for %s min or less.".formatted(took == 0 ? "under a minute" : took + " min", aim),
                "It took too long.",
                "Solve two similar problems against the clock.");
    }

    private Mark help() {
        return new Mark(
                "No hints",
                2 - hints.size(),
                2,
                hints.isEmpty() ? best.at() : hints.getFirst(),
                "You took " + List.of("no hints.", "one hint.", "two hints.").get(hints.size()),
                "You needed help.",
                AGAIN);
    }

    private Mark tries() {
        List<Attempt> failed = before.stream().filter(each -> !each.accepted()).toList();
        if (failed.isEmpty() && counterexample().isPresent()) {
            return new Mark(
                    "First try",
                    1,
                    2,
                    counterexample().get(),
                    "The interviewer found a failing case before you submitted.",
                    "The interviewer found a failing case first.",
                    TRACE);
        }
        boolean slow = !failed.isEmpty() && failed.getFirst().verdict() == Verdict.TIME_LIMIT_EXCEEDED;
        return new Mark(
                "First try",
                Math.max(0, 2 - failed.size()),
                2,
                failed.isEmpty() ? best.at() : failed.getFirst().at(),
                switch (failed.size()) {
                    case 0 -> "Your first submission was accepted.";
                    case 1 -> "Your first submission failed.";
                    default -> failed.size() + " submissions failed first.";
                },
                slow ? "Your first try timed out." : "Your first try failed.",
                slow ? "Before you code your first idea, ask yourself what work it repeats." : TRACE);
    }

    /// Scores the approach. Explanations after the verdict don't count, because the verdict reveals the complexity.
    private Mark approach() {
        Duration first = round.attempts().getFirst().at();
        List<Plan> plans = round.plans().stream()
                .filter(plan -> plan.at().compareTo(best.at()) <= 0)
                .toList();
        String advice = "Before you code, explain how it works and state the complexity.";
        if (plans.stream().noneMatch(plan -> plan.clear() && plan.at().compareTo(first) <= 0)) {
            String said = "You submitted before the interviewer could follow your approach.";
            return new Mark("Approach", 0, 2, first, said, "You didn't explain it.", advice);
        }
        Plan last = plans.reversed().stream()
                .filter(plan -> plan.time().isPresent())
                .findFirst()
                .orElse(plans.getLast());
        boolean right =
                last.time().filter(time -> best.takes(time, round.goal())).isPresent();
        Optional<StatedCost> space =
                plans.reversed().stream().flatMap(plan -> plan.space().stream()).findFirst();
        if (right
                && space.filter(each -> best.needsMoreSpaceThan(each.growth())).isPresent()) {
            String said = remarks.onUnderstatedSpace(space.orElseThrow());
            return new Mark("Approach", 1, 2, last.at(), said, "You misjudged the space.", advice);
        }
        String said = last.time()
                .map(time -> right ? remarks.onRightClaim(time, space) : remarks.onWrongTime(time))
                .orElse("You didn't state the complexity.");
        String flaw = last.time().isPresent() ? "You misjudged the complexity." : "You left out the complexity.";
        return new Mark("Approach", right ? 2 : 1, 2, last.at(), said, flaw, advice);
    }

    private static Mark question(CodingEvidence round) {
        return new Mark(
                "Question",
                round.asked() == Questioned.UNDERSTOOD ? 1 : 0,
                1,
                round.plans().stream().findFirst().map(Plan::at).orElse(round.used()),
                switch (round.asked()) {
                    case NONE -> "You didn't ask any clarifying questions.";
                    case LATE -> "You only asked about the problem after you had started on a solution.";
                    case NOT_UNDERSTOOD -> "You asked, but the interviewer had no answer to your question.";
                    case UNDERSTOOD -> "You asked about the problem first.";
                },
                round.asked() == Questioned.NOT_UNDERSTOOD ? "Your question went unanswered." : "You didn't ask first.",
                "Ask how large the input gets, and what can be empty.");
    }

    private static Mark test(CodingEvidence round) {
        return new Mark(
                "Test",
                round.tested() == Tested.RIGHT ? 1 : 0,
                1,
                round.attempts().stream().findFirst().map(Attempt::at).orElse(round.used()),
                switch (round.tested()) {
                    case NONE ->
                        round.attempts().isEmpty()
                                ? "You didn't write a test."
                                : "You didn't write a test before you submitted.";
                    case EXAMPLE -> "You only tested an example from the problem.";
                    case NOT_RUN ->
                        round.traced()
                                ? "Your code failed before it reached your test."
                                : "You didn't run your test before you submitted.";
                    case NOT_TRACED -> "You didn't trace your code on your test.";
                    case WRONG -> "Your test expected the wrong answer.";
                    case RIGHT ->
                        round.traced()
                                ? "The expected answer of your traced test was correct. Onsite doesn't check the steps."
                                : "You tested a case of your own, with the right expected answer.";
                },
                switch (round.tested()) {
                    case NONE -> "You didn't test it.";
                    case EXAMPLE -> "You barely tested it.";
                    case NOT_RUN -> "Your test didn't run.";
                    case NOT_TRACED -> "You didn't trace your test.";
                    case WRONG -> "Your test was wrong.";
                    case RIGHT -> "";
                },
                "Write and %s one test that could break your code. Then submit."
                        .formatted(round.traced() ? "trace" : "run"));
    }
}
