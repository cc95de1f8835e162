package onsite.exercise;

/// Judges submissions for one exercise, each on a thread of its own.
///
/// If Onsite is killed meanwhile, it judges the submission again.
@FunctionalInterface
public interface Grader {
    /// @return Accepted only if the submission finishes the exercise
    /// @throws InterruptedException if Onsite is shutting down
    Judgement grade(Submission submission, Scope scope, Progress progress) throws InterruptedException;

    /// Does what the first submission in a language would otherwise wait for.
    default void prepare(Language language) {}

    /// Does what a submission of this saved draft would otherwise wait for, such as compiling it.
    /// Returns immediately.
    ///
    /// @param owner as in [Progress#owner]
    default void prepare(Submission draft, String owner) {}
}
