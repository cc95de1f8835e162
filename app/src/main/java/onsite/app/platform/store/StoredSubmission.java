package onsite.app.platform.store;

import java.time.Instant;
import java.util.Optional;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;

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

    /// Whether it was imported, and doesn't fit our harness: it doesn't compile, or crashes on the very first example.
    /// That usually means other files, types or input, so it counts as solved, but not as judged.
    public boolean isMisfit() {
        return id.wasImported()
                && judgement().filter(StoredSubmission::failsAtOnce).isPresent();
    }

    private static boolean failsAtOnce(Judgement judgement) {
        Verdict first = judgement.cases().isEmpty()
                ? judgement.verdict()
                : judgement.cases().getFirst().verdict();
        return first == Verdict.COMPILE_ERROR || first == Verdict.RUN_TIME_ERROR;
    }

    public Optional<Judgement> judgement() {
        return judged.map(Judged::judgement);
    }
}
