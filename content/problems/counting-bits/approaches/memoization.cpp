class Solution {
public:
    vector<int> countBits(int n) {
        cache.assign(n + 1, nullopt);
        vector<int> counts(n + 1);
        for (int i = 0; i <= n; i++) {
            counts[i] = count(i);
        }
        return counts;
    }

private:
    vector<optional<int>> cache;

    // The number of 1 bits in i.
    int count(int i) {
        if (i == 0) {
            return 0;
        }
        if (!cache[i].has_value()) {
            cache[i] = count(i >> 1) + (i & 1);
        }
        return *cache[i];
    }
};
