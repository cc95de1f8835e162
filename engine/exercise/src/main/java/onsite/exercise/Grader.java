package onsite.exercise;

import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement.CompilerMessage;

/// Judges submissions for one exercise, each on its own thread.
///
/// If Onsite is killed while judging, it judges the submission again after the restart.
@FunctionalInterface
public interface Grader {
    /// @return Accepted only if the submission finishes the exercise
    /// @throws InterruptedException if Onsite is shutting down
    Judgement grade(Submission submission, TestScope scope, JudgingListener progress) throws InterruptedException;

    /// Warms up a language, so that its first submission doesn't have to wait.
    default void prepare(Language language) {}

    /// Prepares a saved draft for submission in the background, such as by compiling it. Returns immediately.
    ///
    /// @param owner as in [JudgingListener#owner]
    default void prepare(Submission draft, String owner) {}

    /// Compiles a draft for the editor, without judging it or taking a submission's place in the queue.
    ///
    /// @param owner as in [JudgingListener#owner]
    /// @return empty if this grader can't tell
    /// @throws Exception if Onsite itself failed, or is shutting down
    default Optional<List<CompilerMessage>> compileErrors(Submission draft, String owner) throws Exception {
        return Optional.empty();
    }

    /// Describes the known mistakes that this code behaves like. Each completes "a solution that…".
    ///
    /// @throws Exception if Onsite itself failed, or is shutting down
    default List<String> mistakes(Submission code) throws Exception {
        return List.of();
    }

    /// Whether a custom input is free text for the program's standard input.
    default boolean takesStandardInput() {
        return false;
    }
}
