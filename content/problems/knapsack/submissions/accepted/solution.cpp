class Solution {
public:
    long long bestValue(vector<int>& weights, vector<int>& values, int capacity) {
        vector<long long> best(capacity + 1); // best[c]: the maximum value with capacity c
        for (int i = 0; i < ssize(weights); i++) {
            // Go down, so that each item is used at most once.
            for (int c = capacity; c >= weights[i]; c--) {
                best[c] = max(best[c], best[c - weights[i]] + values[i]);
            }
        }
        return best[capacity];
    }
};
