package onsite.judge;

import java.util.function.Supplier;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Progress;
import onsite.exercise.Scope;
import onsite.exercise.Submission;

/// Judges submissions for one coding problem.
///
/// @param judge resolved lazily, because it may still be starting
public record ProblemGrader(Problem problem, Supplier<Judge> judge) implements Grader {
    @Override
    public Judgement grade(Submission submission, Scope scope, Progress progress) throws InterruptedException {
        return judge.get().judge(problem, submission, scope, progress);
    }

    @Override
    public void prepare(Language language) {
        var _ = judge.get().prepare(problem, language);
    }

    @Override
    public void prepare(Submission draft, String owner) {
        var _ = judge.get().prepare(problem, draft, owner);
    }
}
