class Solution {
public:
    int shortestPathBinaryMatrix(vector<vector<int>>& grid) {
        if (grid[0][0] == 1) {
            return -1;
        }
        int last = ssize(grid) - 1;
        vector lengths(grid.size(), vector<int>(grid.size()));
        lengths[0][0] = 1;
        queue<pair<int, int>> cells;
        cells.emplace(0, 0);
        while (!cells.empty()) {
            auto [row, col] = cells.front();
            cells.pop();
            if (row == last && col == last) {
                return lengths[row][col];
            }
            for (int r = max(0, row - 1); r <= min(last, row + 1); r++) {
                for (int c = max(0, col - 1); c <= min(last, col + 1); c++) {
                    if (grid[r][c] == 0 && lengths[r][c] == 0) {
                        lengths[r][c] = lengths[row][col] + 1;
                        cells.emplace(r, c);
                    }
                }
            }
        }
        return -1;
    }
};
