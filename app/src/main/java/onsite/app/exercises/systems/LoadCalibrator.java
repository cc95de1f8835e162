package onsite.app.exercises.systems;

import onsite.systems.run.LoadGenerator;

/// Finds a request rate that this machine can sustain, so that an experiment begins with a healthy system. It halves
/// the rate, rounded down to a slider step, until two seconds in a row are healthy. Not thread-safe.
final class LoadCalibrator {
    private static final int RATE_MAX = 100;
    private static final int RATE_MIN = 10;
    private static final int GOOD_SECONDS = 2;
    private static final double MEDIAN_MILLIS_MAX = 100;

    private final int start;
    private int rate;
    private int goodSeconds;

    /// Skips the first second at a new rate, which still reflects cold clients or a backlog.
    private boolean changed = true;

    /// @param wanted the rate that the system's experiments ask for
    LoadCalibrator(int wanted) {
        start = Math.min(RATE_MAX, wanted);
        rate = start;
    }

    boolean isLowered() {
        return rate < start;
    }

    int rate() {
        return rate;
    }

    boolean isFound() {
        return goodSeconds >= GOOD_SECONDS || rate <= RATE_MIN;
    }

    void observe(LoadGenerator.Second second) {
        if (changed) {
            changed = false;
        } else if (second.succeeded() >= 0.8 * rate && second.medianMillis() <= MEDIAN_MILLIS_MAX) {
            goodSeconds++;
        } else {
            rate = Math.max(RATE_MIN, rate / 2 / LiveSystemView.RATE_STEP * LiveSystemView.RATE_STEP);
            goodSeconds = 0;
            changed = true;
        }
    }
}
