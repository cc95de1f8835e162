class Solution {
public:
    int numIslands(vector<vector<char>>& grid) {
        int rows = grid.size();
        int columns = grid[0].size();
        vector<pair<int, int>> land;
        vector<vector<int>> labels(rows, vector<int>(columns));
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                if (grid[row][column] == '1') {
                    labels[row][column] = land.size();
                    land.push_back({row, column});
                }
            }
        }

        const pair<int, int> steps[] = {{-1, 0}, {1, 0}, {0, -1}, {0, 1}};
        bool changed = true;
        while (changed) {
            changed = false;
            for (auto [row, column] : land) {
                for (auto [down, right] : steps) {
                    int r = row + down;
                    int c = column + right;
                    bool inside = r >= 0 && r < rows && c >= 0 && c < columns;
                    if (inside && grid[r][c] == '1' && labels[r][c] < labels[row][column]) {
                        labels[row][column] = labels[r][c];
                        changed = true;
                    }
                }
            }
        }

        unordered_set<int> distinct;
        for (auto [row, column] : land) {
            distinct.insert(labels[row][column]);
        }
        return distinct.size();
    }
};
