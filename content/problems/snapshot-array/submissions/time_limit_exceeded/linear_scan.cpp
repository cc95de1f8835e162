// Follow-up: walks back through the history of an index for each get.
class SnapshotArray {
    vector<vector<pair<int, int>>> histories;
    int snapshots = 0;

public:
    SnapshotArray(int length) : histories(length, {{0, 0}}) {}

    void set(int index, int val) {
        histories[index].push_back({snapshots, val});
    }

    int snap() {
        return snapshots++;
    }

    int get(int index, int snapId) {
        auto write = histories[index].rbegin();
        while (write->first > snapId) ++write;
        return write->second;
    }
};
