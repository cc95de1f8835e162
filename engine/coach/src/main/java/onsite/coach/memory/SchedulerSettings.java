package onsite.coach.memory;

import java.time.Duration;
import java.util.List;

/// The parameters of the FSRS scheduler.
///
/// @param desiredRetention the recall probability at which an item is due; strictly between 0 and 1
/// @param learningSteps the delays before a new item graduates to intervals of days; empty for the long-term schedule
/// @param relearningSteps the same after a lapse
/// @param maximumIntervalDays the cap on intervals
public record SchedulerSettings(
        FsrsWeights weights,
        double desiredRetention,
        List<Duration> learningSteps,
        List<Duration> relearningSteps,
        int maximumIntervalDays) {

    /// The published FSRS-6 defaults: learning steps of 1 and 10 minutes, a relearning step of 10, and 90%
    /// retention.
    public static final SchedulerSettings DEFAULT = new SchedulerSettings(
            FsrsWeights.DEFAULT,
            0.9,
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(10)),
            List.of(Duration.ofMinutes(10)),
            36_500);

    public SchedulerSettings {
        if (!(desiredRetention > 0 && desiredRetention < 1)) {
            throw new IllegalArgumentException(
                    "a desired retention of " + desiredRetention + ": it lies between 0 and 1");
        }
        if (maximumIntervalDays < 1) {
            throw new IllegalArgumentException("a maximum interval of " + maximumIntervalDays + " days");
        }
        learningSteps = List.copyOf(learningSteps);
        relearningSteps = List.copyOf(relearningSteps);
        for (List<Duration> steps : List.of(learningSteps, relearningSteps)) {
            if (steps.stream().anyMatch(step -> !step.isPositive())) {
                throw new IllegalArgumentException("a step that is not positive in " + steps);
            }
        }
    }

    /// Returns a copy without learning steps, so that intervals are in days from the first review on.
    public SchedulerSettings withoutSteps() {
        return new SchedulerSettings(weights, desiredRetention, List.of(), List.of(), maximumIntervalDays);
    }

    public SchedulerSettings withRetention(double desired) {
        return new SchedulerSettings(weights, desired, learningSteps, relearningSteps, maximumIntervalDays);
    }
}
