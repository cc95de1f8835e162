class Solution {
public:
    vector<long long> countBlackBlocks(int m, int n, vector<vector<int>>& coordinates) {
        unordered_map<long long, int> blackCells; // by top left corner
        for (const auto& cell : coordinates) {
            for (int top = max(cell[0] - 1, 0); top <= min(cell[0], m - 2); top++) {
                for (int left = max(cell[1] - 1, 0); left <= min(cell[1], n - 2); left++) {
                    blackCells[(long long) top * n + left]++;
                }
            }
        }
        vector<long long> counts(5);
        counts[0] = (long long) (m - 1) * (n - 1) - ssize(blackCells);
        for (auto [corner, black] : blackCells) {
            counts[black]++;
        }
        return counts;
    }
};
