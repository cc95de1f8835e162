class Solution {
public:
    int stepsToCharger(vector<string>& grid) {
        int rows = grid.size(), cols = grid[0].size();
        vector<vector<bool>> seen(rows, vector<bool>(cols));
        seen[0][0] = true;
        queue<array<int, 3>> todo; // row, column, steps
        todo.push({0, 0, 0});
        while (!todo.empty()) {
            auto [row, col, steps] = todo.front();
            todo.pop();
            if (grid[row][col] == 'C') {
                return steps;
            }
            for (auto [down, right] : MOVES) {
                int r = row + down, c = col + right;
                bool inside = r >= 0 && r < rows && c >= 0 && c < cols;
                if (inside && grid[r][c] != '#' && !seen[r][c]) {
                    seen[r][c] = true;
                    todo.push({r, c, steps + 1});
                }
            }
        }
        return -1;
    }

private:
    static constexpr pair<int, int> MOVES[] = {{1, 0}, {0, 1}, {-1, 0}, {0, -1}};
};
