class LFUCache {
public:
    LFUCache(int capacity) : capacity(capacity) {}

    int get(int key) {
        if (!entries.contains(key)) {
            return -1;
        }
        promote(key);
        return entries[key].value;
    }

    void put(int key, int value) {
        if (entries.contains(key)) {
            promote(key);
        } else {
            if (ssize(entries) == capacity) {
                int victim = buckets[minCount].front();
                unlink(victim);
                entries.erase(victim);
            }
            link(key, 1);
            minCount = 1;
        }
        entries[key].value = value;
    }

private:
    struct Entry {
        int value;
        int count;
        list<int>::iterator position; // in its bucket
    };

    int capacity;
    unordered_map<int, Entry> entries;
    unordered_map<int, list<int>> buckets; // keys by count, oldest first
    int minCount = 0;

    void promote(int key) {
        unlink(key);
        link(key, entries[key].count + 1);
        if (!buckets.contains(minCount)) {
            minCount++;
        }
    }

    void link(int key, int count) {
        Entry& entry = entries[key];
        list<int>& bucket = buckets[count];
        entry.count = count;
        entry.position = bucket.insert(bucket.end(), key);
    }

    void unlink(int key) {
        const Entry& entry = entries[key];
        list<int>& bucket = buckets[entry.count];
        bucket.erase(entry.position);
        if (bucket.empty()) {
            buckets.erase(entry.count);
        }
    }
};
