class RandomizedCollection {
public:
    bool insert(int val) {
        indices[val].insert(ssize(values));
        values.push_back(val);
        return indices[val].size() == 1;
    }

    bool remove(int val) {
        if (!indices.contains(val)) {
            return false;
        }
        int gap = *indices[val].begin();
        indices[val].erase(gap);
        int last = values.back();
        values[gap] = last;
        values.pop_back();
        // Add before removing, because the gap may be the last index.
        indices[last].insert(gap);
        indices[last].erase(ssize(values));
        if (indices[val].empty()) {
            indices.erase(val);
        }
        return true;
    }

    int getRandom() {
        uniform_int_distribution<int> index(0, ssize(values) - 1);
        return values[index(random)];
    }

private:
    vector<int> values;
    unordered_map<int, unordered_set<int>> indices;
    mt19937 random{random_device{}()};
};
