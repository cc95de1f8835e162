package onsite.app.submissions;

import onsite.app.store.SubmissionId;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;

/// Stops a grader as soon as it announces its verdict, which skips the explanation.
public record VerdictOnlyGrader(Grader grader) implements Grader {
    /// Unwinds the grader, which closes what it holds. It isn't an exception, because graders turn
    /// those into Judge Error.
    private static final class Stop extends Error {
        private final transient Judgement verdict;

        Stop(Judgement verdict) {
            this.verdict = verdict;
        }
    }

    /// The grader for a stored submission. Nobody waits for the explanation of an imported one.
    public static Grader ifImported(SubmissionId id, Grader grader) {
        return id.wasImported() ? new VerdictOnlyGrader(grader) : grader;
    }

    @Override
    public Judgement grade(Submission submission, TestScope scope, JudgingListener progress)
            throws InterruptedException {
        var stopping = new VerdictFilteringListener(progress, verdict -> {
            throw new Stop(verdict);
        });
        try {
            return grader.grade(submission, scope, stopping);
        } catch (Stop stop) {
            return stop.verdict;
        }
    }
}
