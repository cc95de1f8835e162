package onsite.app.platform.registry;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;

/// One practice attempt at an exercise.
///
/// @param cause identifies the attempt: a submission, a question of a round, or a self-rated exercise
/// @param rating empty if they spent time on the exercise, but didn't finish it
/// @param reason for the rating; empty if the candidate chose it. For a submission that has no rating, the code of its
///     verdict
/// @param spent at most a day
/// @param at when they submitted it
public record PracticeEntry(
        String cause, ExerciseId exercise, Optional<Rating> rating, String reason, Duration spent, Instant at) {
    /// Practice attempts, keyed by cause.
    public static final JournalEntryKind<PracticeEntry> KIND = JournalEntryKind.of(
                    "done", PracticeEntry.class, Trait.LATEST_WINS)
            .parsedFirstBy(PracticeEntryParser::read);

    private static final Duration SPENT_MAX = Duration.ofDays(1);
    private static final String CHANGED = " You changed this rating.";

    /// Stored in the reason, so that the rating is corrected even after a restart.
    public static final String PROVISIONAL = " Onsite is still checking the complexity that you stated.";

    private static final String NOT_JUDGED = "You solved this on another site, and Onsite hasn't judged it.";

    public PracticeEntry {
        if (spent.isNegative() || spent.compareTo(SPENT_MAX) > 0) {
            throw new IllegalArgumentException("an exercise takes at most a day, not " + spent);
        }
    }

    /// A self-rated attempt, identified by its exercise and timestamp.
    public static PracticeEntry rated(ExerciseId exercise, Rating rating, Duration spent, Instant at) {
        return new PracticeEntry(ownCauses(exercise) + at.toEpochMilli(), exercise, Optional.of(rating), "", spent, at);
    }

    /// An attempt that Onsite rated, identified by its exercise and session.
    public static PracticeEntry scored(
            ExerciseId exercise, SubmissionId session, Rating rating, String reason, Duration spent, Instant at) {
        return new PracticeEntry(
                exercise.text() + "#" + session.text(), exercise, Optional.of(rating), reason, spent, at);
    }

    /// The candidate's word that they solved an exercise on another site.
    public static PracticeEntry listed(ExerciseId exercise, Instant at) {
        return new PracticeEntry(
                exercise.text() + "#" + SubmissionId.IMPORTED,
                exercise,
                Optional.of(Rating.HARD),
                NOT_JUDGED,
                Duration.ZERO,
                at);
    }

    /// The same attempt, solved by the candidate's word.
    public PracticeEntry unjudged() {
        return new PracticeEntry(cause, exercise, Optional.of(Rating.HARD), NOT_JUDGED, spent, at);
    }

    /// Whether it happened on another site, where Onsite saw neither hints nor time.
    public boolean wasImported() {
        return cause.endsWith(SubmissionId.IMPORTED);
    }

    /// Whether it's from [#listed].
    public boolean isListed() {
        return cause.endsWith("#" + SubmissionId.IMPORTED);
    }

    /// The `cause` prefix of an exercise's self-rated attempts.
    static String ownCauses(ExerciseId exercise) {
        return exercise.text() + "@";
    }

    /// Whether Onsite judged it.
    public boolean isSubmission() {
        return SubmissionId.isId(cause);
    }

    /// A copy whose rating holds only until the stated complexity has been measured.
    public PracticeEntry provisional() {
        return rating.isEmpty() ? this : new PracticeEntry(cause, exercise, rating, reason + PROVISIONAL, spent, at);
    }

    boolean isChanged() {
        return reason.endsWith(CHANGED);
    }

    /// A copy with the candidate's own rating.
    PracticeEntry changed(Rating other) {
        return rating.isEmpty() || rating.get() == other
                ? this
                : new PracticeEntry(cause, exercise, Optional.of(other), reason + CHANGED, spent, at);
    }
}
