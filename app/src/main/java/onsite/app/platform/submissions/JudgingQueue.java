package onsite.app.platform.submissions;

import java.util.Optional;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;

/// The queue of submissions awaiting a verdict: in memory for a single user, or in PostgreSQL for a group. Thread-safe.
sealed interface JudgingQueue extends AutoCloseable permits InMemoryJudgingQueue, DatabaseJudgingQueue {
    /// Admission control; call it before adding.
    ///
    /// @throws onsite.app.platform.text.RefusalException if the queue isn't accepting submissions
    void admit();

    /// Stores the submission, which guarantees that it will get a verdict.
    ///
    /// @throws onsite.app.platform.text.RefusalException if this user has too many waiting
    void add(PersonId person, SubmissionId id, Submission submission, TestScope scope);

    /// Enqueues a stored submission that has no verdict.
    ///
    /// @throws onsite.app.platform.text.RefusalException if this user has too many waiting
    void add(StoredSubmission stored);

    /// @return empty unless a verdict or an explanation is pending
    Optional<JudgingEventBroadcaster> follow(SubmissionId id);

    boolean has(SubmissionId id);

    /// Warms up the judge for an exercise. Returns immediately.
    void prepare(ExerciseId exercise, Language language);

    /// Warms up the judge for a saved draft. Returns immediately. Does nothing in a group, because any worker may
    /// get the submission.
    default void prepare(PersonId person, Submission draft) {}

    /// Resumes the submissions that a stopped server left unjudged, and picks up imported ones.
    void recover();

    /// Whether this server is shutting down, and others can follow its submissions.
    default boolean isHandedOver() {
        return false;
    }

    /// Empty for a single user, who needs no workers. Never waits for the database.
    default Optional<WorkerAvailability> workers() {
        return Optional.empty();
    }

    /// The number of submissions that this server is waiting for.
    int size();

    @Override
    void close();
}
