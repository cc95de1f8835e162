class FirstUnique {
public:
    FirstUnique(vector<int>& nums) {
        for (int value : nums) {
            add(value);
        }
    }

    int showFirstUnique() {
        while (!candidates.empty() && counts[candidates.front()] > 1) {
            candidates.pop();
        }
        return candidates.empty() ? -1 : candidates.front();
    }

    void add(int value) {
        counts[value]++;
        candidates.push(value);
    }

private:
    unordered_map<int, int> counts;
    queue<int> candidates;
};
