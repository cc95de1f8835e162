package onsite.concurrency.inside;

import java.util.Arrays;

/// A vector clock for the happens-before relation. Grows as threads are added.
final class VectorClock {
    private int[] times = new int[4];

    int of(int thread) {
        return thread < times.length ? times[thread] : 0;
    }

    void learn(VectorClock other) {
        if (other.times.length > times.length) {
            times = Arrays.copyOf(times, other.times.length);
        }
        for (int i = 0; i < other.times.length; i++) {
            times[i] = Math.max(times[i], other.times[i]);
        }
    }

    void tick(int thread) {
        if (thread >= times.length) {
            times = Arrays.copyOf(times, thread + 4);
        }
        times[thread]++;
    }
}
