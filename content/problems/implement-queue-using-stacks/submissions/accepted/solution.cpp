// The front of the queue is the top of `outgoing`, and its end is the top of `incoming`.
class MyQueue {
public:
    void push(int x) {
        incoming.push(x);
    }

    int pop() {
        int front = peek();
        outgoing.pop();
        return front;
    }

    int peek() {
        refill();
        return outgoing.top();
    }

    bool empty() {
        return incoming.empty() && outgoing.empty();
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
