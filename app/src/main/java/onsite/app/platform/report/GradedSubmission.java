package onsite.app.platform.report;

import java.util.Optional;
import onsite.app.platform.registry.ExerciseStage;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;

/// The input of a [Report].
///
/// @param previous the code that had passed the previous stage by then; empty in a terminal, which keeps no history
public record GradedSubmission(
        Submission submission, TestScope scope, Judgement judgement, Optional<Submission> previous) {

    /// The stage that it was submitted for, 1-based.
    ///
    /// @param stages the number of stages that the exercise has
    public int stage(int stages) {
        return ExerciseStage.number(submission.exercise(), stages).orElseThrow();
    }

    /// Whether it ran on all tests, rather than on samples or custom input.
    public boolean counts() {
        return scope instanceof TestScope.All;
    }
}
