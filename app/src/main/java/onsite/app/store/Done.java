package onsite.app.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;

/// Something that the candidate practiced.
///
/// @param cause identifies what they did: a submission, a question of a round, or an exercise that
///   they rated themselves
/// @param rating empty if they spent time on the exercise, but didn't finish it
/// @param reason for the rating; empty if the candidate chose it. For a submission that has no
///   rating, the code of its verdict
/// @param spent at most a day
/// @param at when they handed it in
public record Done(
        String cause, ExerciseId exercise, Optional<Rating> rating, String reason, Duration spent, Instant at) {
    private static final Duration SPENT_MAX = Duration.ofDays(1);
    private static final String CHANGED = " You changed this rating.";

    public Done {
        if (spent.isNegative() || spent.compareTo(SPENT_MAX) > 0) {
            throw new IllegalArgumentException("an exercise takes at most a day, not " + spent);
        }
    }

    /// What the candidate rated themselves, which they do at most once at a time.
    public static Done rated(ExerciseId exercise, Rating rating, Duration spent, Instant at) {
        return new Done(ownCauses(exercise) + at.toEpochMilli(), exercise, Optional.of(rating), "", spent, at);
    }

    /// How the causes of what they rated themselves begin.
    static String ownCauses(ExerciseId exercise) {
        return exercise.text() + "@";
    }

    /// Whether Onsite judged it.
    public boolean isSubmission() {
        return SubmissionId.isId(cause);
    }

    boolean isChanged() {
        return reason.endsWith(CHANGED);
    }

    /// With the rating that the candidate chose instead.
    Done changed(Rating other) {
        return rating.isEmpty() || rating.get() == other
                ? this
                : new Done(cause, exercise, Optional.of(other), reason + CHANGED, spent, at);
    }
}
