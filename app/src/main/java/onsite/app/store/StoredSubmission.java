package onsite.app.store;

import java.time.Instant;
import java.util.Optional;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;

/// A submission as stored in the log.
///
/// @param at when it was received
/// @param owed whether Onsite will judge it without being asked again
/// @param judged empty while it waits for its verdict
public record StoredSubmission(
        SubmissionId id, Submission submission, TestScope scope, Instant at, boolean owed, Optional<Judged> judged) {

    /// @param at when the verdict was reached
    /// @param explained false while an explanation may still be added to the verdict
    public record Judged(Judgement judgement, Instant at, boolean explained) {}

    /// Whether it counts, unlike a run on samples or custom input.
    public boolean counts() {
        return scope instanceof TestScope.All;
    }

    public Optional<Judgement> judgement() {
        return judged.map(Judged::judgement);
    }
}
