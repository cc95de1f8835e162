import java.util.ArrayDeque;
import java.util.Queue;

// Wrong: keeps the running sum in single precision, so rounding errors remain after large values
// leave the window.
class MovingAverage {
    private final Queue<Integer> window = new ArrayDeque<>();
    private final int size;
    private float sum;

    MovingAverage(int size) {
        this.size = size;
    }

    double next(int val) {
        window.add(val);
        sum += val;
        if (window.size() > size) {
            sum -= window.remove();
        }
        return sum / window.size();
    }
}
