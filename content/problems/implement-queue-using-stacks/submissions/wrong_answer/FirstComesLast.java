import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: returns the newest value instead of the oldest.
class MyQueue {
    private final Deque<Integer> values = new ArrayDeque<>();

    void push(int x) {
        values.push(x);
    }

    int pop() {
        return values.pop();
    }

    int peek() {
        return values.peek();
    }

    boolean empty() {
        return values.isEmpty();
    }
}
