class RandomizedSet {
public:
    bool insert(int val) {
        if (indices.contains(val)) {
            return false;
        }
        indices[val] = ssize(values);
        values.push_back(val);
        return true;
    }

    bool remove(int val) {
        if (!indices.contains(val)) {
            return false;
        }
        int gap = indices[val];
        int last = values.back();
        values[gap] = last;
        indices[last] = gap;
        // Delete only now, because val itself may be the last value.
        values.pop_back();
        indices.erase(val);
        return true;
    }

    int getRandom() {
        uniform_int_distribution<int> index(0, ssize(values) - 1);
        return values[index(random)];
    }

private:
    vector<int> values;
    unordered_map<int, int> indices;
    mt19937 random{random_device{}()};
};
