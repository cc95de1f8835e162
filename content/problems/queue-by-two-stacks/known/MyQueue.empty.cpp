class StackQueue {
    MyQueue waiting;
    int count = 0;

public:
    void enqueue(int value) {
        waiting.push(value);
        count++;
    }

    int dequeue() {
        if (count == 0) return -1;
        count--;
        return waiting.pop();
    }

    int peek() {
        return count == 0 ? -1 : waiting.peek();
    }

    int size() {
        return count;
    }
};
