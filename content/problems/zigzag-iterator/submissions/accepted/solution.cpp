class ZigzagIterator {
public:
    ZigzagIterator(vector<int>& v1, vector<int>& v2) {
        enqueue(v1);
        enqueue(v2);
    }

    int next() {
        span<const int> source = turns.front();
        turns.pop();
        enqueue(source.subspan(1));
        return source.front();
    }

    bool hasNext() {
        return !turns.empty();
    }

private:
    queue<span<const int>> turns; // views of what's left of each vector

    void enqueue(span<const int> source) {
        if (!source.empty()) {
            turns.push(source);
        }
    }
};
