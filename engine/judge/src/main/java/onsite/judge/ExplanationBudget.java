package onsite.judge;

import java.time.Duration;

/// What one explanation may cost. A larger budget can make it more complete, but never changes a verdict.
///
/// @param shrinking wall time to find the smallest failing input
/// @param weighing CPU time to measure memory
public record ExplanationBudget(Duration shrinking, Duration weighing) {
    public static final ExplanationBudget DEFAULT =
            new ExplanationBudget(Duration.ofSeconds(2), Duration.ofMillis(500));

    public ExplanationBudget withShrinking(Duration time) {
        return new ExplanationBudget(time, weighing);
    }
}
