package onsite.coach.mock;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.debrief.Fact;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;

/// Scores an online assessment. Each problem's best submission earns the share of its [TestGroups] that it passes, and
/// the total is their average. Companies set their own cutoffs; [#RULE] is ours.
public final class AssessmentScore {

    private static final int YES = 80;
    private static final int NO = 25;

    public static final String RULE =
            "Companies set their own cutoffs. Onsite gives a yes from %s%% with at least half of the problems solved, and a strong yes if you solve them all."
                    .formatted(YES);

    /// Of a problem's submissions, the greatest one counts.
    public static final Comparator<Judgement> WORST_FIRST = Comparator.comparing(AssessmentScore::isSolved)
            .thenComparingInt(each -> TestGroups.of(each).percent());

    private static final String PENDING = "A submission has no verdict, so there's no grade.";
    private static final String HELPED = "You opened a hint or a solution, so there's no grade.";
    private static final String EARLY = "You ended it early without submitting anything, so there's no grade.";

    private AssessmentScore() {}

    /// The work on one problem.
    ///
    /// @param submissions without judge errors
    /// @param isPending whether another submission is still without a verdict, and could raise the score
    /// @param hadHelp whether the candidate opened a hint or the solution on the problem's own page
    public record Work(List<Judgement> submissions, boolean isPending, boolean hadHelp) {

        private Optional<Judgement> best() {
            return submissions.stream().max(WORST_FIRST);
        }

        private boolean isSolved() {
            return best().filter(AssessmentScore::isSolved).isPresent();
        }

        private int percent() {
            return best().map(each -> TestGroups.of(each).percent()).orElse(0);
        }

        private String words() {
            return best().map(AssessmentScore::describe)
                    .orElse(isPending ? "No verdict yet." : "You didn't submit anything.");
        }
    }

    private static boolean isSolved(Judgement judgement) {
        return judgement.verdict() == Verdict.ACCEPTED;
    }

    private static String describe(Judgement best) {
        if (best.verdict() == Verdict.COMPILE_ERROR) {
            return best.label() + ". No test ran.";
        }
        TestGroups groups = TestGroups.of(best);
        return "%s. Passed %s. %s"
                .formatted(best.label(), groups.words(), groups.unfinishedNote())
                .strip();
    }

    /// Help only voids a yes, or it would be a way out of a no.
    ///
    /// @param problems not empty
    /// @param early whether it ended in its first third
    public static Measurement of(List<Work> problems, boolean early) {
        int percent = problems.stream().mapToInt(Work::percent).sum() / problems.size();
        long solved = problems.stream().filter(Work::isSolved).count();
        Grade vote = vote(percent, solved, problems.size());
        List<String> headline = new ArrayList<>();
        headline.add("You scored %s%% and solved %s of %s."
                .formatted(percent, solved, HumanFormat.count(problems.size(), "problem")));
        Optional<String> voided = voided(problems, vote, early);
        voided.ifPresent(headline::add);
        List<Fact> facts = IntStream.range(0, problems.size())
                .mapToObj(i -> new Fact(
                        "Problem " + (i + 1),
                        problems.get(i).percent() + "%",
                        problems.get(i).words()))
                .toList();
        return Measurement.judged(headline, facts, voided.isEmpty() ? Optional.of(vote) : Optional.empty());
    }

    private static Optional<String> voided(List<Work> problems, Grade vote, boolean early) {
        if (problems.stream().anyMatch(each -> each.isPending() && !each.isSolved())) {
            return Optional.of(PENDING);
        }
        if (vote.isForHiring() && problems.stream().anyMatch(Work::hadHelp)) {
            return Optional.of(HELPED);
        }
        return early && problems.stream().allMatch(each -> each.submissions().isEmpty())
                ? Optional.of(EARLY)
                : Optional.empty();
    }

    private static Grade vote(int percent, long solved, int problems) {
        if (solved == problems) {
            return Grade.STRONG_YES;
        }
        if (percent >= YES && 2 * solved >= problems) {
            return Grade.YES;
        }
        return percent >= NO ? Grade.NO : Grade.STRONG_NO;
    }
}
