// Too slow: scans the whole stack for its maximum.
class MaxStack {
    vector<int> values;

public:
    void push(int x) {
        values.push_back(x);
    }

    int pop() {
        int value = values.back();
        values.pop_back();
        return value;
    }

    int top() {
        return values.back();
    }

    int peekMax() {
        return ranges::max(values);
    }

    int popMax() {
        auto largest = max_element(values.rbegin(), values.rend());
        int value = *largest;
        values.erase(next(largest).base());
        return value;
    }
};
