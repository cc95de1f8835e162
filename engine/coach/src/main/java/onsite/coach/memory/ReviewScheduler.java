package onsite.coach.memory;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Computes when an item is next due: short learning steps while it's new or after a lapse, then intervals of whole
/// days based on its stability. Immutable.
public final class ReviewScheduler {
    private final SchedulerSettings schedule;
    private final FsrsModel model;

    public ReviewScheduler(SchedulerSettings schedule) {
        this.schedule = schedule;
        this.model = new FsrsModel(schedule.weights());
    }

    /// A scheduler whose intervals are at least a day, even after the first review.
    public ReviewScheduler withoutSteps() {
        return new ReviewScheduler(schedule.withoutSteps());
    }

    /// The recall probability at an instant; 0 for an item that was never reviewed.
    public double retrievability(Optional<ReviewState> memory, Instant at) {
        return memory.map(known -> model.retrievability(known.state().stability(), (double) known.daysSince(at)))
                .orElse(0.0);
    }

    /// Returns the item's state after a review.
    ///
    /// @param before empty for the first review
    /// @param at an instant before the last review counts as no elapsed time
    public ReviewState review(Optional<ReviewState> before, Rating rating, Instant at) {
        if (before.isEmpty()) {
            return scheduled(model.first(rating), LearningPhase.LEARNING, 0, rating, at);
        }
        ReviewState memory = before.get();
        MemoryState state = model.next(memory.state(), memory.daysSince(at), rating);
        return scheduled(state, memory.phase(), memory.step(), rating, at);
    }

    private ReviewState scheduled(MemoryState state, LearningPhase phase, int step, Rating rating, Instant at) {
        return switch (phase) {
            case LEARNING -> inSteps(state, phase, schedule.learningSteps(), step, rating, at);
            case RELEARNING -> inSteps(state, phase, schedule.relearningSteps(), step, rating, at);
            case REVIEW -> {
                List<Duration> steps = schedule.relearningSteps();
                yield rating.recalled() || steps.isEmpty()
                        ? inDays(state, at)
                        : waiting(state, LearningPhase.RELEARNING, 0, steps.getFirst(), at);
            }
        };
    }

    private ReviewState inSteps(
            MemoryState state, LearningPhase phase, List<Duration> steps, int step, Rating rating, Instant at) {
        // The memory may come from a schedule with more steps than this one has.
        boolean pastSteps = step >= steps.size() && rating.recalled();
        if (steps.isEmpty() || pastSteps) {
            return inDays(state, at);
        }
        return switch (rating) {
            case AGAIN -> waiting(state, phase, 0, steps.getFirst(), at);
            case HARD -> waiting(state, phase, step, hardWait(steps, step), at);
            case GOOD ->
                step + 1 == steps.size() ? inDays(state, at) : waiting(state, phase, step + 1, steps.get(step + 1), at);
            case EASY -> inDays(state, at);
        };
    }

    /// The delay after Hard, which repeats the step. On the first step, it's the mean of the first two steps, or
    /// 1.5 times the only one.
    private static Duration hardWait(List<Duration> steps, int step) {
        if (step > 0) {
            return steps.get(step);
        }
        return steps.size() == 1
                ? steps.getFirst().multipliedBy(3).dividedBy(2)
                : steps.getFirst().plus(steps.get(1)).dividedBy(2);
    }

    private static ReviewState waiting(MemoryState state, LearningPhase phase, int step, Duration wait, Instant at) {
        return new ReviewState(state, phase, step, at, at.plus(wait));
    }

    private ReviewState inDays(MemoryState state, Instant at) {
        long days = intervalDays(state.stability());
        return new ReviewState(state, LearningPhase.REVIEW, 0, at, at.plus(Duration.ofDays(days)));
    }

    /// Whole days until retrievability falls to the desired retention, clamped between 1 and the maximum. Rounds
    /// half to even.
    public long intervalDays(double stability) {
        double days = Math.rint(model.interval(stability, schedule.desiredRetention()));
        return (long) Math.clamp(days, 1, schedule.maximumIntervalDays());
    }
}
