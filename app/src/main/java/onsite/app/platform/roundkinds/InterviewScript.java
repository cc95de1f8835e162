package onsite.app.platform.roundkinds;

import java.util.Optional;
import onsite.app.platform.report.ReportBlock;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.interviewer.Brief;
import onsite.interviewer.WorkCheck;

/// Prepares the interviewer for the exercises of a [RoundKind].
@FunctionalInterface
public interface InterviewScript {
    /// @param stage the candidate's current one, 1-based
    /// @return empty if the exercise no longer exists
    Optional<Brief> brief(ExerciseId exercise, int stage, LoadedContent content);

    /// The brief in the wording for the candidate's language. Hints have the same numbers in every language.
    default Optional<Brief> brief(ExerciseId exercise, int stage, Language language, LoadedContent content) {
        return brief(exercise, stage, content);
    }

    /// Compares the candidate's last submission with the solution. The debrief shows it once the advice is open.
    default Optional<ReportBlock.Figure> comparison(Submission work, LoadedContent content) {
        return Optional.empty();
    }

    /// Turns a failure into the interviewer's question. Not called for a compile error or a judge error.
    default WorkCheck.Fails describe(Submission work, Judgement failed, LoadedContent content) {
        String finding = failed.failure().map(Judgement.Failure::firstMessage).orElse(failed.label());
        return new WorkCheck.Fails("I'm not convinced yet. Which case haven't you tried?", finding, true);
    }
}
