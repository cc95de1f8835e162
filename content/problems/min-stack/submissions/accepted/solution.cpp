class MinStack {
public:
    void push(int val) {
        int minimum = frames.empty() ? val : min(val, getMin());
        frames.push({val, minimum});
    }

    void pop() {
        frames.pop();
    }

    int top() {
        return frames.top().val;
    }

    int getMin() {
        return frames.top().minimum;
    }

private:
    struct Frame {
        int val;
        int minimum; // of all values up to this frame
    };

    stack<Frame> frames;
};
