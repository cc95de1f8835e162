package onsite.coach.memory;

import java.time.Duration;
import java.time.Instant;

/// The scheduling state of one card or problem after its last review. Unreviewed items have none.
///
/// @param step the current learning step, from 0; 0 outside the learning steps
/// @param due the next review; not before the last review
public record ReviewState(MemoryState state, LearningPhase phase, int step, Instant lastReview, Instant due) {

    public ReviewState {
        if (step < 0) {
            throw new IllegalArgumentException("step " + step);
        }
        if (due.isBefore(lastReview)) {
            throw new IllegalArgumentException("due at " + due + ", before " + lastReview);
        }
    }

    /// Returns a copy that is due immediately.
    public ReviewState dueAtOnce() {
        return new ReviewState(state, phase, step, lastReview, lastReview);
    }

    public Duration interval() {
        return Duration.between(lastReview, due);
    }

    /// Whole days since the last review; 0 if the clock was set back.
    public long daysSince(Instant now) {
        return Math.max(0, Duration.between(lastReview, now).toDays());
    }
}
