import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: stores differences from the minimum, which overflow 32 bits.
class MinStack {
    private final Deque<Integer> differences = new ArrayDeque<>();
    private int minimum;

    void push(int val) {
        if (differences.isEmpty()) {
            minimum = val;
        }
        int difference = val - minimum;
        differences.push(difference);
        if (difference < 0) {
            minimum = val;
        }
    }

    void pop() {
        int difference = differences.pop();
        if (difference < 0) {
            minimum -= difference;
        }
    }

    int top() {
        int difference = differences.peek();
        return difference < 0 ? minimum : minimum + difference;
    }

    int getMin() {
        return minimum;
    }
}
