class Solution {
public:
    int maxCoins(vector<int>& nums) {
        int n = ssize(nums) + 2;
        vector<int> row(n, 1);
        ranges::copy(nums, row.begin() + 1);
        vector best(n, vector<int>(n)); // for the balloons strictly between two indices
        for (int right = 2; right < n; right++) {
            for (int left = right - 2; left >= 0; left--) {
                for (int last = left + 1; last < right; last++) {
                    int coins = row[left] * row[last] * row[right];
                    int sides = best[left][last] + best[last][right];
                    best[left][right] = max(best[left][right], coins + sides);
                }
            }
        }
        return best[0][n - 1];
    }
};
