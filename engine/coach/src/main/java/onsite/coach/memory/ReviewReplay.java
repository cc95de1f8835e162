package onsite.coach.memory;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Replays a review history through the scheduler, and returns the state after each review.
public final class ReviewReplay {
    private static final double MICROS_A_DAY = 86_400e6;

    private ReviewReplay() {}

    /// One past review.
    ///
    /// @param day days since the first review; may be fractional
    public record Review(Rating rating, double day) {}

    /// The result of one review.
    ///
    /// @param retrievability the recall probability just before it; 0 for the first review
    public record Step(Review review, double retrievability, ReviewState memory) {

        /// Whole days to the next review; 0 for a step within the day.
        public long intervalDays() {
            return memory.interval().toDays();
        }
    }

    /// @param reviews need not be chronological: one dated before its predecessor counts as no elapsed time
    public static List<Step> of(SchedulerSettings schedule, List<Review> reviews) {
        var scheduler = new ReviewScheduler(schedule);
        List<Step> steps = new ArrayList<>();
        Optional<ReviewState> memory = Optional.empty();
        for (Review review : reviews) {
            // Round, so that 2.1 and 1.1 are exactly one day apart.
            Instant at = Instant.EPOCH.plus(micros(Math.round(review.day() * MICROS_A_DAY)));
            double recall = scheduler.retrievability(memory, at);
            ReviewState after = scheduler.review(memory, review.rating(), at);
            steps.add(new Step(review, recall, after));
            memory = Optional.of(after);
        }
        return List.copyOf(steps);
    }

    private static Duration micros(long count) {
        return Duration.ofSeconds(count / 1_000_000, count % 1_000_000 * 1000);
    }
}
