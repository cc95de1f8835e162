class LRUCache {
public:
    LRUCache(int capacity) : capacity(capacity) {}

    int get(int key) {
        auto found = entries.find(key);
        if (found == entries.end()) {
            return -1;
        }
        makeNewest(found->second);
        return found->second->value;
    }

    void put(int key, int value) {
        if (auto found = entries.find(key); found != entries.end()) {
            found->second->value = value;
            makeNewest(found->second);
            return;
        }
        if (ssize(entries) == capacity) {
            entries.erase(used.front().key);
            used.pop_front();
        }
        entries[key] = used.insert(used.end(), Entry{key, value});
    }

private:
    struct Entry {
        int key;
        int value;
    };

    int capacity;
    list<Entry> used; // doubly linked, least recently used first
    unordered_map<int, list<Entry>::iterator> entries;

    // Relinks the node in O(1). Its iterator stays valid.
    void makeNewest(list<Entry>::iterator entry) {
        used.splice(used.end(), used, entry);
    }
};
