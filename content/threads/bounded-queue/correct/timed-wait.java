// Checks again every 10 ms, without notify. Don't ship it: polling adds delay and wastes CPU.
import java.util.ArrayDeque;
import java.util.Queue;

final class BoundedQueue<T> {
    private final Queue<T> items = new ArrayDeque<>();
    private final int capacity;

    BoundedQueue(int capacity) {
        this.capacity = capacity;
    }

    synchronized void put(T item) throws InterruptedException {
        while (items.size() == capacity) {
            wait(10);
        }
        items.add(item);
    }

    synchronized T take() throws InterruptedException {
        while (items.isEmpty()) {
            wait(10);
        }
        return items.remove();
    }
}
