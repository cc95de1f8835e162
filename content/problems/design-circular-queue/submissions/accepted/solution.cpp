class MyCircularQueue {
public:
    MyCircularQueue(int k) : slots(k) {}

    bool enQueue(int value) {
        if (isFull()) {
            return false;
        }
        slots[(head + size) % ssize(slots)] = value;
        size++;
        return true;
    }

    bool deQueue() {
        if (isEmpty()) {
            return false;
        }
        head = (head + 1) % ssize(slots);
        size--;
        return true;
    }

    int front() {
        return isEmpty() ? -1 : slots[head];
    }

    int rear() {
        return isEmpty() ? -1 : slots[(head + size - 1) % ssize(slots)];
    }

    bool isEmpty() {
        return size == 0;
    }

    bool isFull() {
        return size == ssize(slots);
    }

private:
    vector<int> slots;
    int head = 0;
    int size = 0;
};
