package onsite.app.submissions;

import java.util.Optional;
import onsite.app.store.Person;
import onsite.app.store.StoredSubmission;
import onsite.app.store.SubmissionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Scope;
import onsite.exercise.Submission;

/// Where submissions wait for their verdicts: in memory for one person, or in PostgreSQL for a
/// group. Thread-safe.
sealed interface JudgingQueue extends AutoCloseable permits LocalQueue, GroupQueue {
    /// Call it before adding.
    ///
    /// @throws onsite.app.web.Refusal if the queue takes nothing now
    void admit();

    /// Stores the submission. From then on, it will get a verdict.
    ///
    /// @throws onsite.app.web.Refusal if this person has too many waiting
    void add(Person person, SubmissionId id, Submission submission, Scope scope);

    /// Asks for the verdict on a stored submission that has none.
    ///
    /// @throws onsite.app.web.Refusal if this person has too many waiting
    void add(StoredSubmission stored);

    /// @return empty unless a verdict or an explanation is on its way
    Optional<JudgingEvents> follow(SubmissionId id);

    boolean has(SubmissionId id);

    /// Prepares the first verdict on an exercise. Returns immediately.
    void prepare(ExerciseId exercise, Language language);

    /// Prepares the verdict on a saved draft. Returns immediately. A group does nothing, because
    /// any of its workers may get the submission.
    default void prepare(Person person, Submission draft) {}

    /// Takes over what a server left behind when it ended.
    void recover();

    /// Whether this server is shutting down, and others can follow its submissions.
    default boolean isHandedOver() {
        return false;
    }

    /// How many submissions this server is waiting for.
    int size();

    @Override
    void close();
}
