package onsite.codebase.squash;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.codebase.Codebase;
import onsite.codebase.StdioTestCase;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.runner.ProgramRunner;

/// Content check: verifies that a bug squash is fair by grading its program and its sample fixes as submissions.
public record SquashCheck(BugSquash squash, Supplier<ProgramRunner> programRunner) {
    private static final int WRONG_REPAIRS_MIN = 3;

    /// Returns sentences that tell the author what to fix.
    public List<String> mistakes() throws InterruptedException {
        var mistakes = new ArrayList<String>();
        int examples = StdioTestCase.parse(squash.examples()).size();
        Judgement given = judge(squash.program());
        if (given.testsPassed() < examples) {
            mistakes.add("The program has to pass its examples. " + why(given));
        } else if (given.testsPassed() > examples) {
            mistakes.add("The program passes the first hidden test. Put the case from the report there.");
        }
        boolean tempting = false;
        for (BugSquash.Repair repair : squash.repairs()) {
            Judgement judged = judge(repair.program());
            boolean accepted = judged.verdict() == Verdict.ACCEPTED;
            String name = "The repair '" + repair.about() + "' ";
            if (repair.right() && !accepted) {
                mistakes.add(name + "should pass. " + why(judged));
            } else if (!repair.right() && accepted) {
                mistakes.add(name + "passes every test. Add one that it fails.");
            } else if (judged.verdict() == Verdict.COMPILE_ERROR || judged.verdict() == Verdict.JUDGE_ERROR) {
                mistakes.add(name + "has to run. " + why(judged));
            }
            tempting |= !repair.right() && judged.testsPassed() > examples;
        }
        if (count(true) == 0 || count(false) < WRONG_REPAIRS_MIN) {
            mistakes.add("Write at least one right repair, and three wrong ones.");
        } else if (!tempting) {
            mistakes.add("Add a wrong repair that passes the case from the report.");
        }
        return mistakes;
    }

    public String contents() {
        return "%s hidden tests, %s right and %s wrong repairs"
                .formatted(squash.hidden().size(), count(true), count(false));
    }

    private long count(boolean right) {
        return squash.repairs().stream()
                .filter(repair -> repair.right() == right)
                .count();
    }

    private Judgement judge(Codebase code) throws InterruptedException {
        var submission = new Submission(squash.id(), code.language(), code.files(), Optional.empty());
        return new SquashGrader(squash, programRunner).grade(submission, new TestScope.All(), JudgingListener.NONE);
    }

    private static String why(Judgement judgement) {
        return judgement
                .failure()
                .map(failure ->
                        (failure.test().isEmpty() ? "" : "It fails '" + failure.test() + "'. ") + failure.message())
                .orElse("");
    }
}
