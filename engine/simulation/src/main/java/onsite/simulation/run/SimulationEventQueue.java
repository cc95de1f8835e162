package onsite.simulation.run;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The pending events, earliest first: a 4-ary heap, because that's half as deep as a binary one, and all four children
/// are in the same cache line.
final class SimulationEventQueue {
    private static final int CHILDREN = 4;

    /// The raw bits of each time. They sort like non-negative doubles, and integers can be compared without
    /// branches, which a processor couldn't predict here.
    private long[] times = new long[1024];

    private @Nullable Event[] events = new Event[1024];
    private int size;

    /// Whether the root event has just fired. The next event added takes its place, which saves half of the work.
    private boolean vacant;

    /// Seconds since the start of the run.
    double now;

    /// How many events have happened.
    long happened;

    boolean stopped;

    void after(double seconds, Event event) {
        at(now + seconds, event);
    }

    void at(double time, Event event) {
        long bits = Double.doubleToRawLongBits(time);
        if (vacant) {
            vacant = false;
            sink(bits, event, size);
            return;
        }
        if (size == times.length) {
            times = Arrays.copyOf(times, 2 * size);
            events = Arrays.copyOf(events, 2 * size);
        }
        int i = size++;
        while (i > 0) {
            int parent = (i - 1) / CHILDREN;
            if (times[parent] <= bits) {
                break;
            }
            times[i] = times[parent];
            events[i] = events[parent];
            i = parent;
        }
        times[i] = bits;
        events[i] = event;
    }

    /// Processes events up to this time, unless the run is stopped.
    void runUntil(double end) {
        long last = Double.doubleToRawLongBits(end);
        while (size > 0 && times[0] <= last) {
            if (stopped) {
                return;
            }
            now = Double.longBitsToDouble(times[0]);
            Event next = Objects.requireNonNull(events[0]);
            happened++;
            vacant = true;
            next.happen();
            if (vacant) {
                vacant = false;
                size--;
                sink(times[size], Objects.requireNonNull(events[size]), size);
                events[size] = null;
            }
        }
        now = end;
    }

    /// Puts an event at the root, and sifts it down.
    private void sink(long time, Event event, int end) {
        int i = 0;
        int first = 1;
        while (first < end) {
            int least = first + CHILDREN <= end ? leastOfFour(first) : leastOf(first, end);
            if (time <= times[least]) {
                break;
            }
            times[i] = times[least];
            events[i] = events[least];
            i = least;
            first = CHILDREN * i + 1;
        }
        times[i] = time;
        events[i] = event;
    }

    /// The sign of a difference tells which of two times is earlier.
    private int leastOfFour(int first) {
        long one = times[first];
        long two = times[first + 1];
        long three = times[first + 2];
        long four = times[first + 3];
        int left = first + (int) (two - one >>> 63);
        int right = first + 2 + (int) (four - three >>> 63);
        int chooseRight = (int) (Math.min(three, four) - Math.min(one, two) >> 63);
        return left ^ (left ^ right) & chooseRight;
    }

    private int leastOf(int first, int end) {
        int least = first;
        for (int child = first + 1; child < end; child++) {
            if (times[child] < times[least]) {
                least = child;
            }
        }
        return least;
    }
}
