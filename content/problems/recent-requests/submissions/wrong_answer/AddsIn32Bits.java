import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: overflows a 32-bit integer when it adds `window` to a time, so requests expire early.
class RecentRequests {
    private final int window;
    private final Deque<Integer> times = new ArrayDeque<>();

    RecentRequests(int window) {
        this.window = window;
    }

    int ping(int time) {
        while (!times.isEmpty() && times.getFirst() + window <= time) {
            times.removeFirst();
        }
        times.addLast(time);
        return times.size();
    }
}
