class AllOne {
public:
    void inc(string key) {
        Position current = buckets.contains(key) ? buckets[key] : sorted.begin();
        Position higher = next(current);
        if (higher == sorted.end() || higher->count != current->count + 1) {
            higher = sorted.insert(higher, Bucket{current->count + 1, {}});
        }
        moveKey(key, current, higher);
    }

    void dec(string key) {
        Position current = buckets.at(key);
        if (prev(current)->count != current->count - 1) {
            sorted.insert(current, Bucket{current->count - 1, {}});
        }
        moveKey(key, current, prev(current));
    }

    string getMaxKey() {
        return buckets.empty() ? "" : *sorted.back().keys.begin();
    }

    string getMinKey() {
        return buckets.empty() ? "" : *next(sorted.begin())->keys.begin();
    }

private:
    struct Bucket {
        int count;
        unordered_set<string> keys;
    };
    using Position = list<Bucket>::iterator;

    list<Bucket> sorted{Bucket{0, {}}}; // by count; the first bucket is a sentinel
    unordered_map<string, Position> buckets;

    void moveKey(const string& key, Position from, Position to) {
        if (to->count == 0) {
            buckets.erase(key);
        } else {
            buckets[key] = to;
            to->keys.insert(key);
        }
        from->keys.erase(key);
        if (from != sorted.begin() && from->keys.empty()) {
            sorted.erase(from);
        }
    }
};
