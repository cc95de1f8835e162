// Wraps around with a bit mask, which overwrites items unless the capacity is a power of two.
final class BoundedQueue<T> {
    private final Object[] ring;
    private int head;
    private int tail;

    BoundedQueue(int capacity) {
        ring = new Object[capacity];
    }

    synchronized void put(T item) throws InterruptedException {
        while (tail - head == ring.length) {
            wait();
        }
        ring[tail++ & (ring.length - 1)] = item;
        notifyAll();
    }

    @SuppressWarnings("unchecked")
    synchronized T take() throws InterruptedException {
        while (tail == head) {
            wait();
        }
        notifyAll();
        return (T) ring[head++ & (ring.length - 1)];
    }
}
