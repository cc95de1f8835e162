class Solution {
public:
    int minPathSum(vector<vector<int>>& grid) {
        vector<int> best(grid[0].size(), INT_MAX);
        best[0] = 0;
        for (const auto& row : grid) {
            best[0] += row[0];
            for (int column = 1; column < ssize(row); column++) {
                best[column] = row[column] + min(best[column], best[column - 1]);
            }
        }
        return best.back();
    }
};
