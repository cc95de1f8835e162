class Solution {
public:
    int mergeStones(vector<int>& stones, int k) {
        int n = ssize(stones);
        if ((n - 1) % (k - 1) != 0) {
            return -1;
        }
        vector<int> prefix(n + 1);
        partial_sum(stones.begin(), stones.end(), prefix.begin() + 1);
        // cost[i][j]: minimum cost of merging piles i to j as far as possible.
        vector cost(n, vector<int>(n));
        for (int length = 2; length <= n; length++) {
            for (int i = 0, j = length - 1; j < n; i++, j++) {
                int best = INT_MAX;
                // Merge i to middle into one pile.
                for (int middle = i; middle < j; middle += k - 1) {
                    best = min(best, cost[i][middle] + cost[middle + 1][j]);
                }
                bool becomesOne = (length - 1) % (k - 1) == 0;
                cost[i][j] = becomesOne ? best + (prefix[j + 1] - prefix[i]) : best;
            }
        }
        return cost[0][n - 1];
    }
};
