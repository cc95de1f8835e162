import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: refills the output stack before it's empty, so newer values jump ahead of older ones.
class MyQueue {
    private final Deque<Integer> incoming = new ArrayDeque<>();
    private final Deque<Integer> outgoing = new ArrayDeque<>();

    void push(int x) {
        incoming.push(x);
    }

    int pop() {
        refill();
        return outgoing.pop();
    }

    int peek() {
        refill();
        return outgoing.peek();
    }

    boolean empty() {
        return incoming.isEmpty() && outgoing.isEmpty();
    }

    private void refill() {
        while (!incoming.isEmpty()) {
            outgoing.push(incoming.pop());
        }
    }
}
