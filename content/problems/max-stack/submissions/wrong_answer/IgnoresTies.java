import java.util.*;

// Wrong: removes an arbitrary copy of the maximum instead of the one closest to the top.
class MaxStack {
    private record Entry(int value, int id) {}

    private final Deque<Entry> stack = new ArrayDeque<>();
    private final Queue<Entry> heap =
            new PriorityQueue<>(Comparator.comparingInt(Entry::value).reversed());
    private final Set<Integer> removed = new HashSet<>();
    private int nextId;

    void push(int x) {
        Entry entry = new Entry(x, nextId++);
        stack.push(entry);
        heap.add(entry);
    }

    int pop() {
        return remove(stack.peek());
    }

    int top() {
        return stack.peek().value();
    }

    int peekMax() {
        return heap.peek().value();
    }

    int popMax() {
        return remove(heap.peek());
    }

    private int remove(Entry entry) {
        removed.add(entry.id());
        while (!stack.isEmpty() && removed.contains(stack.peek().id())) {
            stack.pop();
        }
        while (!heap.isEmpty() && removed.contains(heap.peek().id())) {
            heap.poll();
        }
        return entry.value();
    }
}
