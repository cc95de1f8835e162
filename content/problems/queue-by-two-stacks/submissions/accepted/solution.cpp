// The front of the queue is the top of `outgoing`, and its end is the top of `incoming`.
class StackQueue {
public:
    void enqueue(int value) {
        incoming.push(value);
    }

    int dequeue() {
        int front = peek();
        if (!outgoing.empty()) {
            outgoing.pop();
        }
        return front;
    }

    int peek() {
        refill();
        return outgoing.empty() ? -1 : outgoing.top();
    }

    int size() {
        return ssize(incoming) + ssize(outgoing);
    }

private:
    stack<int> incoming;
    stack<int> outgoing;

    void refill() {
        if (outgoing.empty()) {
            while (!incoming.empty()) {
                outgoing.push(incoming.top());
                incoming.pop();
            }
        }
    }
};
