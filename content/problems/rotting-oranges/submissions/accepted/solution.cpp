class Solution {
public:
    int orangesRotting(vector<vector<int>>& grid) {
        vector<Cell> last; // oranges that rotted in the last minute
        int fresh = 0;
        for (int row = 0; row < ssize(grid); row++) {
            for (int column = 0; column < ssize(grid[row]); column++) {
                if (grid[row][column] == ROTTEN) {
                    last.emplace_back(row, column);
                } else if (grid[row][column] == FRESH) {
                    fresh++;
                }
            }
        }
        int minutes = 0;
        while (fresh > 0 && !last.empty()) {
            last = rotNeighbors(grid, last);
            fresh -= ssize(last);
            minutes++;
        }
        return fresh == 0 ? minutes : -1;
    }

private:
    using Cell = pair<int, int>;
    static constexpr int FRESH = 1;
    static constexpr int ROTTEN = 2;
    static constexpr int STEPS[4][2] = {{-1, 0}, {1, 0}, {0, -1}, {0, 1}};

    static vector<Cell> rotNeighbors(vector<vector<int>>& grid, const vector<Cell>& last) {
        vector<Cell> next;
        for (auto [row, column] : last) {
            for (auto [dr, dc] : STEPS) {
                int r = row + dr;
                int c = column + dc;
                bool inside = r >= 0 && r < ssize(grid) && c >= 0 && c < ssize(grid[r]);
                if (inside && grid[r][c] == FRESH) {
                    grid[r][c] = ROTTEN; // mark it now, so that it's added only once
                    next.emplace_back(r, c);
                }
            }
        }
        return next;
    }
};
