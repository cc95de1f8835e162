/// Wrong: never reuses freed slots, so the queue stays full after `k` insertions.
class MyCircularQueue {
    private final int[] slots;
    private int head;
    private int size;

    MyCircularQueue(int k) {
        slots = new int[k];
    }

    boolean enQueue(int value) {
        if (isFull()) {
            return false;
        }
        slots[head + size] = value;
        size++;
        return true;
    }

    boolean deQueue() {
        if (isEmpty()) {
            return false;
        }
        head++;
        size--;
        return true;
    }

    int front() {
        return isEmpty() ? -1 : slots[head];
    }

    int rear() {
        return isEmpty() ? -1 : slots[head + size - 1];
    }

    boolean isEmpty() {
        return size == 0;
    }

    boolean isFull() {
        return head + size == slots.length;
    }
}
