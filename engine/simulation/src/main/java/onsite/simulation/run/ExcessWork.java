package onsite.simulation.run;

/// A CUSUM test (Page, 1954) for more work than a slice's share of the servers can do. All times are server seconds.
final class ExcessWork {
    /// How many requests' worth of extra work is put down to chance.
    private static final double CHANCE = 50;

    private final int batch;
    private double excessSeconds;
    private double busySeconds;
    private long visits;

    /// @param batch the most visits that one call causes
    ExcessWork(int batch) {
        this.batch = batch;
    }

    /// Forgets the past, and starts the average with one visit of the expected length.
    void restart(double expectedSeconds) {
        excessSeconds = 0;
        busySeconds = expectedSeconds;
        visits = 1;
    }

    void countVisit() {
        visits++;
    }

    void countBusy(double seconds) {
        busySeconds += seconds;
    }

    double secondsPerVisit() {
        return busySeconds / Math.max(1, visits);
    }

    /// @param seconds beyond the slice's share; negative if servers were idle
    /// @return whether the excess is now more than chance explains
    boolean add(double seconds) {
        double limit = CHANCE * batch * secondsPerVisit();
        double sum = excessSeconds + seconds;
        excessSeconds = Math.clamp(sum, 0, limit);
        return sum > limit;
    }

    boolean remains() {
        return excessSeconds > 0;
    }
}
