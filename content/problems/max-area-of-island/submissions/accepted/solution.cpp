class Solution {
public:
    int maxAreaOfIsland(vector<vector<int>>& grid) {
        int largest = 0;
        for (int row = 0; row < ssize(grid); row++) {
            for (int column = 0; column < ssize(grid[row]); column++) {
                if (grid[row][column] == 1) {
                    largest = max(largest, sink(grid, row, column));
                }
            }
        }
        return largest;
    }

private:
    static constexpr pair<int, int> STEPS[] = {{1, 0}, {-1, 0}, {0, 1}, {0, -1}};

    // Turns an island into water, and returns its area.
    static int sink(vector<vector<int>>& grid, int startRow, int startColumn) {
        vector<pair<int, int>> stack{{startRow, startColumn}};
        grid[startRow][startColumn] = 0;
        int area = 0;
        while (!stack.empty()) {
            auto [row, column] = stack.back();
            stack.pop_back();
            area++;
            for (auto [dr, dc] : STEPS) {
                int r = row + dr;
                int c = column + dc;
                if (r >= 0 && r < ssize(grid) && c >= 0 && c < ssize(grid[r]) && grid[r][c] == 1) {
                    grid[r][c] = 0;
                    stack.emplace_back(r, c);
                }
            }
        }
        return area;
    }
};
