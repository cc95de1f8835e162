import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: compares numbers by identity instead of value, so a popped minimum can stay.
class MinStack {
    private final Deque<Integer> values = new ArrayDeque<>();
    private final Deque<Integer> minimums = new ArrayDeque<>();

    void push(int val) {
        values.push(val);
        if (minimums.isEmpty() || val <= minimums.peek()) {
            minimums.push(val);
        }
    }

    void pop() {
        Integer val = values.pop();
        if (val == minimums.peek()) {
            minimums.pop();
        }
    }

    int top() {
        return values.peek();
    }

    int getMin() {
        return minimums.peek();
    }
}
