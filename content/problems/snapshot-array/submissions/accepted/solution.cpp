class SnapshotArray {
public:
    SnapshotArray(int length) {}

    void set(int index, int val) {
        histories[index].push_back({nextId, val});
    }

    int snap() {
        return nextId++;
    }

    int get(int index, int snapId) {
        const auto& history = histories[index];
        // Binary search for the first write after the snapshot.
        auto later = ranges::upper_bound(history, snapId, {}, &Write::snapId);
        return later == history.begin() ? 0 : prev(later)->value;
    }

private:
    struct Write {
        int snapId;
        int value;
    };

    unordered_map<int, vector<Write>> histories; // oldest write first
    int nextId = 0;
};
