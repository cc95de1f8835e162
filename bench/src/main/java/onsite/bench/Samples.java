package onsite.bench;

import java.util.ArrayList;
import java.util.List;

/// Measurements of one kind, usually durations in milliseconds.
final class Samples {
    private final List<Double> durations = new ArrayList<>();

    void add(double millis) {
        durations.add(millis);
    }

    /// @param began a value of [System#nanoTime]
    void addSince(long began) {
        add(millisSince(began));
    }

    /// @param began a value of [System#nanoTime]
    static double millisSince(long began) {
        return (System.nanoTime() - began) / 1e6;
    }

    int size() {
        return durations.size();
    }

    /// For an even count, the mean of the two in the middle.
    double median() {
        List<Double> sorted = durations.stream().sorted().toList();
        return (sorted.get((size() - 1) / 2) + sorted.get(size() / 2)) / 2;
    }

    /// @param share the quantile, such as 0.5 for the median; uses the nearest rank
    double millis(double share) {
        List<Double> sorted = durations.stream().sorted().toList();
        int rank = (int) Math.ceil(share * sorted.size());
        return sorted.get(Math.max(0, rank - 1));
    }
}
