class MaxStack {
public:
    void push(int x) {
        Entry entry{x, nextId++};
        stack.push_back(entry);
        heap.push(entry);
    }

    int pop() {
        return remove(stack.back());
    }

    int top() {
        return stack.back().value;
    }

    int peekMax() {
        return heap.top().value;
    }

    int popMax() {
        return remove(heap.top());
    }

private:
    struct Entry {
        int value;
        int id;

        auto operator<=>(const Entry&) const = default; // by value, then id
    };

    vector<Entry> stack;
    priority_queue<Entry> heap;
    unordered_set<int> removed;
    int nextId = 0;

    int remove(Entry entry) {
        removed.insert(entry.id);
        while (!stack.empty() && removed.contains(stack.back().id)) {
            stack.pop_back();
        }
        while (!heap.empty() && removed.contains(heap.top().id)) {
            heap.pop();
        }
        return entry.value;
    }
};
